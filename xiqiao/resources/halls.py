"""Halls: the 党群服务站 and 党群服务中心 in which units meet, and the detection of their changes."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from sqlalchemy import select

from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.resources.models import Place, PlaceKind
from xiqiao.resources.signals import halls_changed

HALL_KINDS = (PlaceKind.SERVICE_CENTRE, PlaceKind.SERVICE_STATION)


def _halls() -> Sequence[Any]:
    """Return all that decides in which hall a unit meets on a day."""
    columns = Place.id, Place.name, Place.unit_id, Place.opened_on, Place.closed_on
    return db.session.execute(select(*columns).where(Place.kind.in_(HALL_KINDS)).order_by(Place.id)).all()


@contextmanager
def watching_halls(by: Person | None) -> Iterator[None]:
    """Send `halls_changed` if the halls differ at the end. Of nested contexts, only the outermost sends it."""
    if db.session.info.get("is_watching_halls"):
        yield
        return
    before = _halls()
    db.session.info["is_watching_halls"] = True
    try:
        yield
    finally:
        db.session.info["is_watching_halls"] = False
    db.session.flush()
    if _halls() != before:
        halls_changed.send(old_names={hall.id: hall.name for hall in before}, by=by)
