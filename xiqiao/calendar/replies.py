"""Answers of members to an event: 回复 and 报名.

Only one request writes at a time (`core.transactions`), so nobody can take a place between the count and the sign-up.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, Select, and_, bindparam, exists, func, select
from sqlalchemy.orm import joinedload

from xiqiao.audit.record import actor_name, record
from xiqiao.calendar.models import (
    PUBLISHED_STATES,
    Answer,
    Audience,
    Event,
    EventState,
    Reply,
    SignUp,
    SignUpState,
)
from xiqiao.calendar.viewers import viewer_of_member
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refusal_of
from xiqiao.core.lists import grouped_rows
from xiqiao.core.statements import built_once
from xiqiao.members.models import PRESENT, Member, Standing
from xiqiao.resources.models import Lecturer


def may_answer(event: Event, member: Member) -> bool:
    """Return whether the event is for this member, so that they may reply."""
    if member.standing not in (*PRESENT, Standing.GUEST):
        return False
    is_in_audience = viewer_of_member(member.id).is_audience()
    return bool(db.session.scalar(select(exists().where(Event.id == event.id, is_in_audience))))


def reply(
    event: Event,
    member: Member,
    answer: Answer,
    reason: str,
    *,
    by: Person | None,
    by_name: str = "",
    at: datetime,
    is_on_behalf: bool = False,
) -> Reply:
    """Store 参加 or 请假. Raises RuleBroken after the deadline.

    The branch may enter a reply on a member's behalf until the event begins. The lecturer may reply until then too,
    even if the event asks for no replies.
    """
    is_lecturer = event.lecturer is not None and event.lecturer.member_id == member.id
    if not is_lecturer and (not event.wants_reply or event.audience is Audience.OPEN):
        raise RuleBroken("这次活动不用回复。")
    refuse_late(event, at, is_on_behalf=is_on_behalf or is_lecturer)
    if not is_lecturer and not may_answer(event, member):
        raise RuleBroken(f"这次活动没有通知{member.name}。")
    reason = reason if answer is Answer.EXCUSED else ""
    key = {"event_id": event.id, "member_id": member.id, "day": event.day}
    row = db.session.get(Reply, key) or Reply(**key)
    if (row.answer, row.reason) == (answer, reason) and event.is_answered_by(row):
        return row
    row.answer = answer
    row.reason = reason
    row.at = at
    row.by_name = by_name or actor_name(by)
    row.starts_at = event.starts_at
    row.ends_at = event.ends_at
    db.session.add(row)
    # The log leaves out the reason of a leave, which is between the person and the branch.
    record("event.replied", by=by, about=event, member=member.name, answer=answer.label, by_name=row.by_name)
    return row


def excuses_of_lecturers() -> Select[Reply]:
    """Select the replies of lecturers who cannot come to an event on its present day."""
    is_lecturer = and_(Lecturer.id == Event.lecturer_id, Lecturer.member_id == Reply.member_id)
    replies = select(Reply).join(Event).join(Lecturer, is_lecturer)
    return replies.where(Reply.answer == Answer.EXCUSED, Reply.is_still_valid())


def excuse_of_lecturer(event: Event) -> Reply | None:
    if event.lecturer is None or event.lecturer.member_id is None:
        return None
    return db.session.scalar(excuses_of_lecturers().where(Event.id == event.id))


def refuse_late(event: Event, at: datetime, *, is_on_behalf: bool = False) -> None:
    """Refuse an answer after the deadline; one that is entered on a member's behalf, only after the start."""
    is_open = event.audience is Audience.OPEN
    act = "报名" if is_open else "回复"
    if event.state not in PUBLISHED_STATES:
        raise RuleBroken(f"活动{event.state.label}，不能再{act}。")
    if event.starts_at <= at:
        raise RuleBroken(f"活动已经开始，不能再{act}。")
    if not is_on_behalf and event.reply_until is not None and event.reply_until <= at:
        raise RuleBroken("报名已经截止。" if is_open else "回复已经截止，请直接联系支部。")


def sign_up(
    event: Event, member: Member, *, by: Person | None, by_name: str = "", at: datetime, is_on_behalf: bool = False
) -> SignUp:
    """Sign a member up, or add them to the queue if the event is full. Repeating the call changes nothing.

    The organiser may sign somebody up on their behalf until the event begins.
    """
    if event.audience is not Audience.OPEN:
        raise RuleBroken("这次活动不用报名。")
    refuse_late(event, at, is_on_behalf=is_on_behalf)
    if not may_answer(event, member):
        raise RuleBroken(f"{member.name}不在这次活动的报名范围内。" if is_on_behalf else "这次活动不在您的报名范围内。")
    row = _sign_up_on_its_day(event, member)
    if row.state is not SignUpState.WITHDRAWN and event.is_answered_by(row):
        return row
    last_number = db.session.scalar(select(func.max(SignUp.number)).where(SignUp.event_id == event.id)) or 0
    row.state = SignUpState.CONFIRMED if queue_length(event) is None else SignUpState.WAITING
    row.number = last_number + 1
    row.at = at
    row.by_name = by_name or actor_name(by)
    row.promoted_at = None
    row.starts_at = event.starts_at
    row.ends_at = event.ends_at
    db.session.add(row)
    record("event.signed_up", by=by, about=event, member=member.name, how=row.state.label, by_name=row.by_name)
    return row


