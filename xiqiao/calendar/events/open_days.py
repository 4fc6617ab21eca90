"""Open days (日子待定) and their records: the host's final record gives the day, and without it the period returns.

Nobody is told of either change, since the event is over.
"""

from datetime import datetime, timedelta

from xiqiao.calendar.days.texts import has_hours
from xiqiao.calendar.events.plan import set_times
from xiqiao.calendar.models import Event
from xiqiao.calendar.settings import USUAL_MINUTES
from xiqiao.core.clock import start_of_day
from xiqiao.core.dates import ONE_DAY


def take_recorded_time(event: Event, starts_at: datetime, ends_at: datetime | None, at: datetime) -> None:
    """Give the time of its final record to an event that `has_open_day`, or after a correction `has_recorded_day`."""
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
        reopen_day(event, at)


def reopen_day(event: Event, at: datetime) -> None:
    """Make the event's whole days the period in which it takes place."""
    event.is_provisional = True
    _mark_revised(event, at)


def _mark_revised(event: Event, at: datetime) -> None:
    event.changed_at = at
    event.feed_revision += 1
    event.bump_version()
