"""Announcement of the halls that change when a station opens, closes, or goes to another unit, and when units merge."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import date, timedelta
from typing import NamedTuple

from flask import has_request_context
from sqlalchemy import select
from sqlalchemy.orm import joinedload

from xiqiao.calendar.announcements.card_schedule import DAYS_ON_CARD, is_closed
from xiqiao.calendar.days.texts import event_time_text, month_day
from xiqiao.calendar.events.announcing import is_first_place, tell_change
from xiqiao.calendar.events.halls import OPEN_PLACE, local_place_text, own_halls, renew_halls
from xiqiao.calendar.events.locations import Location, location_in
from xiqiao.calendar.feeds.revisions import is_in_feeds, revise_entries
from xiqiao.calendar.models import Change, Event, EventState
from xiqiao.core.authority import Person
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import first_five
from xiqiao.core.pages import flash_message
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import ids_inside

#: Id of a series and one of its nominal dates.
_Occasion = tuple[int | None, date | None]


class _Move(NamedTuple):
    event: Event
    place_name: str
    #: Words of the announcement after 地点.
    text: str
    has_new_place: bool


def announce_new_halls(_sender: object, *, old_names: dict[int, str], by: Person | None) -> None:
    """Tell the participants of the events on cards that now meet elsewhere, and name these events to the editor.

    Other events just count as changed in feeds.
    """
    old_ids = renew_halls()
    new_names = own_halls(old_ids)
    moves = []
    revised_ids = []
    for event, old_id in old_ids.items():
        old, new = old_names.get(old_id, OPEN_PLACE), new_names[event.id]
        if _is_on_cards(event):
            moves.append(_Move(event, new, f"{old} → {new}", not is_first_place(event, old)))
        else:
            revised_ids.append(event.id)
    _announce(moves, revised_ids, by)


@contextmanager
def announcing_merger(unit: Unit, successor: Unit, by: Person, *, is_undo: bool) -> Iterator[None]:
    """Announce the places that a merger or its undo changes, as `announce_new_halls` does.

    A merger moves stations, branches and members at once. So the former places of an event are its own, and that of
    the other unit's event whose members now come to it.
    """
    unit_ids = db.session.scalars(ids_inside([unit.path, successor.path])).all()
    before = _places_by_date(unit_ids)
    yield
    db.session.flush()
    after = _places_by_date(unit_ids)
    giver, receiver = (successor, unit) if is_undo else (unit, successor)
    reason = f"{'撤回' if is_undo else ''}{unit.short_name}并入{successor.short_name}"
    moves = []
    revised_ids = []
    for (holder_id, occasion), (event, new) in after.items():
        keys = [(holder_id, occasion)]
        keeps_own_event = (unit.id, occasion) in before and (unit.id, occasion) in after  # as on its last day
        if holder_id == receiver.id and not keeps_own_event:
            keys.append((giver.id, occasion))
        olds = [before[key][1] for key in keys if key in before]
        left = [old for old in olds if old.differs_from(new)]
        if not left:
            continue
        if not _is_on_cards(event):
            revised_ids.append(event.id)
            continue
        # Name the former place only if it is a listed one, and was that of everybody.
        place = local_place_text(event)
        is_named = len(set(olds)) == 1 and olds[0].venue_name not in ("", new.venue_name)
        text = f"{olds[0].venue_name} → {place}" if is_named else place
        # An undo deletes the merger's announcement, so `is_first_place` cannot know of it.
        has_new_place = is_undo or not all(is_first_place(event, old.text) for old in left)
        moves.append(_Move(event, place, f"{text}。原因：{reason}", has_new_place))
    _announce(moves, revised_ids, by)


def _places_by_date(unit_ids: Sequence[int]) -> dict[tuple[int, _Occasion], tuple[Event, Location]]:
    """Return the events of series that these units hold and their places, by unit id and date of the series."""
    query = select(Event).where(Event.unit_id.in_(unit_ids), Event.series_id.is_not(None), is_in_feeds())
    query = query.where(Event.state != EventState.CANCELLED).order_by(Event.day, Event.id)
    events = db.session.scalars(query.options(joinedload(Event.unit), joinedload(Event.place))).all()
    halls = own_halls(events)
    return {
        (event.unit_id, (event.series_id, event.nominal)): (event, location_in(event, halls.get(event.id)))
        for event in events
    }


def _is_on_cards(event: Event) -> bool:
    return event.is_coming(now()) and event.day <= today() + timedelta(days=DAYS_ON_CARD)


def _announce(moves: Sequence[_Move], revised_ids: Sequence[int], by: Person | None) -> None:
    """Tell the moves to their participants and to the editor, and mark the other events as changed in feeds."""
    at = now()  # changes of one moment make one reminder
    announced = []
    for event, place_name, text, has_new_place in moves:
        event.changed_at = at
        sentence = f"{event_time_text(event)}，地点：{text}。"
        tell_change(event, Change.EDITED, sentence, by=by, at=at, has_new_place=has_new_place)
        title = "活动" if is_closed(event) else event.title
        announced.append(f"{event.unit.short_name}{month_day(event.day)}的{title}（{place_name}）")
    if revised_ids:
        revise_entries(db.session.connection(), Event.id.in_(revised_ids))
    if announced and has_request_context():
        flash_message(f"{len(announced)} 次活动的地点跟着变了：{first_five(announced)}。请支部把通知发到群里。")
