"""提醒: the calendar's notices for one person, which of them are new, and the kinds that the person turned off.

Notices are not stored. They are computed when a page is opened, with a fixed number of queries.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime

from sqlalchemy import BindParameter, ForeignKey, Select, and_, bindparam, delete, exists, func, or_, select
from sqlalchemy.orm import Mapped, aliased, contains_eager, joinedload, mapped_column

from xiqiao.accounts.models import Account
from xiqiao.calendar.date_format import clock_text, event_time_text, short_day
from xiqiao.calendar.models import (
    PUBLISHED_STATES,
    Answer,
    Audience,
    Change,
    Event,
    EventChange,
    NoticeKind,
    Reply,
    SignUp,
    SignUpState,
)
from xiqiao.calendar.settings import CHANGE_SHOWN_ON_CARD, NEWS_KEPT, PRESSING_FOR, REPLY_AHEAD
from xiqiao.calendar.viewers import Viewer
from xiqiao.core.clock import local, now, start_of_day
from xiqiao.core.dates import ONE_DAY, is_ahead
from xiqiao.core.db import Base, db
from xiqiao.core.lists import grouped_rows
from xiqiao.core.statements import Rows, built_once

#: Limit of the query for changes, since ending a series makes many at once.
MOST_CHANGES = 300
NOTICE_KINDS = {
    Change.PUBLISHED: NoticeKind.PUBLISHED,
    Change.MOVED: NoticeKind.CHANGED,
    Change.EDITED: NoticeKind.CHANGED,
    Change.RESTORED: NoticeKind.CHANGED,
    Change.CANCELLED: NoticeKind.CANCELLED,
}
#: Headings that differ from the label of the change.
HEADINGS = {Change.PUBLISHED: "新活动", Change.CANCELLED: "已取消", Change.MOVED: "已改期"}
#: Warnings for people who have no place at tomorrow's event.
WAITING_WARNING = "您还在候补，没有名额就不用来，轮到时会告诉您。"
SIGN_UP_AGAIN = "时间改过，原来报的名不算了，要来的请再报一次。"


class ReminderSeen(Base):
    """Moment up to which a person has seen all notices."""

    __tablename__ = "bell_seen"

    account_id: Mapped[int] = mapped_column(ForeignKey("account.id"), primary_key=True)
    seen_at: Mapped[datetime]


class ReminderOff(Base):
    """Kind of notice that a person turned off."""

    __tablename__ = "bell_off"

    account_id: Mapped[int] = mapped_column(ForeignKey("account.id"), primary_key=True)
    kind: Mapped[NoticeKind] = mapped_column(primary_key=True)


def reminder_state(account_id: int) -> tuple[datetime | None, set[NoticeKind]]:
    """Return the moment up to which the person has seen all notices, and the kinds that they turned off."""
    rows = db.session.execute(_seen_and_off(), {"account": account_id}).all()
    kinds_off = {kind for _, kind in rows if kind}
    seen_at = rows[0][0] if rows else None
    if seen_at and is_ahead(seen_at, now()):  # stored while the clock was wrong; it would hide new notices
        return None, kinds_off
    return seen_at, kinds_off


@built_once
def _seen_and_off() -> Rows:
    return (
        select(ReminderSeen.seen_at, ReminderOff.kind)
        .select_from(Account)
        .outerjoin(ReminderSeen, ReminderSeen.account_id == Account.id)
        .outerjoin(ReminderOff, ReminderOff.account_id == Account.id)
        .where(Account.id == bindparam("account"))
    )


def see_all(account_id: int, until: datetime) -> None:
    """Mark all notices up to a moment as seen. This is not logged, since what somebody reads is private."""
    seen_at, _ = reminder_state(account_id)
    db.session.merge(ReminderSeen(account_id=account_id, seen_at=max(seen_at or until, until)))


def choose_kinds(account_id: int, kinds: Iterable[NoticeKind]) -> None:
    """Turn on these kinds of notices, and turn off all others."""
    db.session.execute(delete(ReminderOff).where(ReminderOff.account_id == account_id))
    db.session.add_all(ReminderOff(account_id=account_id, kind=kind) for kind in set(NoticeKind) - set(kinds))


@dataclass(frozen=True)
class Notice:
    """提醒 about one event, or about `count` events that were changed together."""

    kind: NoticeKind
    heading: str
    event: Event
    detail: str
    #: When the notice first appeared.
    at: datetime
    is_new: bool = True
    is_pressing: bool = False
    #: For a change, the event's old or new day, whichever comes next. Other notices sort last by this day.
    day: date = date.max
    count: int = 1


def notices_for(viewer: Viewer, account_id: int, at: datetime) -> list[Notice]:
    """Return the person's notices: recent cancellations and moves, then things to do, then the rest.

    Changes that the person made are left out.
    """
    seen_at, kinds_off = reminder_state(account_id)
    changes = merged_changes(changes_for(viewer, since=at - NEWS_KEPT, until=at), at)
    notices = [_change_notice(change, count, at) for change, count in changes if change.by_id != account_id]
    notices += _coming_event_notices(viewer, at)
    notices = _without_repetition([notice for notice in notices if notice.kind not in kinds_off])
    return sorted((replace(notice, is_new=seen_at is None or notice.at > seen_at) for notice in notices), key=_sort_key)


def moves_and_cancellations(viewer: Viewer, at: datetime) -> list[Notice]:
    """Return cancellations and moves of the last two weeks for the personal card, the soonest first."""
    changes = merged_changes(changes_for(viewer, since=at - CHANGE_SHOWN_ON_CARD, until=at), at)
    return last_of_each_event(
        _change_notice(change, count, at)
        for change, count in changes
        if change.what in (Change.CANCELLED, Change.MOVED)
    )


def last_of_each_event(notices: Iterable[Notice]) -> list[Notice]:
    """Keep the newest notice of each event, with the earliest day of all its notices, and sort by that day.

    Pass the notices newest first.
    """
    groups = grouped_rows((notice.event.id, notice) for notice in notices).values()
    last_notices = [replace(group[0], day=min(notice.day for notice in group)) for group in groups]
    return sorted(last_notices, key=lambda notice: notice.day)


def _without_repetition(notices: Sequence[Notice]) -> list[Notice]:
    """Drop 新活动 if there is another notice of the event, and 明天 if a reply is due."""
    kinds = grouped_rows((notice.event.id, notice.kind) for notice in notices)

    def is_repeated(notice: Notice) -> bool:
        kinds_of_event = set(kinds[notice.event.id])
        if notice.kind is NoticeKind.PUBLISHED:
            return notice.count == 1 and len(kinds_of_event) > 1
        return notice.kind is NoticeKind.TOMORROW and NoticeKind.REPLY in kinds_of_event

    return [notice for notice in notices if not is_repeated(notice)]


def _sort_key(notice: Notice) -> tuple[int, float]:
    """Return the sort key: pressing notices, then things to do, then the rest; each the newest first."""
    rank = 1 if notice.kind in (NoticeKind.TOMORROW, NoticeKind.REPLY) else 2
    return (0 if notice.is_pressing else rank, -notice.at.timestamp())


# -- announced changes


def changes_for(viewer: Viewer, since: datetime, until: datetime) -> Sequence[EventChange]:
    """Return the announced changes of this person's events, the newest first.

    In a series with sign-up, people who did not sign up get only the publication.
    """
    return db.session.scalars(_changes(viewer.template), {**viewer.parameters, "since": since, "until": until}).all()


@built_once
def _changes(viewer: Viewer) -> Select[EventChange]:
    in_time = and_(EventChange.at > bindparam("since"), EventChange.at <= bindparam("until"))
    is_relevant = and_(
        viewer.participant_condition, or_(EventChange.what == Change.PUBLISHED, viewer.has_sign_up_if_needed())
    )
    changes = select(EventChange).join(EventChange.event).where(in_time, is_relevant)
    event = contains_eager(EventChange.event)
    loaded = changes.options(event.joinedload(Event.unit), event.joinedload(Event.theme))
    return loaded.order_by(EventChange.id.desc()).limit(MOST_CHANGES)


def merged_changes(changes: Iterable[EventChange], at: datetime | None = None) -> list[tuple[EventChange, int]]:
    """Merge changes, given newest first. Return those that still matter, each with its number of events.

    A cancellation or restoration replaces all earlier changes of its event, and any change replaces the publication.
    Changes made together to a series, or to the events of one unit, are represented by the change of the earliest
    event. If `at` is given, changes of events that are over by then are dropped.
    """
    replaced_ids = set[int]()
    changed_ids = set[int]()
    groups = defaultdict[object, list[EventChange]](list)
    for change in changes:
        event = change.event
        if event.id not in replaced_ids and not (change.what is Change.PUBLISHED and event.id in changed_ids):
            groups[_merge_key(change), change.what, change.at].append(change)
        changed_ids.add(event.id)
        if change.what in (Change.CANCELLED, Change.RESTORED):
            replaced_ids.add(event.id)
    merged = []
    for group in groups.values():
        to_come = [change for change in group if at is None or _is_to_come(change, at)]
        if to_come:
            merged.append((min(to_come, key=lambda change: change.event.starts_at), len(to_come)))
    return merged


def _merge_key(change: EventChange) -> tuple[str, int]:
    event = change.event
    if event.series_id:
        return "series", event.series_id
    return ("unit", event.unit_id) if change.what in (Change.PUBLISHED, Change.EDITED) else ("event", event.id)


def _is_to_come(change: EventChange, at: datetime) -> bool:
    """Return whether the event, or the day from which it was moved, is still to come."""
    return change.event.ends_at > at or (change.old_day is not None and change.old_day >= local(at).date())


def _change_notice(first: EventChange, count: int, at: datetime) -> Notice:
    today = local(at).date()
    days = (first.old_day or first.event.day, first.event.day)
    return Notice(
        kind=NOTICE_KINDS[first.what],
        heading=HEADINGS.get(first.what, first.what.label),
        event=first.event,
        detail=change_sentence(first, count),
        at=first.at,
        is_pressing=first.what in (Change.CANCELLED, Change.MOVED) and at - first.at < PRESSING_FOR,
        day=min((day for day in days if day >= today), default=today),
        count=count,
    )


def change_sentence(first: EventChange, count: int) -> str:
    """Return the sentence of a change, with the number of events if it represents several."""
    if count == 1:
        return first.sentence
    verb = "发布" if first.what is Change.PUBLISHED else "改"
    count_text = f"同系列共 {count} 次" if first.event.series_id else f"一起{verb}的共 {count} 项，日程里都有"
    return f"{first.sentence}（{count_text}）"


# -- reminders of events to come


def _coming_event_notices(viewer: Viewer, at: datetime) -> Iterator[Notice]:
    """Yield tomorrow's events, replies that are soon due, promotions from the queue, and requests for a lecture."""
    today = local(at).date()
    days = {"today": today, "tomorrow": today + ONE_DAY}
    moments = {"at": at, "ahead": at + REPLY_AHEAD, "lately": at - NEWS_KEPT}
    rows = db.session.execute(_coming_events(viewer.template), {**viewer.parameters, **days, **moments})
    for event, reply, sign_up, is_reply_due, had_place in rows:
        time_and_place = f"{event_time_text(event)}，{event.place_text}。"
        if event.asked_at is not None:
            detail = f"{event.guest or event.unit.short_name}请您讲课，{time_and_place}请答复能不能来。"
            yield Notice(NoticeKind.REPLY, heading="请您讲课", event=event, detail=detail, at=event.asked_at)
            continue
        if sign_up is not None and sign_up.state is SignUpState.CONFIRMED and sign_up.promoted_at is not None:
            detail = f"有了空位，您已递补，不用再报名。{time_and_place}"
            yield Notice(NoticeKind.PROMOTED, heading="已递补", event=event, detail=detail, at=sign_up.promoted_at)
        if viewer.member_id is not None and is_reply_due and reply is None:
            yield _reply_notice(event)
        is_excused = reply is not None and reply.answer is Answer.EXCUSED
        if event.day == days["tomorrow"] and not event.has_open_day and not is_excused:
            is_waiting = sign_up is not None and sign_up.state is SignUpState.WAITING
            warning = SIGN_UP_AGAIN if had_place and sign_up is None else ""
            yield Notice(
                NoticeKind.TOMORROW,
                heading="明天（候补）" if is_waiting else "明天",
                event=event,
                detail=(WAITING_WARNING if is_waiting else warning) + time_and_place,
                at=max(start_of_day(today), event.published_at or at),
            )


