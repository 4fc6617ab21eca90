"""The day that an event with an open day (日子待定) takes from its host's final record."""

from datetime import datetime

from sqlalchemy import select

from xiqiao.calendar.events.open_days import is_period, restore_period, take_recorded_time
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.db import db
from xiqiao.meetings.models import SETTLED, Meeting, MeetingState, Sitting


def follow_host_record(event: Event, at: datetime) -> None:
    """Give an open day the time of its host's final record, or its period if the host has no valid record.

    While that record is being corrected, the event stays as it is. Other units' records never count, since each may
    hold its part on another day.
    """
    if not (event.has_recorded_day or is_period(event)):
        return
    records = select(Meeting.state, Sitting.starts_at, Sitting.ends_at).join(Meeting.sitting)
    is_of_host = Sitting.event_id == event.id, Meeting.unit_id == event.unit_id, Meeting.state != MeetingState.VOID
    record = db.session.execute(records.where(*is_of_host)).first()
    if record is None or event.state is not EventState.HELD:
        restore_period(event, at)
    elif record.state in SETTLED:
        take_recorded_time(event, record.starts_at, record.ends_at, at)


def catch_up_recorded_days(at: datetime) -> None:
    """Give their day to the open days whose record became final under an earlier release."""
    for event in db.session.scalars(select(Event).where(Event.state == EventState.HELD, Event.is_without_day())).all():
        follow_host_record(event, at)
