"""List of the present stars of all places, from rounds and from imported lists."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from flask import url_for
from sqlalchemy import func, select, tuple_
from sqlalchemy.orm import joinedload

from xiqiao.appraisal.models import PastStar, Station
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rules_in_words import short_title
from xiqiao.appraisal.settings import VALID_YEARS
from xiqiao.appraisal.stars import StarRecord, StarSign, star_records
from xiqiao.core.authority import may
from xiqiao.core.db import db
from xiqiao.organisation.models import first_level_of
from xiqiao.organisation.queries import village_names
from xiqiao.resources.models import Place
from xiqiao.rulebook.queries import in_force


@dataclass(frozen=True)
class PresentStar:
    """Present star of a place. `source`: round or list that it comes from."""

    unit_path: str
    name: str
    star: int
    url: str
    source: str
    village: str
    valid_until: date | None = None
    signs: Sequence[StarSign] = ()


def present_stars(day: date) -> list[PresentStar]:
    """Return a line for each place with a valid star: the latest one that this person may read.

    If the latest star was removed, an older one is not shown.
    """
    villages = village_names()
    lines: list[PresentStar] = []
    finished_places: set[int] = set()
    for record in star_records():
        place_id = record.station.place_id
        if place_id not in finished_places and (_may_read(record.station) or not record.star):
            finished_places.add(place_id)
            if record.is_held(day):
                lines.append(_line_of(record, villages, day))
    for past_star in _last_past_stars():
        if past_star.place_id not in finished_places and _is_past_star_held(past_star, day):
            lines.append(_line_of_past(past_star, villages))
    return sorted(lines, key=lambda line: (line.unit_path, line.name))


def _last_past_stars() -> Sequence[PastStar]:
    """Return the last imported year of each place."""
    last = select(PastStar.place_id, func.max(PastStar.year)).group_by(PastStar.place_id)
    query = select(PastStar).where(tuple_(PastStar.place_id, PastStar.year).in_(last))
    return db.session.scalars(query.options(joinedload(PastStar.place).joinedload(Place.unit))).all()


def _is_past_star_held(star: PastStar, day: date) -> bool:
    """Return whether the star may still be valid, as if it was decided on the last day of its year."""
    is_valid = day.year <= star.year + in_force(VALID_YEARS, day)
    return bool(star.star) and is_valid and star.place.is_in_use(day)


def _may_read(station: Station) -> bool:
    """Return whether this person may read the star. Without a notice only the office and the unit may."""
    return station.round.stage is Stage.DECIDED or bool(may("read_star_history", station))


def _line_of(record: StarRecord, villages: Mapping[str, str], day: date) -> PresentStar:
    """Build the line of a place in the list of present stars."""
    station = record.station
    may_read_history = may("read_star_history", station)
    own_page = url_for("station_star.show", station_id=station.id)
    notice = url_for("publication.show", round_id=station.round_id)
    is_public = station.round.stage is Stage.DECIDED
    return PresentStar(
        unit_path=station.unit_path,
        village=villages.get(first_level_of(station.unit_path), "其他"),
        name=station.name,
        star=record.star,
        url=own_page if may_read_history else notice,
        source=short_title(station.round.title) + ("" if is_public else "，内部评定，没有公示"),
        valid_until=record.valid_until,
        signs=list(record.signs(day)) if may_read_history else (),
    )


def _line_of_past(star: PastStar, villages: Mapping[str, str]) -> PresentStar:
    return PresentStar(
        unit_path=star.place.unit.path,
        village=villages.get(first_level_of(star.place.unit.path), "其他"),
        name=star.place.name,
        star=star.star,
        url=url_for("place.show", place_id=star.place_id),
        source=f"{star.year}年评定，往年名单导入",
    )
