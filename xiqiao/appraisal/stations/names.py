"""Names of stations. Those of one name carry their village: 松岗村新村党群服务站."""

from collections.abc import Iterable

from sqlalchemy import select

from xiqiao.appraisal.models import Round, Station
from xiqiao.core.db import db
from xiqiao.core.display.formatting import shortened
from xiqiao.core.text.lists import grouped_rows
from xiqiao.organisation.models import first_level_of
from xiqiao.organisation.queries import village_names
from xiqiao.resources.models import Place
from xiqiao.resources.place_names import TRAILING_KIND
from xiqiao.resources.queries import places as places_in_use

_LONGEST_NAME = 60


def distinct_names(places: Iterable[Place]) -> dict[int, str]:
    """Return the names of places by id. Namesakes begin with their village, and within one village their unit too."""
    names: dict[int, str] = {}
    for namesakes in grouped_rows((TRAILING_KIND.sub("", place.name), place) for place in places).values():
        if len({place.unit_id for place in namesakes}) == 1:
            names |= {place.id: place.name for place in namesakes}
            continue
        villages = village_names()
        for path, neighbours in grouped_rows((first_level_of(place.unit.path), place) for place in namesakes).items():
            for place in neighbours:
                name = place.name
                if len(neighbours) > 1 or path not in villages:
                    name = _prefixed(place.unit.short_name, name)
                names[place.id] = shortened(_prefixed(villages.get(path, ""), name), _LONGEST_NAME)
    return names


def _prefixed(prefix: str, name: str) -> str:
    return prefix + name.removeprefix(prefix)


def settle_name(round_: Round, place: Place) -> str:
    """Return the name under which a place enters a round, and add the village to namesakes that entered without it."""
    begins_alike = Place.name.startswith(TRAILING_KIND.sub("", place.name), autoescape=True)
    others = db.session.scalars(places_in_use().where(Place.kind == place.kind, begins_alike)).unique()
    places = {other.id: other for other in (place, *others)}
    names = distinct_names(places.values())
    if len(places) > 1:
        entered = select(Station).where(Station.round_id == round_.id, Station.place_id.in_(places))
        for station in db.session.scalars(entered):
            if station.name == places[station.place_id].name:
                station.name = names[station.place_id]
    return names[place.id]
