"""撤回改期: the common undo restores the event and its records, and the participants are then told."""

from collections.abc import Callable

from flask import url_for

from xiqiao.calendar.days.texts import event_time_text
from xiqiao.calendar.events.announcing import tell_change
from xiqiao.calendar.events.halls import local_place_text
from xiqiao.calendar.joint_days import guests_apart_from
from xiqiao.calendar.models import Change, Event, EventState
from xiqiao.calendar.queries import visible_event
from xiqiao.core.authority import Person
from xiqiao.core.clock import now
from xiqiao.core.db import Reference
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.pages import flash_message

#: Name of the act for `undoable`. It is stored with the act.
MOVE_ACT = "改期"


def url_after_change(event: Event) -> str:
    """Return the notice for the group, unless the event is a draft, is over, or has guests that still meet alone."""
    is_news = event.state is not EventState.DRAFT and event.ends_at > now() and not guests_apart_from(event)
    return url_for("announcement.of_event" if is_news else "event.show", event_id=event.id)


def undo_move(subject: Reference, restore: Callable[[], None], by: Person) -> str:
    """Restore a moved event and announce its former time. Return the URL of the next page."""
    event = visible_event(subject.id)
    if event.state is EventState.HELD:
        raise RuleBroken("活动的记录已经定稿，不能撤回改期。")
    left_day, left_hours = event.day, event.hours
    restore()
    event = visible_event(subject.id)  # read again, since the undo expires all rows
    if event.state is EventState.CANCELLED:
        change = Change.CANCELLED
        sentence = f"{event_time_text(event)}的活动仍然取消。原因：{event.reason}"
    else:
        change = Change.RESTORED
        sentence = f"照原来的时间举行：{event_time_text(event)}，{local_place_text(event)}。"
    if event.state is not EventState.DRAFT:
        tell_change(event, change, sentence, by=by, at=now(), old_day=left_day if left_day != event.day else None)
        if event.asks_for_reply and not event.is_answered_by(left_hours):
            flash_message("党员按改期以后的时间作的回复不算了。")
    return url_after_change(event)
