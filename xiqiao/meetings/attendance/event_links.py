"""Which events a record belongs to.

A meeting of several units (联合召开) is linked to one event at most, though each unit may have a list of its own.
"""

from functools import cache

from sqlalchemy import BindParameter, ColumnElement, Select, and_, bindparam, exists, or_, select
from sqlalchemy.orm import aliased, joinedload

from xiqiao.calendar.joint_days import PAIR
from xiqiao.calendar.models import PUBLISHED_STATES, Event, EventUnit, event_to_kind
from xiqiao.core.db import db
from xiqiao.core.storage.statements import built_once
from xiqiao.meetings.models import Meeting, MeetingState, Sitting, sitting_to_kind


@cache
def is_held_jointly() -> ColumnElement[bool]:
    """SQL over `Event`, `Meeting` and its `Sitting`: the unit held this event of its own within a joint meeting."""
    other = aliased(Meeting)
    other_sitting = aliased(Sitting)

    def has_row(*conditions: ColumnElement[bool]) -> ColumnElement[bool]:
        return exists().where(*conditions).correlate(Event, Meeting, Sitting)

    shares_kind = has_row(
        event_to_kind.c.event_id == Event.id,
        sitting_to_kind.c.sitting_id == Sitting.id,
        event_to_kind.c.kind_id == sitting_to_kind.c.kind_id,
    )
    has_own_record = has_row(
        other_sitting.event_id == Event.id, other.sitting_id == other_sitting.id, other.state != MeetingState.VOID
    )
    has_other_units = has_row(other.sitting_id == Sitting.id, other.id != Meeting.id)
    is_on_linked_list = has_row(EventUnit.event_id == Sitting.event_id, EventUnit.unit_id == Meeting.unit_id)
    kept_own_list = has_row(PAIR.joint_id == Sitting.event_id, PAIR.own_id == Event.id, PAIR.is_apart)
    return and_(
        Event.unit_id == Meeting.unit_id,
        Event.day == Meeting.day,
        Event.state.in_(PUBLISHED_STATES),
        shares_kind,
        ~has_own_record,
        or_(and_(has_other_units, ~is_on_linked_list), kept_own_list),
    )


def is_record_of(event: Event) -> ColumnElement[bool]:
    """SQL: the record is linked to the event, or is that of the joint meeting within which it was held."""
    return is_record_of_id(event.id)


def is_record_of_id(event_id: int | BindParameter[int]) -> ColumnElement[bool]:
    records = select(Meeting.id).join(Meeting.sitting).correlate(None)
    linked = records.where(Sitting.event_id == event_id)
    return Meeting.id.in_(linked.union(records.join(Event, is_held_jointly()).where(Event.id == event_id)))


def records_with_roll(event: Event) -> list[Meeting]:
    """Return the records for which the list of this event counts, with unit, sitting and attendance."""
    meetings = db.session.scalars(_records_of_event(), {"event": event.id}).unique().all()
    return [meeting for meeting in meetings if meeting.sitting.event_id == event.id or event in listed_events(meeting)]


@built_once
def _records_of_event() -> Select[Meeting]:
    records = select(Meeting).where(is_record_of_id(bindparam("event")), Meeting.state != MeetingState.VOID)
    relations = joinedload(Meeting.unit), joinedload(Meeting.sitting)
    return records.options(*relations, joinedload(Meeting.attendance)).order_by(Meeting.id)


def listed_events(meeting: Meeting) -> list[Event]:
    """Return the events whose lists count for a stored record: the linked one, and the nearest of the unit's own."""
    event_id = meeting.sitting.event_id
    linked = [db.session.get_one(Event, event_id)] if event_id else []
    if linked and linked[0].unit_id == meeting.unit.id:
        return linked
    own_events = db.session.scalars(_events_held_jointly(), {"meeting": meeting.id})
    return linked + sorted(own_events, key=lambda event: abs(event.starts_at - meeting.sitting.starts_at))[:1]


@built_once
def _events_held_jointly() -> Select[Event]:
    events = select(Event).select_from(Meeting).join(Meeting.sitting).join(Event, is_held_jointly())
    return events.where(Meeting.id == bindparam("meeting"))
