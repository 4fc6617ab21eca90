"""Series, events and places that name somebody as 联系人, for tests."""

from sqlalchemy import select, update

from tests.calendar.helpers import FIFTH, drawn_up
from tests.support.cast import unit
from tests.support.days import soon
from xiqiao.calendar.days.working_days import Shift
from xiqiao.calendar.events.series import Series, new_series
from xiqiao.calendar.models import Event
from xiqiao.calendar.series.actions import plan_series
from xiqiao.core.clock import now, today
from xiqiao.core.db import db


def series_of(planner, holder, contact, phone="", **more):
    """Plan a monthly series with two events."""
    sample = drawn_up(planner, **{"title": f"{planner}的系列", "contact": contact, "contact_phone": phone, **more})
    days = {"shift": Shift.LATER, "since": soon(1), "until": soon(62)}
    series = new_series(sample, FIFTH, **days, starts_minute=540, ends_minute=600, units=[unit(holder)])
    return plan_series(series, by=None, at=now(), today=today())


def clear_contacts():
    """Remove the contacts of the cast's own events and series."""
    for model in (Event, Series):
        db.session.execute(update(model).values(contact="", contact_phone=""))


def contacts_in(series_id):
    """Return the name and phone of a series, and the different ones of its events."""
    of_series = db.session.execute(select(Series.contact, Series.contact_phone).filter_by(id=series_id)).one()
    of_events = db.session.execute(select(Event.contact, Event.contact_phone).filter_by(series_id=series_id))
    return tuple(of_series), {*map(tuple, of_events)}
