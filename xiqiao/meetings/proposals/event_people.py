"""People whom the event of a record knows, and its roll does not: the booked lecturer, and invited guests."""

from sqlalchemy import select

from xiqiao.calendar.lectures.actions import withdrawn_lecture_ids
from xiqiao.calendar.models import Arrival, Event
from xiqiao.calendar.replies.arrivals import arrivals_at
from xiqiao.core.db import db
from xiqiao.meetings.attendance.models import Attendance
from xiqiao.meetings.models import Meeting, MeetingState
from xiqiao.members.models import Member
from xiqiao.resources.models import Lecturer


def booked_lecturer(meeting: Meeting) -> str:
    """Return the name of the event's lecturer; "" if there is none, or the lecturer withdrew."""
    if meeting.sitting.event_id is None:
        return ""
    names = select(Lecturer.name).select_from(Event).join(Event.lecturer).where(Event.id == meeting.sitting.event_id)
    return db.session.scalar(names.where(Event.id.not_in(withdrawn_lecture_ids()))) or ""


def arrived_guests(meeting: Meeting) -> list[str]:
    """Return the names of the invited members who came to the event, and are on no roll of the sitting."""
    if meeting.sitting.event_id is None:
        return []
    event = db.session.get_one(Event, meeting.sitting.event_id)
    invited = select(Member.name).select_from(Event).join(Event.invitees).where(Event.id == event.id)
    arrived = arrivals_at(event).with_only_columns(Arrival.member_id)
    on_rolls = select(Attendance.member_id).join(Meeting)
    on_rolls = on_rolls.where(Meeting.sitting_id == meeting.sitting_id, Meeting.state != MeetingState.VOID)
    guests = invited.where(Member.id.in_(arrived), Member.id.not_in(on_rolls))
    return list(db.session.scalars(guests.order_by(Member.id)))
