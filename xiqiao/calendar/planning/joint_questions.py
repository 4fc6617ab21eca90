"""The question to a guest branch whether a joint party day replaces its own, and the answer."""

from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import bindparam, select, union_all

from xiqiao.audit.record import audit_log
from xiqiao.calendar.days.texts import event_time_text
from xiqiao.calendar.events.actions import cancel_event
from xiqiao.calendar.events.record_hooks import has_record
from xiqiao.calendar.guides.local_facts import local_place_label
from xiqiao.calendar.joint_days import PAIR
from xiqiao.calendar.models import PARTY_DAY, PUBLISHED_STATES, Event, JointAnswer
from xiqiao.calendar.queries import WHOLE_EVENTS
from xiqiao.calendar.replies.carrying import carry_answers
from xiqiao.calendar.replies.participants import expected_people
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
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
        return "，".join(filter(None, (event_time_text(self.joint), local_place_label(self.joint))))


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


def answer_joint_question(question: JointQuestion, *, is_replacing: bool, by: Person, at: datetime) -> None:
    """Store the guest's answer; its other party days of the month stay. A replaced event is cancelled."""
    joint, own = question.joint, question.own
    if question.is_replaced:
        raise RuleBroken("已经改为联合举行。要自己办的，请打开本支部的这次活动，点“恢复活动”。")
    if is_replacing and has_record(own):
        raise RuleBroken("本支部的这次主题党日已经有会议记录，不能代替。")
    open_ids = select(PAIR.own_id).where(PAIR.joint_id == joint.id, PAIR.unit_id == own.unit_id, PAIR.is_open)
    for own_id in {own.id, *db.session.scalars(open_ids)}:
        db.session.merge(
            JointAnswer(own_event_id=own_id, joint_event_id=joint.id, is_replacing=is_replacing and own_id == own.id)
        )
    answer = "代替" if is_replacing else "不代替"
    audit_log("event.joint_answered", by=by, about=own, host=joint.unit.short_name, answer=answer)
    if is_replacing:
        carry_answers(own, joint, [member.id for member in expected_people(own)])
        cancel_event(own, f"改为和{joint.unit.short_name}联合举行，请参加联合的那一次", by=by, at=at)
