"""The place of an event as its participants read it, and what is said of a former one.

A typed place may be somebody's home. Once it is replaced, no announcement repeats it.
A listed place may still be named.
"""

import re
from typing import NamedTuple

from sqlalchemy import inspect, select
from sqlalchemy.event import listens_for
from sqlalchemy.orm import Session

from xiqiao.calendar.events.halls import own_halls, place_names
from xiqiao.calendar.models import Event, EventChange
from xiqiao.core.db import db

#: Stands for a replaced typed place in the earlier announcements of its event.
FORMER_PLACE = "（旧地点不再显示）"


class Location(NamedTuple):
    """Listed place or hall of an event, if any, and the typed words."""

    venue_id: int | None
    venue_name: str
    words: str

    @property
    def text(self) -> str:
        return "，".join(filter(None, (self.venue_name, self.words)))

    def differs_from(self, other: Location) -> bool:
        """Return whether people would go elsewhere. Two listed places may have the same name."""
        are_both_listed = bool(self.venue_id and other.venue_id)
        return self.text != other.text or (are_both_listed and self.venue_id != other.venue_id)


def location_in(event: Event, hall: str | None) -> Location:
    """Return the location of an event, given its entry in `own_halls`."""
    if hall:
        return Location(event.hall_id, hall, "")
    place = event.place
    return Location(place.id if place else None, place.name if place else "", event.place_words)


def location_of(event: Event) -> Location:
    return location_in(event, own_halls([event]).get(event.id))


def relocation_text(old: Location, new: Location) -> str:
    """Return the announcement of a new place, which names the former one only if that is a listed place."""
    if not new.text:
        return "地点另行通知"
    if old.venue_name and old.venue_name != new.venue_name:
        return f"地点：{old.venue_name} → {new.text}"
    return f"地点已改为{new.text}" if old.text else f"地点：{new.text}"


@listens_for(db.session, "before_flush")
def _forget_replaced_words(session: Session, *_: object) -> None:
    """Take a typed place out of the stored announcements of its event, whichever act replaces it."""
    events = (row for row in session.dirty if isinstance(row, Event) and row.published_at)
    old_words = {event.id: words for event in events for words in inspect(event).attrs.place_words.history.deleted}
    old_words = {event_id: words for event_id, words in old_words.items() if words}
    if not old_words:
        return
    for change in session.scalars(select(EventChange).where(EventChange.event_id.in_(old_words))):
        words = old_words[change.event_id]
        if words in change.sentence and words not in place_names().values():
            # Only where a sentence has its place, since short words may also be part of a unit's name.
            as_place = f"(?:(?<=[，：])|(?<=→ )|(?<=改[为回])){re.escape(words)}(?=[，；。]| →)"
            change.sentence = re.sub(as_place, FORMER_PLACE, change.sentence)
