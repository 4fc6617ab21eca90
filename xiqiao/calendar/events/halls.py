"""Own halls of units, which stand for the place of a series that another unit planned for them.

A branch without a hall meets in that of its village, if the village has exactly one.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import select

from xiqiao.calendar.events.series import Series
from xiqiao.calendar.models import Event
from xiqiao.core.db import db
from xiqiao.core.storage.cache import cached
from xiqiao.core.text.lists import grouped_rows
from xiqiao.organisation.models import VILLAGES, Unit, first_level_of
from xiqiao.resources.models import Place, PlaceKind

#: A series' place that means each unit's own hall: 各支部党群服务站.
OWN_HALL = re.compile("各.*(服务站|服务中心|活动室|阵地)")
#: Shown instead of a hall until the unit enters a place.
OPEN_PLACE = "地点待定"


class _Hall(NamedTuple):
    name: str
    first_day: date
    last_day: date


def own_halls(events: Iterable[Event]) -> dict[int, str]:
    """Return the name of the hall, or `OPEN_PLACE`, by event id, where the series leaves the place to each unit."""
    candidates = [event for event in events if event.series_id and not event.place_id and _means_own_hall(event)]
    if not candidates:
        return {}
    series, halls = _series_and_halls()
    village_ids = _village_ids()
    names: dict[int, str] = {}
    for event in candidates:
        planner_id, place_words = series.get(event.series_id, (None, None))
        if planner_id != event.unit_id and place_words == event.place_words:
            own = _names_on(halls.get(event.unit_id, ()), event.day)
            shared = _names_on(halls.get(village_ids.get(event.unit_id, 0), ()), event.day)
            names[event.id] = own[0] if own else shared[0] if len(shared) == 1 else OPEN_PLACE
    return names


def has_open_place(event: Event) -> bool:
    """Return whether the series leaves the place to a unit that has no hall and has not entered a place."""
    return own_halls([event]).get(event.id) == OPEN_PLACE


def local_place_text(event: Event) -> str:
    """Return the place for sentences, with the unit's hall for 各支部党群服务站."""
    return own_halls([event]).get(event.id, event.place_text)


def _names_on(halls: Iterable[_Hall], day: date) -> list[str]:
    return [hall.name for hall in halls if hall.first_day <= day <= hall.last_day]


@cached(Unit)
def _village_ids() -> Mapping[int, int]:
    """Return the id of the village or community of each unit that lies in one."""
    units = db.session.execute(select(Unit.id, Unit.path, Unit.kind)).all()
    villages = {unit.path: unit.id for unit in units if unit.kind in VILLAGES}
    return {unit.id: village_id for unit in units if (village_id := villages.get(first_level_of(unit.path)))}


def _means_own_hall(event: Event) -> bool:
    return bool(OWN_HALL.fullmatch(event.place_words)) or not (event.place_words or event.online or event.route_id)


@cached(Series, Place)
def _series_and_halls() -> tuple[Mapping[int | None, tuple[int, str]], Mapping[int, Sequence[_Hall]]]:
    """Return planner and place words of each series without a listed place, and the halls by unit, oldest first."""
    series = db.session.execute(select(Series.id, Series.unit_id, Series.place_words).where(Series.place_id.is_(None)))
    is_hall = Place.kind.in_((PlaceKind.SERVICE_CENTRE, PlaceKind.SERVICE_STATION))
    halls = select(Place.unit_id, Place.name, Place.opened_on, Place.closed_on).where(is_hall).order_by(Place.id)
    return (
        {row.id: (row.unit_id, row.place_words) for row in series},
        grouped_rows(
            (row.unit_id, _Hall(row.name, row.opened_on or date.min, row.closed_on or date.max))
            for row in db.session.execute(halls)
        ),
    )