def _sign_up_on_its_day(event: Event, member: Member) -> SignUp:
    """Return the member's sign-up for the event's day, or a new row in the state WITHDRAWN."""
    on_day = select(SignUp).where(SignUp.event_id == event.id, SignUp.member_id == member.id, SignUp.day == event.day)
    return db.session.scalar(on_day) or SignUp(
        event_id=event.id, member_id=member.id, state=SignUpState.WITHDRAWN, day=event.day
    )


def withdraw(event: Event, member: Member, *, by: Person | None, by_name: str = "", at: datetime) -> None:
    """Withdraw a sign-up, also after the deadline. The next in the queue gets the place."""
    row = sign_up_of(event.id, member.id)
    if row is None or row.state is SignUpState.WITHDRAWN:
        return
    refuse_withdrawal(event, at)
    row.state = SignUpState.WITHDRAWN
    record("event.withdrew", by=by, about=event, member=member.name, by_name=by_name or actor_name(by))
    promote(event, at)


def refuse_withdrawal(event: Event, at: datetime) -> None:
    if event.starts_at <= at:
        raise RuleBroken("活动已经开始，不能再退出。")


def promote(event: Event, at: datetime) -> Sequence[SignUp]:
    """Give free places to the first people in the queue. Nobody is promoted after the event has begun."""
    if not event.is_coming(at) or event.audience is not Audience.OPEN:
        return []
    db.session.flush()
    promoted = waiting_list(event.id)
    if event.capacity is not None:
        promoted = promoted[: max(0, event.capacity - count_taken(event.id))]
    for row in promoted:
        row.state = SignUpState.CONFIRMED
        row.promoted_at = at
        record("event.promoted", by=None, about=event, number=row.number)
    return promoted


def _current_sign_ups(event_id: int, *conditions: ColumnElement[bool]) -> Select[SignUp]:
    """Select the sign-ups for the event's current time. Those from before a move take up no place.

    They count again if a later move overlaps their time, even if the event is then overbooked.
    """
    return select(SignUp).join(Event).where(Event.id == event_id, SignUp.is_still_valid(), *conditions)


def sign_up_of(event_id: int, member_id: int) -> SignUp | None:
    return db.session.scalar(_current_sign_ups(event_id, SignUp.member_id == member_id))


def queued_event_ids(member_id: int | None) -> Sequence[int]:
    """Return the ids of the events for which this person is in the queue."""
    return db.session.scalars(_queues(), {"member": member_id}).all()


@built_once
def _queues() -> Select[int]:
    is_waiting = and_(SignUp.is_still_valid(), SignUp.state == SignUpState.WAITING)
    return select(Event.id).join(SignUp).where(SignUp.member_id == bindparam("member"), is_waiting)


def count_taken(event_id: int) -> int:
    """Count the confirmed sign-ups."""
    confirmed = _current_sign_ups(event_id, SignUp.state == SignUpState.CONFIRMED)
    return db.session.scalar(confirmed.with_only_columns(func.count(SignUp.id))) or 0


def waiting_list(event_id: int) -> Sequence[SignUp]:
    """Return the queue of an event in its order."""
    queue = _current_sign_ups(event_id, SignUp.state == SignUpState.WAITING)
    return db.session.scalars(queue.order_by(SignUp.number)).all()


def queue_length(event: Event) -> int | None:
    """Return how many people a new sign-up would wait behind; None if a place is free."""
    if event.capacity is None:
        return None
    queue = len(waiting_list(event.id))
    return queue if queue or count_taken(event.id) >= event.capacity else None


def sign_up_text(event: Event, row: SignUp, at: datetime) -> str:
    """Return the person's place or position in the queue as a sentence."""
    if row.state is SignUpState.CONFIRMED:
        return "已报名" + ("（递补）" if row.promoted_at else "") + "。"
    if row.state is SignUpState.WITHDRAWN:
        return "您已退出报名。"
    if event.starts_at <= at:
        return "没有轮到候补；活动已经开始，不再递补。"
    people_ahead = sum(sign_up.number < row.number for sign_up in waiting_list(event.id))
    return f"名额已满，您是候补，前面还有 {people_ahead} 人。有人退出时按先后递补，活动开始后不再递补。"


@dataclass(frozen=True)
class OwnReply:
    """A member's own reply or sign-up, as the page shows it."""

    is_sign_up: bool
    row: Reply | SignUp | None
    #: State of the sign-up, or a request to answer again after a move; may be empty.
    text: str
    #: Reason why the member cannot answer now; empty if they can.
    why_not: str
    #: Result of `queue_length`. `own_replies` leaves it unset.
    queue: int | None = None


