"""Votes and their attendance as the pages of a record show them."""

from xiqiao.core.authority import may
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.attendance.times import minute_text
from xiqiao.meetings.models import Meeting
from xiqiao.meetings.policy import is_vote_on_criticism
from xiqiao.meetings.votes.models import Vote
from xiqiao.meetings.votes.notation import Body, VotingRule
from xiqiao.meetings.votes.results import has_attendance_changed, remarks_on
from xiqiao.meetings.votes.rolls import VotingRoll, voting_roll_requiring_time
from xiqiao.meetings.votes.rules import DecisionRule
from xiqiao.meetings.votes.voting import Figures, find_quorum, result_label, written_opinions_text


class ShownVote:
    """Stored vote with the texts of its card on the page."""

    def __init__(self, vote: Vote, meeting: Meeting) -> None:
        self.vote = vote
        self.decision_rule = DecisionRule.from_json(vote.rule)
        self.remarks = remarks_on(vote, meeting)
        self.time_text = minute_text(vote.minute) if vote.minute is not None else ""
        self.opinions_text = written_opinions_text(
            vote.written, against=vote.written_against, abstained=vote.written_abstained
        )
        #: The rule, then the result of each candidate.
        self.explanation = [
            *self.decision_rule.lines,
            *(f"{candidate.name}：{candidate.sentence}" for candidate in vote.candidates),
        ]
        self.result_label = result_label(vote.outcome, (candidate.outcome for candidate in vote.candidates))
        self.has_attendance_changed = has_attendance_changed(vote, meeting)
        #: The current person may not read 不同意见.
        self.is_withheld = is_vote_on_criticism(vote, meeting) and not may("read_criticism", meeting)


def shown_votes(meeting: Meeting) -> list[ShownVote]:
    return [ShownVote(vote, meeting) for vote in meeting.votes]


def attendance_sentence(
    meeting: Meeting, rule: VotingRule, stored_vote: Vote | None, *, minute: int | None
) -> str | None:
    """Describe the attendance at a stored vote, or else at this minute. Return None if it cannot be counted yet.

    If the voters are not in the register, the sentence asks for their numbers instead.
    """
    if rule.body is Body.OTHERS:
        return "应到和实到不在本系统的名册上，请在下面填写。"
    try:
        roll = (
            VotingRoll.from_json(stored_vote.roll)
            if stored_vote
            else voting_roll_requiring_time(meeting.attendance, rule, minute)
        )
    except RuleBroken:
        return None
    if not roll.entitled:
        return "这次会议的名册上没有可以表决的人，不能表决。"
    figures = Figures(len(roll.entitled), len(roll.present), members=roll.members, members_present=roll.members_present)
    return f"{find_quorum(rule, figures).words}。"
