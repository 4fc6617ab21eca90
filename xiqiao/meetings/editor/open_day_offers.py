"""Open days (日子待定) that a record's pages offer. Only a person can tell a planned meeting from an extra one."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import Row, func, or_, select

from xiqiao.calendar.models import Event, EventUnit, event_to_kind
from xiqiao.calendar.queries import WHOLE_EVENTS, may_record_now, visible_events
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.authority import require_user
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.storage.cache import cached
from xiqiao.meetings.editor.event_records import records_to_choose
from xiqiao.meetings.models import Meeting
from xiqiao.meetings.settings import MOST_DAYS_FROM_EVENT


def open_days_to_choose(meeting: Meeting) -> list[Event]:
    """Return the open days whose own pages offer this record to the signed-in person."""
    event_ids = _candidate_ids(meeting) if meeting.sitting.event_id is None else None
    if not event_ids:
        return []
    candidates = visible_events(viewer_of(require_user())).where(Event.id.in_(event_ids))
    events = db.session.scalars(candidates.options(*WHOLE_EVENTS)).all()
    return [event for event in events if may_record_now(event, now()) and meeting in (records_to_choose(event) or ())]


def _candidate_ids(meeting: Meeting) -> set[int]:
    """Return the open days with the record's unit, kind and day. Most records have none, and need no query."""
    kind_ids = {kind.id for kind in meeting.sitting.kinds}
    return {
        event_id
        for event_id, kind_id, since, until in _periods_of(meeting.unit_id)
        if kind_id in kind_ids and since - MOST_DAYS_FROM_EVENT <= meeting.day <= until + MOST_DAYS_FROM_EVENT
    }


@cached(Event, EventUnit, event_to_kind)
def _periods_of(unit_id: int) -> Sequence[Row[int, int, date, date]]:
    """Return id, kind and period of the unit's open days, also of those that a record has fixed since."""
    period = func.coalesce(Event.window_since, Event.day), func.coalesce(Event.window_until, Event.last_day)
    periods = select(Event.id, event_to_kind.c.kind_id, *period).join(event_to_kind).join(Event.parts)
    is_or_was_open = Event.series_id.is_(None), or_(Event.is_provisional, Event.window_since.is_not(None))
    return db.session.execute(periods.where(EventUnit.unit_id == unit_id, *is_or_was_open)).all()
