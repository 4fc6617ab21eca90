"""Open days (日子待定) and their records: the host's final record gives the day, and without it the period returns.

Nobody is told of either change, since the event is over.
"""

from datetime import datetime, timedelta

from sqlalchemy import or_, select

from xiqiao.calendar.days.texts import has_hours, period_text
from xiqiao.calendar.events.plan import set_times
from xiqiao.calendar.models import Event
from xiqiao.calendar.settings import USUAL_MINUTES
from xiqiao.core.clock import start_of_day
from xiqiao.core.dates import ONE_DAY
from xiqiao.core.db import db
from xiqiao.imports.models import StagedRow


def is_period(event: Event) -> bool:
    """Return whether the event's days are only the period in which it takes place, and not its length."""
    return event.has_open_day or _was_converted(event)


def _was_converted(event: Event) -> bool:
    """Return whether a night of an earlier release turned an open day into whole days, when its period was over.

    Only the stored preview of its import tells such an event from a course of the same days. The label and the
    wording below are those that these releases stored.
    """
    is_imported_span = event.batch_id is not None and event.is_whole_day and event.day < event.last_day
    if not is_imported_span or event.changed_at < event.ends_at or event.has_recorded_day:
        return False
    open_day_text = f"{event.day.year}年{period_text(event.day, event.last_day)}（日子待定）"
    may_concern_event = or_(StagedRow.batch_id == event.batch_id, StagedRow.target_id == event.id)
    rows = db.session.execute(select(StagedRow.trace, StagedRow.changed).where(may_concern_event))
    previews = (changed for trace, changed in rows if trace and trace.get("id") == event.id)
    return any(open_day_text in preview.get("时间", ())[1:] for preview in previews)


def take_recorded_time(event: Event, starts_at: datetime, ends_at: datetime | None, at: datetime) -> None:
    """Give the time of its final record to an event that `is_period`, or after a correction `has_recorded_day`."""
    if not event.has_recorded_day:
        event.window_since = event.day
        event.window_until = event.last_day
        event.is_provisional = False
    is_whole_day = not has_hours(starts_at, ends_at)
    usual_length = ONE_DAY if is_whole_day else timedelta(minutes=USUAL_MINUTES)
    set_times(event, starts_at, ends_at or starts_at + usual_length, is_whole_day=is_whole_day)
    _mark_revised(event, at)


def restore_period(event: Event, at: datetime) -> None:
    """Undo `take_recorded_time`. Other events keep their time."""
    if event.has_recorded_day and event.window_since and event.window_until:
        ends_at = start_of_day(event.window_until + ONE_DAY)
        set_times(event, start_of_day(event.window_since), ends_at, is_whole_day=True)
        event.window_since = None
        event.window_until = None
        event.is_provisional = True
        _mark_revised(event, at)


def _mark_revised(event: Event, at: datetime) -> None:
    event.changed_at = at
    event.feed_revision += 1
    event.bump_version()
