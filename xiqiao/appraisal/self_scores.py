"""自评: read and sum the points that a station gives itself."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from sqlalchemy import exists, func, select

from xiqiao.appraisal.models import Inapplicable, SelfMark, Station
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.sheets.queries import judged_indicators
from xiqiao.core.db import db, grouped_rows

#: Points and note for an indicator. The points are None until they are filled in.
SelfScore = tuple[Decimal | None, str]


def self_score(station: Station, indicator: Indicator) -> SelfScore:
    mark = station.self_marks.get(indicator.id)
    return (mark.points, mark.note) if mark else (None, "")


def self_totals(stations: Sequence[Station]) -> Mapping[int, Any]:
    """Return the sum (`total`) and number (`filled`) of the self-scores by station id."""
    is_inapplicable = exists().where(
        Inapplicable.station_id == SelfMark.station_id, Inapplicable.indicator_id == SelfMark.indicator_id
    )
    totals = (
        select(SelfMark.station_id, func.count().label("filled"), func.sum(SelfMark.points).label("total"))
        .where(
            SelfMark.station_id.in_([station.id for station in stations]),
            SelfMark.points.is_not(None),
            ~is_inapplicable,
        )
        .group_by(SelfMark.station_id)
    )
    return {row.station_id: row for row in db.session.execute(totals)}


@dataclass(frozen=True)
class ApplicationHeading:
    """一级指标 with the progress of its self-scores."""

    number: int
    title: str
    indicators: list[Indicator]
    #: Number of applicable indicators with a self-score; `missing` counts those without.
    filled: int
    missing: int
    total: Decimal


def headings_of(station: Station) -> list[ApplicationHeading]:
    """Return the headings of the table with the self-scores of the station."""
    points = {mark.indicator_id: mark.points for mark in station.self_marks.values() if mark.points is not None}
    groups = grouped_rows((indicator.heading, indicator) for indicator in judged_indicators(station.round))
    headings = []
    for number, (title, indicators) in enumerate(groups.items(), 1):
        applicable_ids = [indicator.id for indicator in indicators if indicator.id not in station.inapplicable]
        filled_points = [points[indicator_id] for indicator_id in applicable_ids if indicator_id in points]
        heading = ApplicationHeading(
            number=number,
            title=title,
            indicators=indicators,
            filled=len(filled_points),
            missing=len(applicable_ids) - len(filled_points),
            total=sum(filled_points, Decimal(0)),
        )
        headings.append(heading)
    return headings


def applicable_indicators(station: Station) -> list[Indicator]:
    return [indicator for indicator in judged_indicators(station.round) if indicator.id not in station.inapplicable]
