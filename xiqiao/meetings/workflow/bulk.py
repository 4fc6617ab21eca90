"""Confirm or archive many records at once. A refusal of one record does not stop the others."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime

from xiqiao.core.authority import No, Person, verdict
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.models import Meeting, MeetingState
from xiqiao.meetings.workflow.actions import archive, confirm, confirmation_by
from xiqiao.meetings.workflow.content import digest_now


@dataclass(frozen=True)
class Transition:
    """Change of state that can be applied to many records."""

    key: str
    label: str
    from_state: MeetingState
    #: Name of the authority rule that each record must pass.
    rule: str
    #: Called as `action(meeting, by=person, at=moment)`. It may raise RuleBroken.
    action: Callable[..., object]


CONFIRM = Transition(
    key="confirm",
    label="确认",
    from_state=MeetingState.AWAITING,
    rule="confirm_meeting",
    action=lambda meeting, by, at: confirm(meeting, confirmation_by(by, meeting), by=by, at=at),
)
ARCHIVE = Transition(key="archive", label="归档", from_state=MeetingState.FINAL, rule="keep_meeting", action=archive)


def applicable_transitions(meetings: list[Meeting], by: Person) -> list[Transition]:
    """Return the transitions that this person can apply to at least one of the records."""
    return [
        transition
        for transition in (CONFIRM, ARCHIVE)
        if any(meeting.state is transition.from_state and verdict(transition.rule, by, meeting) for meeting in meetings)
    ]


def apply_to_each(
    transition: Transition, meetings: list[Meeting], seen_digests: Mapping[int, str], *, by: Person, at: datetime
) -> dict[int, str]:
    """Apply a transition to each record in this order. Return the reasons of refusals by id.

    A record is refused if its content no longer has the digest that the person saw.
    """
    refusals = {}
    for meeting in meetings:
        try:
            with db.session.begin_nested():
                _refuse_transition(transition, meeting, seen_digest=seen_digests.get(meeting.id), by=by)
                transition.action(meeting, by=by, at=at)
        except RuleBroken as error:
            refusals[meeting.id] = error.sentence
    return refusals


def _refuse_transition(transition: Transition, meeting: Meeting, *, seen_digest: str | None, by: Person) -> None:
    label = transition.label
    allowed = verdict(transition.rule, by, meeting)
    if not allowed:
        raise RuleBroken(allowed.reason if isinstance(allowed, No) else "您没有这项权限。")
    if meeting.state is not transition.from_state:
        raise RuleBroken(f"这份记录是“{meeting.state.label}”，“{transition.from_state.label}”的才能{label}。")
    if seen_digest != digest_now(meeting):
        raise RuleBroken(f"您打开页面之后，这份记录又改过，没有{label}。下面是现在的内容，请看过再{label}。")
