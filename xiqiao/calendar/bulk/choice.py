"""Queries of 管理活动: the list of events to choose from, and the events chosen for an act or for printing.

An act (批量操作) changes many events at once. They are chosen by a line of the calendar, by a filter, or by ticks. The
choice is always in the URL, so that a page can be loaded again or sent to a colleague.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from typing import Any

from flask import g
from sqlalchemy import ColumnElement, Select, and_, func, or_, select
from sqlalchemy.orm import aliased
from wtforms import StringField

from xiqiao.calendar.agenda.filters import CalendarQuery, EventFilter
from xiqiao.calendar.agenda.queries import events_of_line
from xiqiao.calendar.bulk.models import ActKind
from xiqiao.calendar.models import OPEN_STATES, PUBLISHED_STATES, Event, EventState
from xiqiao.calendar.queries import WHOLE_EVENTS
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.authority import require_user
from xiqiao.core.clock import now, today
from xiqiao.core.dates import parse_day
from xiqiao.core.db import db, has_row
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.filters import id_argument
from xiqiao.core.http.ids import id_of
from xiqiao.core.paging import list_fingerprint
from xiqiao.organisation.models import Unit

#: States in which an event allows an act.
ALLOWED_STATES: dict[ActKind, Sequence[EventState]] = {
    ActKind.MOVE: OPEN_STATES,
    ActKind.PLACE: OPEN_STATES,
    ActKind.CANCEL: PUBLISHED_STATES,
    ActKind.RESTORE: (EventState.CANCELLED,),
    ActKind.PUBLISH: (EventState.DRAFT,),
}
#: Acts that leave out events that have begun, unless all of them have.
NOT_BEGUN_ONLY = (ActKind.MOVE, ActKind.PLACE, ActKind.CANCEL)

SeriesAndState = tuple[int | None, EventState]


class EventChoice(EventFilter):
    """Filter for the events of an act.

    `words` is a day, or parts of the title or the unit's name. `scope` and `series` identify a line of the calendar.
    `place` is the id of a 阵地 that closes. `chosen` has the ticked ids, separated by commas.
    """

    words = StringField("活动、单位、日期", default="")
    scope = StringField("", default="")
    series = id_argument()
    place = id_argument()
    chosen = StringField("", default="")


def plannable_events() -> Select[Event]:
    """Select the events that this person may plan."""
    viewer = viewer_of(require_user())
    return select(Event).where(viewer.may_edit()).order_by(Event.day, Event.starts_at, Event.id)


def plannable_events_by_ids(event_ids: Iterable[int]) -> Select[Event]:
    return plannable_events().where(Event.id.in_(event_ids))


def listed_events(form: EventChoice) -> Select[Event]:
    """Select the events that fit the filter of the page."""
    if form.batch.data:  # all drafts of the plan, also past ones
        return plannable_events().where(Event.batch_id == form.batch.data, Event.state == EventState.DRAFT)
    events = plannable_events().where(Event.last_day >= (form.day.data or today()), Event.state != EventState.HELD)
    if form.until.data:
        events = events.where(Event.day <= form.until.data)
    for column, field in ((Event.theme_id, form.theme), (Event.place_id, form.place), (Event.series_id, form.series)):
        if field.data:
            events = events.where(column == field.data)
    return events.where(*_matches(form.words.data)) if form.words.data else events


def first_of_series(events: Select[Event], *, each_day: bool) -> Select[Event]:
    """Keep the first event of each series and state; with `each_day`, the first one of each day."""
    # A single event is a group of its own: its negative id equals no id of a series.
    group: list[Any] = [func.coalesce(Event.series_id, -Event.id), Event.state]
    if each_day:
        group.append(Event.day)
    rank = func.row_number().over(partition_by=group, order_by=(Event.day, Event.id)).label("rank")
    ranked = events.order_by(None).with_only_columns(Event.id, rank).subquery()
    return events.where(Event.id.in_(select(ranked.c.id).where(ranked.c.rank == 1)))


def with_others_of_series(events: Select[Event], event_ids: Sequence[int]) -> Select[Event]:
    """Select the events that have series, day and state in common with one of those whose ids are given."""
    first = aliased(Event)
    is_alike = and_(first.series_id == Event.series_id, first.day == Event.day, first.state == Event.state)
    return events.where(select(first.id).where(first.id.in_(event_ids), is_alike).exists())


def counts_by_day(events: Select[Event], rows: Iterable[Event]) -> dict[SeriesAndState, dict[date, int]]:
    """Count the events of each series that is among these rows: (series, state) → day → number."""
    series_ids = {event.series_id for event in rows if event.series_id}
    columns = (Event.series_id, Event.state, Event.day)
    of_series = events.where(Event.series_id.in_(series_ids)).order_by(None).group_by(*columns)
    counts = defaultdict[SeriesAndState, dict[date, int]](dict)
    for series_id, state, day, count in db.session.execute(of_series.with_only_columns(*columns, func.count())):
        counts[series_id, state][day] = count
    return counts


def _matches(words: str) -> Iterator[ColumnElement[bool]]:
    """Yield the conditions for searched words: a day such as 1月5日, or parts of the title or the unit's name."""
    try:
        day = parse_day(words, today(), is_planned=True)
    except ValueError:
        for word in words.split():
            is_unit = or_(*(name.contains(word, autoescape=True) for name in (Unit.name, Unit.short_name)))
            yield or_(Event.title.contains(word, autoescape=True), Event.unit.has(is_unit))
    else:
        yield and_(Event.day <= day, Event.last_day >= day)


