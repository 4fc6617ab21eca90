"""Events on holidays that nobody has confirmed yet.

Only single events and hand-moved events of a series are concerned; `series/jobs` moves the other events of a series.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date

from sqlalchemy import Select, or_, select
from sqlalchemy.orm import joinedload

from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.working_days import days_between, is_holiday, next_working_day
from xiqiao.calendar.models import OPEN_STATES, Event
from xiqiao.calendar.settings import CAMPAIGN_LENGTH
from xiqiao.calendar.viewers import Viewer
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.text.lists import grouped_rows
from xiqiao.organisation.queries import unit_label


@dataclass(frozen=True)
class EventsOnDayOff:
    """Events of the same title and theme on one day off, and the next working day."""

    events: Sequence[Event]
    next_working_day: date

    @property
    def first(self) -> Event:
        return self.events[0]

    @property
    def units_text(self) -> str:
        unit_count = len({event.unit_id for event in self.events})
        return unit_label(self.first.unit) if unit_count == 1 else f"{unit_count} 个单位"

    def confirm(self) -> None:
        """Keep the events on their holiday, so that they are not listed again. This is not logged."""
        for event in self.events:
            event.day_off = event.day


def events_on_days_off(year: int, viewer: Viewer) -> list[EventsOnDayOff]:
    """Return the unconfirmed events that the viewer may edit and that begin or end on a coming holiday of a year."""
    calendar = known_days()
    coming_days = days_between(max(date(year, 1, 1), today()), date(year, 12, 31))
    days_off = {day for day in coming_days if is_holiday(day, calendar)}

    def day_off_of(event: Event) -> date:
        return event.day if event.day in days_off else event.last_day

    groups = grouped_rows(
        ((day_off_of(event), event.title, event.theme_id), event)
        for event in db.session.scalars(_unconfirmed_events(days_off).where(viewer.may_edit()))
        if event.last_day - event.day < CAMPAIGN_LENGTH  # campaigns run on through days off
    )
    return [EventsOnDayOff(group, next_working_day(day, calendar).day) for (day, _, _), group in groups.items()]


def _unconfirmed_events(days_off: Collection[date]) -> Select[Event]:
    """Select the events that begin or end on these days, were planned by hand, and were not confirmed for their day."""
    touches_day_off = or_(Event.day.in_(days_off), Event.last_day.in_(days_off))
    is_by_hand = or_(Event.series_id.is_(None), Event.is_own_way)
    is_unconfirmed = Event.day_off.is_distinct_from(Event.day)
    events = select(Event).where(touches_day_off, is_by_hand, is_unconfirmed, Event.state.in_(OPEN_STATES))
    loaded = events.options(joinedload(Event.unit), joinedload(Event.theme))
    return loaded.order_by(Event.day, Event.starts_at, Event.id)
