"""党群服务站, and the codes at their doors that lead to the public form for reports."""

from collections.abc import Sequence

from sqlalchemy.orm import joinedload

from xiqiao.accounts.roles import LOCAL, OFFICE
from xiqiao.core.authority import Person, holds_any
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.ids import code_for, id_in, is_proved
from xiqiao.organisation.queries import ids_inside
from xiqiao.resources.models import Place, PlaceKind
from xiqiao.resources.queries import places

#: Purpose of the codes at stations. They hang on walls, so they are signed without a nonce.
STATION = "matter_station"
NO_NONCE = ""
STATIONS = (PlaceKind.SERVICE_STATION, PlaceKind.SERVICE_CENTRE)


def station_code(place: Place) -> str:
    return code_for(STATION, place.id, NO_NONCE)


def find_station(code: str) -> Place | None:
    """Return the station of this code, if it is in use."""
    place = db.session.get(Place, id_in(code) or 0, options=[joinedload(Place.unit)])
    if place is None or not is_proved(code, STATION, key=place.id, nonce=NO_NONCE):
        return None
    return place if place.kind in STATIONS and place.is_in_use(today()) else None


def stations_of(person: Person) -> Sequence[Place]:
    """Return the stations of the person's units; for the office all."""
    stations = places().where(Place.kind.in_(STATIONS))
    if not holds_any(person, OFFICE):
        stations = stations.where(Place.unit_id.in_(ids_inside(person.reach(*LOCAL))))
    return db.session.scalars(stations).all()
