"""Halls: the 党群服务站 and 党群服务中心 in which units meet, and the detection of their changes."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import date
from typing import NamedTuple

from sqlalchemy import select

from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.text.lists import grouped_rows
from xiqiao.resources.models import Place, PlaceKind
from xiqiao.resources.signals import halls_changed

HALL_KINDS = (PlaceKind.SERVICE_CENTRE, PlaceKind.SERVICE_STATION)


class Hall(NamedTuple):
    place_id: int
    name: str
    first_day: date
    last_day: date


HallsByUnit = Mapping[int, Sequence[Hall]]


def halls_by_unit() -> HallsByUnit:
    """Return the halls by the id of their unit, the oldest first, closed ones too."""
    halls = select(Place.unit_id, Place.id, Place.name, Place.opened_on, Place.closed_on).order_by(Place.id)
    return grouped_rows(
        (unit_id, Hall(place_id, name, opened_on or date.min, closed_on or date.max))
        for unit_id, place_id, name, opened_on, closed_on in db.session.execute(halls.where(Place.kind.in_(HALL_KINDS)))
    )


@contextmanager
def watching_halls(by: Person | None) -> Iterator[None]:
    """Send `halls_changed` if the halls differ at the end. Of nested contexts, only the outermost sends it."""
    if db.session.info.get("is_watching_halls"):
        yield
        return
    before = halls_by_unit()
    db.session.info["is_watching_halls"] = True
    try:
        yield
    finally:
        db.session.info["is_watching_halls"] = False
    db.session.flush()
    if halls_by_unit() != before:
        halls_changed.send(before=before, by=by)
