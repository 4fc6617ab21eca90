"""Venues of events: the place that a typed or imported name means."""

import re
from collections.abc import Iterable, Sequence

from sqlalchemy import func, literal

from xiqiao.core.db import db
from xiqiao.core.text.lists import grouped_rows
from xiqiao.organisation.models import FIRST_LEVEL, Unit, UnitKind
from xiqiao.organisation.queries import village_of
from xiqiao.resources.models import Place, PlaceKind
from xiqiao.resources.queries import venues

#: Kinds of places that the whole town visits.
_SIGHTS = (PlaceKind.RED_SITE, PlaceKind.THEME_PARK, PlaceKind.PARTY_SCHOOL)
#: Words that may follow the name of a place. The alternatives: any remark after a space, comma or bracket; a numbered
#: floor or room (二楼); a kind of room (会议室); a hall.
ROOM = re.compile(r"[\s，,、（(].*|第?[\d一二三四五六七八九十]+[楼层号室].*|(会议|活动|阅览)室.*|报告厅|大厅|讲堂")


def place_meant(namesakes: Sequence[Place], unit: Unit | None) -> Place | None:
    """Return the place that the unit means by a typed or imported name; None if the name stays as words.

    This is the unit's own, or that of the nearest unit above it. Any other place must be the only one of its name,
    and be known to the unit. Without a unit, the oldest place counts.
    """
    if unit is None:
        return min(namesakes, key=lambda place: place.id, default=None)
    if own_places := [place for place in namesakes if place.unit.contains(unit)]:
        return min(own_places, key=lambda place: (-place.unit.depth, place.id))
    return namesakes[0] if len(namesakes) == 1 and _is_known_to(namesakes[0], unit) else None


def _is_known_to(place: Place, unit: Unit) -> bool:
    """Return false for another village's room whose name does not say whose it is, such as 党员活动室."""
    if place.kind in _SIGHTS or place.unit.kind is UnitKind.PARTY_OFFICE or _is_named_after(place, place.unit):
        return True
    village = village_of(place.unit)
    return village.kind not in FIRST_LEVEL or village.contains(unit) or _is_named_after(place, village)


def _is_named_after(place: Place, unit: Unit) -> bool:
    """Return whether the name has the unit's first two characters, as 樵西文化楼 has those of 樵西村."""
    return unit.short_name[:2] in place.name


def place_called(text: str, unit: Unit | None = None, chosen: Place | None = None) -> tuple[Place | None, str]:
    """Return `place_among` all venues."""
    is_prefix = func.substr(literal(text), 1, func.length(Place.name)) == Place.name
    return place_among(db.session.scalars(venues().where(is_prefix)) if text else (), text, unit, chosen)


def place_among(known: Iterable[Place], text: str, unit: Unit | None, chosen: Place | None) -> tuple[Place | None, str]:
    """Split a text into the known place that the unit means by it and the room that follows.

    The longest name wins, and a place that is `chosen` already wins over its namesakes. Return (None, text) if the
    text begins with no such place, or goes on with words that are no room.
    """
    by_name = grouped_rows((place.name, place) for place in known if text.startswith(place.name))
    for name in sorted(by_name, key=len, reverse=True):
        if place := chosen if chosen in by_name[name] else place_meant(by_name[name], unit):
            room = text.removeprefix(name)
            return (place, room.lstrip("，,、 ")) if not room or ROOM.fullmatch(room) else (None, text)
    return None, text
