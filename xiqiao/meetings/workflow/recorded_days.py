"""The day that an event with an open day (日子待定) takes from its host's final record."""

from datetime import datetime

from sqlalchemy import select

from xiqiao.calendar.events.open_days import restore_period, take_recorded_time
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.db import db
from xiqiao.meetings.models import SETTLED, Meeting, MeetingState, Sitting


def follow_host_record(event: Event, at: datetime) -> None:
    """Give an open day the time of its host's final record, or its period if the host has no valid record.

    While that record is being corrected, the event stays as it is. Other units' records never count, since each may
    hold its part on another day.
    """
    if not (event.has_recorded_day or event.has_open_day):
        return
    records = select(Meeting.state, Sitting.starts_at, Sitting.ends_at).join(Meeting.sitting)
    is_of_host = Sitting.event_id == event.id, Meeting.unit_id == event.unit_id, Meeting.state != MeetingState.VOID
    record = db.session.execute(records.where(*is_of_host)).first()
    if record is None or event.state is not EventState.HELD:
        restore_period(event, at)
    elif record.state in SETTLED:
        take_recorded_time(event, record.starts_at, record.ends_at, at)
