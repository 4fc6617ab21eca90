"""全镇活动: the events of a year with their head counts, as rows of a download."""

from sqlalchemy import ColumnElement, and_, select
from sqlalchemy.orm import joinedload

from xiqiao.calendar.agenda.criteria import AgendaCriteria, Scope, meets_criteria
from xiqiao.calendar.days.texts import last_evening
from xiqiao.calendar.models import Event
from xiqiao.calendar.queries import visible_events
from xiqiao.calendar.replies.arrivals import arrival_counts
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.authority import require_user
from xiqiao.core.clock import now
from xiqiao.core.dates import year_span
from xiqiao.core.db import db
from xiqiao.core.text.lists import grouped_rows
from xiqiao.documents.workbooks import Value
from xiqiao.meetings.attendance.event_links import is_held_jointly
from xiqiao.meetings.models import SETTLED, Meeting, Sitting

EVENT_HEADERS = ("日期", "承办", "名称", "主题", "线路", "状态", "已定稿记录的实到", "登记到场")


def event_rows(year: int) -> list[list[Value]]:
    """List the events of the town's calendar in the year. A head count stays empty if nobody counted."""
    first_day, last_day = year_span(year)
    viewer = viewer_of(require_user())
    is_in_calendar = meets_criteria(AgendaCriteria(viewer, Scope.TOWN, since=first_day, until=last_day))
    events = visible_events(viewer).where(is_in_calendar)
    events = events.options(joinedload(Event.unit), joinedload(Event.theme), joinedload(Event.route))
    is_in_year = and_(Event.day <= last_day, Event.last_day >= first_day)
    recorded = _recorded_counts(is_in_year)
    arrived = arrival_counts(is_in_year)
    at = now()
    return [
        [
            str(event.day) if event.day == last_evening(event) else f"{event.day}至{event.last_day}",
            event.unit.name,
            event.title,
            event.theme.name,
            event.route.name if event.route else None,
            event.state_at(at).label + ("，日子待定" if event.has_open_day else ""),
            recorded.get(event.id),
            arrived.get(event.id),
        ]
        for event in db.session.scalars(events)
        if last_evening(event) >= first_day  # an evening of 31 December may end after midnight
    ]


def _recorded_counts(is_chosen: ColumnElement[bool]) -> dict[int, int]:
    """Return the 实到 of final records by event id, for the events that meet this condition.

    Nobody counts twice. A record of a joint meeting belongs to the unit's own event, if it has one. Of a unit's
    several records of one event, such as a 党员大会 and a 党课, the largest counts.
    """
    records = select(Meeting.id, Meeting.unit_id, Meeting.present, Event.id.label("event_id")).join(Meeting.sitting)
    records = records.where(Meeting.state.in_(SETTLED), Meeting.present.is_not(None), is_chosen)
    linked = db.session.execute(records.join(Event, Event.id == Sitting.event_id)).all()
    held_jointly = db.session.execute(records.join(Event, is_held_jointly()).order_by(Event.id)).all()
    by_id = {record.id: record for record in (*linked, *held_jointly)}
    by_event_and_unit = grouped_rows(((record.event_id, record.unit_id), record.present) for record in by_id.values())
    by_event = grouped_rows((event_id, max(counts)) for (event_id, _), counts in by_event_and_unit.items())
    return {event_id: sum(counts) for event_id, counts in by_event.items()}
