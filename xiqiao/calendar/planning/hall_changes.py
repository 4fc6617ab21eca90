"""Announcement of the halls that change when a station opens, closes, or goes to another unit."""

from datetime import timedelta

from flask import has_request_context
from sqlalchemy import select
from sqlalchemy.orm import joinedload

from xiqiao.calendar.announcements.card_schedule import DAYS_ON_CARD, is_closed
from xiqiao.calendar.days.texts import event_time_text, month_day
from xiqiao.calendar.events.actions import is_first_place, tell_change
from xiqiao.calendar.events.halls import halls_of, may_meet_in_halls_of
from xiqiao.calendar.feeds.revisions import is_in_feeds, revise_entries
from xiqiao.calendar.models import Change, Event
from xiqiao.core.authority import Person
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import first_five
from xiqiao.core.pages import flash_message
from xiqiao.resources.halls import HallsByUnit


def announce_new_halls(_sender: object, *, before: HallsByUnit, after: HallsByUnit, by: Person | None) -> None:
    """Tell the participants of the events on cards that now meet elsewhere, and name these events to the editor.

    Other events, and those whose hall was only renamed, just count as changed in feeds.
    """
    unit_ids = {unit_id for unit_id in (*before, *after) if before.get(unit_id) != after.get(unit_id)}
    candidates = select(Event).where(may_meet_in_halls_of(unit_ids), is_in_feeds()).options(joinedload(Event.unit))
    events = {event.id: event for event in db.session.scalars(candidates.order_by(Event.day, Event.id))}
    old_halls = halls_of(events.values(), before)
    at = now()  # changes of one moment make one reminder
    last_day = today() + timedelta(days=DAYS_ON_CARD)
    announced = []
    revised_ids = []
    for event_id, new in halls_of(events.values(), after).items():
        event = events[event_id]
        old = old_halls[event_id]
        if old.place_id != new.place_id and event.is_coming(at) and event.day <= last_day:
            event.changed_at = at
            sentence = f"{event_time_text(event)}，地点：{old.name} → {new.name}。"
            tell_change(event, Change.EDITED, sentence, by=by, at=at, has_new_place=not is_first_place(event, old.name))
            title = "活动" if is_closed(event) else event.title
            announced.append(f"{event.unit.short_name}{month_day(event.day)}的{title}（{new.name}）")
        elif old.name != new.name:
            revised_ids.append(event_id)
    if revised_ids:
        revise_entries(db.session.connection(), Event.id.in_(revised_ids))
    if announced and has_request_context():
        flash_message(f"{len(announced)} 次活动的地点跟着变了：{first_five(announced)}。请支部把通知发到群里。")
