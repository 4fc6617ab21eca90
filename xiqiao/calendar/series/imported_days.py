"""Party days of a plan that was imported before their series. The series takes their themes, and replaces them."""

from collections.abc import Iterator, Sequence
from datetime import date, datetime

from sqlalchemy import select, update

from xiqiao.audit.record import audit_log
from xiqiao.calendar.days.recurrence import Occurrence
from xiqiao.calendar.days.texts import time_text
from xiqiao.calendar.events.dependants import is_in_use
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.events.topics import BARE_PARTY_DAY, is_said, topics_text
from xiqiao.calendar.guides.actions import guide_of, publish_guide, save_guide
from xiqiao.calendar.models import OPEN_STATES, PARTY_DAY, Audience, Event, EventState, Layer, Part
from xiqiao.calendar.queries import WHOLE_EVENTS
from xiqiao.core.authority import Person
from xiqiao.core.clock import at_minute
from xiqiao.core.db import count_where, db
from xiqiao.core.display.formatting import shortened
from xiqiao.organisation.queries import ids_inside

#: Columns that the days of the series take from an imported day, if it has them.
_COPIED = ("lecturer_id", "route_id", "online", "teaching", "cost", "contact_phone")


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
    for twin in db.session.scalars(imported.options(*WHOLE_EVENTS).order_by(Event.id)).all():
        nominal = next((row.nominal for row in dates if _is_same_day(twin, row)), None)
        if nominal and _can_replace(series, twin) and _hand_over(twin, series, nominal, by=by, at=at):
            audit_log("event.discarded", by=by, about=twin)
            db.session.delete(twin)


def _is_same_day(twin: Event, occurrence: Occurrence) -> bool:
    if twin.has_open_day:
        return twin.day.replace(day=1) == twin.last_day.replace(day=1) == occurrence.nominal.replace(day=1)
    return twin.day == twin.last_day in (occurrence.nominal, occurrence.actual.day)


def _can_replace(series: Series, twin: Event) -> bool:
    """Return whether the series reaches all people of an imported day, which has nothing that `_hand_over` omits."""
    return not (twin.co_holders or twin.artworks_until or twin.guest) and all(
        unit in series.units or (series.is_for_all_branches and series.unit.contains(unit))
        for unit in twin.units_as(Part.AUDIENCE)
    )


def _hand_over(twin: Event, series: Series, nominal: date, *, by: Person, at: datetime) -> bool:
    """Give the plan of an imported day to the series' days of the same people. Return whether there are any."""
    paths = [series.unit.path] if twin.layer is Layer.TOWN else [unit.path for unit in twin.units_as(Part.AUDIENCE)]
    is_reached = Event.series_id == series.id, Event.nominal == nominal, Event.unit_id.in_(ids_inside(paths))
    count = count_where(Event, *is_reached)
    if not count:
        return False
    is_bare = BARE_PARTY_DAY.fullmatch(twin.title) or is_said(twin.title, series.title)
    title = "" if is_bare else twin.title
    topic = twin.own_topic or title
    lines = [twin.content, *_differing_details(twin, series)]
    values = {name: value for name in _COPIED if (value := getattr(twin, name))}
    if twin.contact_phone:
        values["contact"] = twin.contact
    if twin.lecturer and count > 1:  # nobody speaks at several branches at once
        lines.append(f"讲师：{twin.lecturer.name}")
        del values["lecturer_id"]
    if values:
        db.session.execute(update(Event).where(*is_reached).values(values))
    if twin.layer is Layer.TOWN and topic and guide_of(nominal.year, nominal.month) is None:
        texts = {"topic": topic, "acts": _joined([title, *lines], beside=topic)}
        publish_guide(save_guide(nominal.year, nominal.month, texts, version=None, by=by), by=by, at=at)
        return True
    for event in db.session.scalars(select(Event).where(*is_reached)).all():
        event.own_topic = shortened(topics_text(event.own_topic, topic), 60)
        event.content = _joined([event.content, topic, title, *lines], beside=event.own_topic)
    return True


def _differing_details(twin: Event, series: Series) -> Iterator[str]:
    if not twin.is_whole_day and twin.starts_at != at_minute(twin.day, series.starts_minute):
        yield f"原计划时间：{time_text(twin)}"
    if twin.place_label not in ("", series.place_words):
        yield f"原计划地点：{twin.place_label}"
    is_known = twin.contact in ("", series.contact, twin.created_by_name)  # the last is the import's default
    if not (is_known or twin.contact_phone):
        yield f"联系人：{twin.contact}"


def _joined(lines: Sequence[str], beside: str) -> str:
    """Join the lines, without repeated ones and those that the theme `beside` them contains."""
    return "\n".join(line for line in dict.fromkeys(lines) if line not in beside)
