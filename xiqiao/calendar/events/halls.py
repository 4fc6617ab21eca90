"""Own halls of units, which stand for the place of a series that another unit planned for them.

A branch without a hall meets in that of its village, if the village has exactly one.
"""

import re
from collections.abc import Collection, Iterable, Mapping
from datetime import date

from sqlalchemy import ColumnElement, and_, select

from xiqiao.calendar.events.series import Series
from xiqiao.calendar.models import Event
from xiqiao.core.db import db
from xiqiao.core.storage.cache import cached
from xiqiao.organisation.models import VILLAGES, Unit, first_level_of
from xiqiao.resources.halls import Hall, HallsByUnit, halls_by_unit
from xiqiao.resources.models import Place

#: A series' place that means each unit's own hall: 各支部党群服务站.
OWN_HALL = re.compile("各.*(服务站|服务中心|活动室|阵地)")
#: Shown instead of a hall until the unit enters a place.
OPEN_PLACE = "地点待定"
_NO_HALL = Hall(0, OPEN_PLACE, date.min, date.max)


def own_halls(events: Iterable[Event]) -> dict[int, str]:
    """Return the name of the hall, or `OPEN_PLACE`, by event id, where the series leaves the place to each unit."""
    return {event_id: hall.name for event_id, hall in halls_of(events).items()}


def halls_of(events: Iterable[Event], halls: HallsByUnit | None = None) -> dict[int, Hall]:
    """Return the halls that `own_halls` names, chosen from the present ones unless `halls` are given."""
    candidates = [event for event in events if event.series_id and not event.place_id and _means_own_hall(event)]
    if not candidates:
        return {}
    series, present_halls = _series_and_halls()
    halls = present_halls if halls is None else halls
    village_ids = _village_ids()
    chosen: dict[int, Hall] = {}
    for event in candidates:
        planner_id, place_words = series.get(event.series_id, (None, None))
        if planner_id != event.unit_id and place_words == event.place_words:
            own = _open_on(halls.get(event.unit_id, ()), event.day)
            shared = _open_on(halls.get(village_ids.get(event.unit_id, 0), ()), event.day)
            chosen[event.id] = own[0] if own else shared[0] if len(shared) == 1 else _NO_HALL
    return chosen


def may_meet_in_halls_of(unit_ids: Collection[int]) -> ColumnElement[bool]:
    """SQL: `halls_of` may choose a hall of one of these units for the event."""
    inner_ids = [unit_id for unit_id, village_id in _village_ids().items() if village_id in unit_ids]
    return and_(Event.unit_id.in_([*unit_ids, *inner_ids]), Event.series_id.is_not(None), Event.place_id.is_(None))


def has_open_place(event: Event) -> bool:
    """Return whether the series leaves the place to a unit that has no hall and has not entered a place."""
    return own_halls([event]).get(event.id) == OPEN_PLACE


def local_place_text(event: Event) -> str:
    """Return the place for sentences, with the unit's hall for 各支部党群服务站."""
    return event.place_text_in(own_halls([event]).get(event.id))


def venue_address(event: Event) -> str:
    """Return the 地址 of the event's listed place, or of the hall that stands for it; "" if there is none."""
    hall = halls_of([event]).get(event.id)
    place = db.session.get(Place, hall.place_id) if hall else event.place
    return place.address if place else ""


def _open_on(halls: Iterable[Hall], day: date) -> list[Hall]:
    return [hall for hall in halls if hall.first_day <= day <= hall.last_day]


@cached(Unit)
def _village_ids() -> Mapping[int, int]:
    """Return the id of the village or community of each unit that lies in one."""
    units = db.session.execute(select(Unit.id, Unit.path, Unit.kind)).all()
    villages = {unit.path: unit.id for unit in units if unit.kind in VILLAGES}
    return {unit.id: village_id for unit in units if (village_id := villages.get(first_level_of(unit.path)))}


def _means_own_hall(event: Event) -> bool:
    return bool(OWN_HALL.fullmatch(event.place_words)) or not (event.place_words or event.online or event.route_id)


@cached(Series, Place)
def _series_and_halls() -> tuple[Mapping[int | None, tuple[int, str]], HallsByUnit]:
    """Return planner and place words of each series without a listed place, and the halls by unit, oldest first."""
    series = db.session.execute(select(Series.id, Series.unit_id, Series.place_words).where(Series.place_id.is_(None)))
    return {row.id: (row.unit_id, row.place_words) for row in series}, halls_by_unit()