@built_once
def _coming_events(viewer: Viewer) -> Rows:
    member: BindParameter[int] = bindparam("viewer")
    at: BindParameter[datetime] = bindparam("at")
    deadline = func.coalesce(Event.reply_until, Event.starts_at)
    wants_reply = and_(
        Event.wants_reply, Event.audience != Audience.OPEN, deadline > at, deadline <= bindparam("ahead")
    )
    current_sign_up = aliased(SignUp)  # aliases, since `is_own` has a subquery on the table itself
    any_sign_up = aliased(SignUp)
    had_place = exists().where(
        any_sign_up.event_id == Event.id, any_sign_up.member_id == member, any_sign_up.state != SignUpState.WITHDRAWN
    )
    promoted = select(SignUp.event_id).where(
        SignUp.member_id == member, SignUp.state == SignUpState.CONFIRMED, SignUp.promoted_at > bindparam("lately")
    )
    asked_to_speak = select(Event.id).where(viewer.is_asked())
    is_soon = and_(or_(Event.day == bindparam("tomorrow"), wants_reply), viewer.is_own())
    is_relevant = and_(Event.state.in_(PUBLISHED_STATES), or_(Event.id.in_(promoted), is_soon))
    return (
        select(Event, Reply, current_sign_up, and_(viewer.is_audience(), wants_reply), had_place)
        .outerjoin(Reply, and_(Reply.event_id == Event.id, Reply.member_id == member, Reply.is_still_valid()))
        .outerjoin(
            current_sign_up,
            and_(
                current_sign_up.event_id == Event.id,
                current_sign_up.member_id == member,
                current_sign_up.is_still_valid(),
            ),
        )
        .where(Event.day >= bindparam("today"), Event.starts_at > at, or_(is_relevant, Event.id.in_(asked_to_speak)))
        .options(joinedload(Event.place), joinedload(Event.unit))
        .order_by(Event.starts_at, Event.id)
    )


def closes_at(event: Event) -> datetime:
    return event.reply_until or event.starts_at


def _reply_notice(event: Event) -> Notice:
    deadline = event.reply_until
    until = f"{short_day(local(deadline).date())} {clock_text(deadline)}" if deadline else "活动开始"
    detail = f"{event_time_text(event)}。请在{until}前回复参加或请假。"
    since = closes_at(event) - REPLY_AHEAD
    at = max(since, event.published_at or since)
    return Notice(NoticeKind.REPLY, heading="待回复", event=event, detail=detail, at=at)
