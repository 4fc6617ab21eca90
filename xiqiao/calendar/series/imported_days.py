"""Party days of a plan that was imported before their series. The series takes their themes, and replaces them."""

from collections.abc import Sequence
from datetime import date, datetime

from sqlalchemy import select

from xiqiao.audit.record import audit_log
from xiqiao.calendar.days.recurrence import Occurrence
from xiqiao.calendar.events.dependants import is_in_use
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.events.topics import is_said, topics_text
from xiqiao.calendar.guides.actions import guide_of, publish_guide, save_guide
from xiqiao.calendar.models import OPEN_STATES, PARTY_DAY, Audience, Event, EventState, Layer
from xiqiao.calendar.queries import WHOLE_EVENTS
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.display.formatting import shortened
from xiqiao.organisation.queries import ids_inside


def replace_imported_days(series: Series, dates: Sequence[Occurrence], *, by: Person, at: datetime) -> None:
    """Replace the unused imported party days that are on a day of the new series, or have only its month.

    The town's theme becomes the 月度指引, as if the plan were imported now. Any other becomes 本次主题.
    """
    imported = select(Event).where(
        Event.batch_id.is_not(None),
        Event.series_id.is_(None),
        Event.unit_id.in_(ids_inside([series.unit.path])),
        Event.audience == Audience.UNITS,
        Event.is_of_kind(PARTY_DAY),
        Event.state.in_(OPEN_STATES if series.is_published else [EventState.DRAFT]),
        Event.ends_at > at,
        ~is_in_use(),
    )
    for twin in db.session.scalars(imported.options(*WHOLE_EVENTS).order_by(Event.id)).unique().all():
        nominal = next((row.nominal for row in dates if _is_same_day(twin, row)), None)
        if nominal and not twin.co_holders and _hand_over(twin, series, nominal, by=by, at=at):
            audit_log("event.discarded", by=by, about=twin)
            db.session.delete(twin)


def _is_same_day(twin: Event, occurrence: Occurrence) -> bool:
    if twin.has_open_day:
        return twin.day.replace(day=1) == twin.last_day.replace(day=1) == occurrence.nominal.replace(day=1)
    return twin.day == twin.last_day in (occurrence.nominal, occurrence.actual.day)


def _hand_over(twin: Event, series: Series, nominal: date, *, by: Person, at: datetime) -> bool:
    """Give the texts of an imported day to the series' days of the same people. Return whether there are any."""
    topic = twin.own_topic or ("" if is_said(twin.title, series.title) else twin.title)
    if twin.layer is Layer.TOWN and not series.is_for_all_branches:
        return False
    if twin.layer is Layer.TOWN and topic and guide_of(nominal.year, nominal.month) is None:
        guide = save_guide(nominal.year, nominal.month, {"topic": topic, "acts": twin.content}, version=None, by=by)
        publish_guide(guide, by=by, at=at)
        return True
    is_reached = Event.unit_id.in_(ids_inside([series.unit.path if twin.layer is Layer.TOWN else twin.unit.path]))
    events = db.session.scalars(select(Event).filter_by(series_id=series.id, nominal=nominal).where(is_reached)).all()
    for event in events:
        event.own_topic = shortened(topics_text(event.own_topic, topic), 60)
        event.content = "\n".join(filter(None, dict.fromkeys((event.content, twin.content))))
    return bool(events)
