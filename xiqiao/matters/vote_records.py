"""Votes that steps took over from the records of meetings, and whether they still count."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.matters.models import Matter, MatterState, Step
from xiqiao.matters.settings import VOTES
from xiqiao.matters.steps import is_vote, last_round
from xiqiao.meetings.models import Meeting, MeetingState
from xiqiao.meetings.votes.deciding import VotingRoll
from xiqiao.meetings.votes.models import Outcome, Vote


def record_of(vote: Vote) -> Meeting:
    return db.session.get_one(Meeting, vote.meeting_id, options=[joinedload(Meeting.sitting)])


def is_vote_of(step: Step, vote: Vote) -> bool:
    """Return whether the step took over this vote. Old steps do not have its id, so their text is compared."""
    vote_id = step.details.get("vote")
    if vote_id:
        return bool(vote_id == vote.id)
    return step.meeting_id == vote.meeting_id and step.text == vote.subject


def vote_of(step: Step) -> Vote | None:
    """Return the vote that this step took over."""
    votes = db.session.scalars(select(Vote).where(Vote.meeting_id == step.meeting_id)).all()
    return next((vote for vote in votes if is_vote_of(step, vote)), None)


def taken_elsewhere(matter: Matter, votes: Sequence[Vote]) -> dict[int, str]:
    """Return the titles of other matters, by the ids of the votes that they took over. Dropped matters do not count."""
    meetings = {vote.meeting_id for vote in votes}
    query = select(Step, Matter.title).join(Matter, Step.matter_id == Matter.id).where(Step.meeting_id.in_(meetings))
    query = query.where(Step.entry.in_(VOTES), Step.done_on.is_not(None))
    steps = db.session.execute(query.where(Matter.id != matter.id, Matter.state != MatterState.DROPPED)).all()
    return {vote.id: title for vote in votes for step, title in steps if is_vote_of(step, vote)}


class VoteCopy(NamedTuple):
    """Values that a step copies from its vote, besides the subject."""

    on: date | None
    sentence: str
    remark: str
    expected: int | None
    present: int | None


def copy_of(vote: Vote) -> VoteCopy:
    roll = VotingRoll.from_json(vote.roll)
    return VoteCopy(
        on=record_of(vote).day,
        sentence=vote.sentence,
        remark=vote.dissent,
        expected=roll.members or vote.entitled,
        present=roll.members_present or vote.present,
    )


class InvalidVote(NamedTuple):
    """Step whose vote no longer counts, because its record was changed or voided. `reason`: sentence for the page."""

    step: Step
    reason: str


def invalid_votes(steps: Iterable[Step]) -> Iterator[InvalidVote]:
    """Yield the steps of the last round whose vote no longer counts."""
    for step in last_round(steps):
        if is_vote(step) and step.done_on and step.meeting_id:
            meeting = db.session.get_one(Meeting, step.meeting_id, options=[joinedload(Meeting.sitting)])
            if not _is_valid(step, meeting):
                reason = (
                    f"“{step.name}”的表决现在不作数：《{meeting.sitting.title}》的记录作废、改过，或者还没有再定稿。"
                )
                yield InvalidVote(step, f"{reason}记录定稿后还有这条提示的，请撤回这一步，重新登记。")


def _is_valid(step: Step, meeting: Meeting) -> bool:
    """Return whether the record of the meeting still has the vote of this step."""
    vote = vote_of(step)
    if vote is None:
        return meeting.state is not MeetingState.VOID and not step.details.get("vote")
    is_changed = vote.decision_key == step.entry and _differs_from_vote(step, vote)
    return meeting.is_settled and vote.outcome is Outcome.PASSED and not is_changed


def _differs_from_vote(step: Step, vote: Vote) -> bool:
    stored = VoteCopy(
        on=step.done_on, sentence=step.sentence, remark=step.remark, expected=step.expected, present=step.present
    )
    return not step.text.startswith(vote.subject) or stored != copy_of(vote)


def refuse_after_invalid_vote(step: Step, steps: Iterable[Step]) -> None:
    """Refuse a step after a vote that no longer counts."""
    for invalid_vote in invalid_votes(steps):
        if invalid_vote.step.position < step.position:
            raise RuleBroken(invalid_vote.reason)