def own_reply(event: Event, member: Member | None, at: datetime) -> OwnReply | None:
    """Return the person's own reply. None if they are not asked for one."""
    is_asked = event.audience is Audience.OPEN or event.wants_reply
    if member is None or event.state is EventState.DRAFT or not is_asked or not may_answer(event, member):
        return None
    return replace(own_replies([event], member.id, at)[event.id], queue=queue_length(event))


def own_replies(events: Sequence[Event], member_id: int, at: datetime) -> dict[int, OwnReply]:
    """Return the member's own reply to each of many events, in at most two queries and without the queue."""
    answers: list[Reply | SignUp] = []
    for model, is_open in ((SignUp, True), (Reply, False)):
        if event_ids := [event.id for event in events if (event.audience is Audience.OPEN) == is_open]:
            answers += db.session.scalars(_answers_of_member(model), {"member": member_id, "events": event_ids})
    rows = grouped_rows((row.event_id, row) for row in answers)
    return {
        event.id: _own_reply(event, _latest(event, rows[event.id]), at)
        for event in events
        if event.audience is Audience.OPEN or event.wants_reply
    }


@built_once
def _answers_of_member(model: type[SignUp] | type[Reply]) -> Select[Any]:
    return select(model).where(
        model.member_id == bindparam("member"), model.event_id.in_(bindparam("events", expanding=True))
    )


def _latest(event: Event, rows: Iterable[Reply | SignUp]) -> Reply | SignUp | None:
    """Return a person's answer for the present day of the event, else the last one."""
    return max(rows, key=lambda row: (event.is_answered_by(row), row.at), default=None)


def _is_signed_up(row: Reply | SignUp | None) -> bool:
    """Return whether somebody signed up and did not withdraw, even if they are only in the queue."""
    return isinstance(row, SignUp) and row.state is not SignUpState.WITHDRAWN


def _own_reply(event: Event, row: Reply | SignUp | None, at: datetime) -> OwnReply:
    is_sign_up = event.audience is Audience.OPEN
    if row is not None and not event.is_answered_by(row):
        why_not = refusal_of(refuse_late, event, at)
        return OwnReply(is_sign_up, row=None, text="" if why_not else _asked_again_text(row), why_not=why_not)
    why_not = refusal_of(refuse_withdrawal if _is_signed_up(row) else refuse_late, event, at)
    text = sign_up_text(event, row, at) if isinstance(row, SignUp) else ""
    return OwnReply(is_sign_up, row=row, text=text, why_not=why_not)


def _asked_again_text(row: Reply | SignUp) -> str:
    """Return the sentence for somebody whose answer was for another day."""
    if isinstance(row, Reply):
        return f"时间改了，请再回复一次。您原来回复的是{row.answer.label}。"
    return "时间改了，要来的请再报一次名。" if _is_signed_up(row) else ""


@dataclass(frozen=True)
class ReplySummary:
    """Replies to an event. `earlier` maps member ids to replies that a move of the event made obsolete."""

    attending: list[Reply]
    excused: list[Reply]
    silent: list[Member]
    earlier: dict[int, Reply]


def summary_of(event: Event, people: Sequence[Member]) -> ReplySummary:
    """Return the replies of these people."""
    replies = select(Reply).where(Reply.event_id == event.id).options(joinedload(Reply.member))
    rows = sorted(db.session.scalars(replies), key=lambda row: (event.is_answered_by(row), row.at))
    latest = {row.member_id: row for row in rows}  # the last row of a member remains
    current = {member_id: row for member_id, row in latest.items() if event.is_answered_by(row)}
    of_people = [current[member.id] for member in people if member.id in current]
    return ReplySummary(
        attending=[row for row in of_people if row.answer is Answer.ATTEND],
        excused=[row for row in of_people if row.answer is Answer.EXCUSED],
        silent=[member for member in people if member.id not in current],
        earlier={member_id: row for member_id, row in latest.items() if member_id not in current},
    )


def refuse_unseen_replies(summary: ReplySummary, answer: Answer, *, drawn_at: str, by: Person) -> None:
    """Refuse to overwrite different replies that others entered after the page was drawn.

    `drawn_at` is an ISO time in UTC, so that it compares as text. The refusal redraws the page with a new time.
    """
    overwritten = (row for row in (*summary.attending, *summary.excused) if row.answer is not answer)
    if newer := [row for row in overwritten if row.at.isoformat() > drawn_at and row.by_name != actor_name(by)]:
        news = "、".join(f"{row.member.name}刚回复了{row.answer.label}" for row in newer)
        raise RuleBroken(f"{news}。仍要改成{answer.label}的，请再按一次。")


def sign_ups(event: Event) -> list[SignUp]:
    """Return the confirmed sign-ups, then the queue, then the withdrawn ones; each in the order of signing up."""
    rows = db.session.scalars(_current_sign_ups(event.id).options(joinedload(SignUp.member)))
    order = list(SignUpState)
    return sorted(rows, key=lambda row: (order.index(row.state), row.number))
