"""Actions on events and records, with the defaults `by=None` and `at=now()`.

For example: `cancel_event(event, "台风")`. Where it matters, a test passes `by=account("feng"), at=moment`.
"""

from collections.abc import Callable
from functools import wraps
from typing import Any

from xiqiao.calendar.events import actions as events
from xiqiao.core.clock import now
from xiqiao.meetings.models import Confirmation, Meeting, MeetingVersion
from xiqiao.meetings.records import creation
from xiqiao.meetings.tasks import actions as tasks
from xiqiao.meetings.workflow import actions as transitions


def usual[T](action: Callable[..., T]) -> Callable[..., T]:
    """Return the action with defaults for `by` and `at`."""

    @wraps(action)
    def act(*args: Any, **more: Any) -> T:
        return action(*args, **{"by": None, "at": now(), **more})

    return act


cancel_event = usual(events.cancel_event)
edit_event = usual(events.edit_event)
mark_held = usual(events.mark_held)
mark_unrecorded = usual(events.mark_unrecorded)
move_event = usual(events.move_event)
plan_event = usual(events.plan_event)
publish_event = usual(events.publish_event)
restore_event = usual(events.restore_event)

start_record = usual(creation.start_record)
ask_confirmation = usual(transitions.ask_confirmation)
reopen = usual(transitions.reopen)
restore = usual(transitions.restore)
void = usual(transitions.void)
give_task = usual(tasks.give_task)
close_task = usual(tasks.close_task)


def confirm(meeting: Meeting, how: Confirmation = Confirmation.CHAIR, **more: Any) -> MeetingVersion:
    """Finalise a record; its chair confirms it unless the test says otherwise."""
    return usual(transitions.confirm)(meeting, how, **more)
