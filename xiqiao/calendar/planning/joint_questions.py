"""Joint party days, each with the party day of a guest branch that it would replace."""

from dataclasses import dataclass

from sqlalchemy import bindparam, select, union_all

from xiqiao.calendar.guides.local_facts import time_and_place_text
from xiqiao.calendar.joint_days import PAIR
from xiqiao.calendar.models import PARTY_DAY, PUBLISHED_STATES, Event
from xiqiao.calendar.queries import WHOLE_EVENTS
from xiqiao.core.db import db
from xiqiao.core.storage.statements import Rows, built_once


@dataclass(frozen=True)
class JointQuestion:
    """A joint party day, and the guest's own that it could replace. The flags are those of `PAIR`."""

    joint: Event
    own: Event
    is_open: bool
    is_replaced: bool

    @property
    def is_same_time(self) -> bool:
        return self.joint.is_answered_by(self.own.hours)

    @property
    def joint_text(self) -> str:
        return time_and_place_text(self.joint)


def joint_questions(event: Event) -> list[JointQuestion]:
    """Return the questions in which the event is the joint one or the guest's own, answered or not.

    A guest with several party days in the month is asked about the nearest.
    """
    if all(kind.key != PARTY_DAY for kind in event.kinds):
        return []
    pairs = db.session.execute(_pairs_of_event(), {"event": event.id}).all()
    if not pairs:
        return []
    paired = select(Event).where(Event.id.in_({key for pair in pairs for key in (pair.joint_id, pair.own_id)}))
    events = {row.id: row for row in db.session.scalars(paired.options(*WHOLE_EVENTS))}
    questions = [
        JointQuestion(events[pair.joint_id], events[pair.own_id], is_open=pair.is_open, is_replaced=pair.is_replaced)
        for pair in pairs
        if pair.is_replaced or events[pair.own_id].state in PUBLISHED_STATES
    ]
    questions.sort(
        key=lambda question: (
            question.is_open,
            question.is_replaced,
            -abs(question.own.starts_at - question.joint.starts_at),
            question.own.id,
        )
    )
    return list(
        {(question.joint.id, question.own.unit_id): question for question in questions}.values()
    )  # the last remains


@built_once
def _pairs_of_event() -> Rows:
    pairs = select(PAIR.joint_id, PAIR.own_id, PAIR.is_open, PAIR.is_replaced)
    return select(
        union_all(*(pairs.where(key == bindparam("event")) for key in (PAIR.joint_id, PAIR.own_id))).subquery()
    )
