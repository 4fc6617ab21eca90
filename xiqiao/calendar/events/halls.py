"""Own halls of units, which stand for the place of a series that another unit planned for them."""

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
from xiqiao.resources.models import Place, PlaceKind

#: A series' place that means each unit's own hall: 各支部党群服务站.
OWN_HALL = re.compile("各.*(服务站|服务中心|活动室|阵地)")


class _Hall(NamedTuple):
    name: str
    first_day: date
    last_day: date


def own_halls(events: Iterable[Event]) -> dict[int, str]:
    """Return the name of the unit's hall by event id, for the events whose series leaves the place to each unit."""
    candidates = [event for event in events if event.series_id and not event.place_id and _means_own_hall(event)]
    if not candidates:
        return {}
    series, halls = _series_and_halls()
    names: dict[int, str] = {}
    for event in candidates:
        planner_id, place_words = series.get(event.series_id, (None, None))
        if planner_id != event.unit_id and place_words == event.place_words:
            for hall in halls.get(event.unit_id, ()):
                if hall.first_day <= event.day <= hall.last_day:
                    names.setdefault(event.id, hall.name)
    return names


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
