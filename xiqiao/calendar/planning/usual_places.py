"""A branch's usual room, which it enters once for its later days of a series that leaves the place to it."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime

from sqlalchemy import select

from xiqiao.calendar.days.texts import short_day
from xiqiao.calendar.events.actions import edit_event
from xiqiao.calendar.events.halls import OPEN_PLACE, own_halls
from xiqiao.calendar.events.plan import plan_of
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.models import OPEN_STATES, Event
from xiqiao.calendar.queries import WHOLE_EVENTS
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken


def later_days_to_place(event: Event, at: datetime) -> list[Event]:
    """Return the unit's coming days of the series after this one that are 地点待定.

    Those at the same place that the unit entered for this day count too, so that a slip is corrected once.
    """
    if event.series_id is None:
        return []
    series = db.session.execute(select(Series.place_id, Series.place_words).where(Series.id == event.series_id)).one()
    place = (event.place_id, event.place_words)
    is_entered = any(place) and place != tuple(series)
    days = select(Event).filter_by(series_id=event.series_id, unit_id=event.unit_id).order_by(Event.starts_at)
    days = days.where(Event.state.in_(OPEN_STATES), Event.starts_at > max(event.starts_at, at))
    later_days = db.session.scalars(days).all()
    halls = own_halls(later_days)
    return [
        day
        for day in later_days
        if halls.get(day.id) == OPEN_PLACE or (is_entered and (day.place_id, day.place_words) == place)
    ]


def copy_place(source: Event, days: Iterable[Event], *, by: Person, at: datetime) -> None:
    """Give these events the place of `source`. Raises RuleBroken, with the day, if one cannot take it."""
    events = select(Event).where(Event.id.in_([day.id for day in days])).options(*WHOLE_EVENTS)
    for event in db.session.scalars(events.order_by(Event.starts_at)).all():
        plan = replace(plan_of(event), place=source.place, place_words=source.place_words)
        try:
            edit_event(event, plan, reason="", version=event.version, by=by, at=at)
        except RuleBroken as error:
            raise RuleBroken(f"{short_day(event.day)}的一次：{error.sentence}", "is_usual_place") from error