def chosen_events(form: EventChoice) -> Select[Event]:
    """Select the events that the URL names. Raises RuleBroken for an invalid condition, which would add events."""
    if "unread_condition" in g:  # set by `QueryForm.read`, which has dropped the condition
        raise RuleBroken(f"{g.unread_condition}更正后再勾选。")
    if form.chosen.data:
        return plannable_events_by_ids(filter(None, map(id_of, form.chosen.data.split(","))))
    if form.scope.data and form.day.data:
        line = CalendarQuery.read()
        day = form.day.data
        group = events_of_line(
            line.criteria(viewer_of(require_user()), day, day),
            series_id=form.series.data,
            like=line.like.data,
            circle=line.circle.data,
        )
        return plannable_events().where(Event.id.in_(select(group.order_by(None).subquery().c.id)))
    return listed_events(form)


def allowed_events(events: Select[Event], kind: ActKind) -> Select[Event]:
    """Keep the events that allow the act.

    The acts in `NOT_BEGUN_ONLY` skip events that have begun. If all have begun, they are kept: the person is then
    recording what has already happened.
    """
    allowed = events.where(Event.state.in_(ALLOWED_STATES[kind]))
    not_begun = allowed.where(Event.starts_at > now())
    return not_begun if kind in NOT_BEGUN_ONLY and has_row(not_begun) else allowed


def act_fingerprint(events: Select[Event], kind: ActKind) -> str:
    """Return a digest that changes if the act gains or loses an event, or one moves to another day.

    For 发布 it changes with every edit of a draft.
    """
    watched_column = Event.version if kind is ActKind.PUBLISH else Event.day
    return list_fingerprint(allowed_events(events, kind), Event.id, watched_column)


def versions_of(events: Select[Event]) -> dict[int, int]:
    return dict(db.session.execute(events.with_only_columns(Event.id, Event.version)).all())


def ids_of(events: Select[Event]) -> list[int]:
    return list(db.session.scalars(events.with_only_columns(Event.id)))


def first_day_of(events: Select[Event]) -> date | None:
    """Return the day of the first of these events, which must be ordered by day; None if there are none."""
    return db.session.scalar(events.with_only_columns(Event.day))


def events_to_print(events: Select[Event]) -> Sequence[Event]:
    return db.session.scalars(events.options(*WHOLE_EVENTS)).all()
