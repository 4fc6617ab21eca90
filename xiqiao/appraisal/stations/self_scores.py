"""Content of an application (申报): its self-scores (自评) and note, and when they can be changed."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal

from sqlalchemy import exists, func, select

from xiqiao.appraisal.models import Round, SelfMark, Station
from xiqiao.appraisal.rubrics.indicators import ADJUSTMENT_KINDS
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.sheets.queries import is_inapplicable, judged_indicators
from xiqiao.appraisal.stations.transitions import OPEN
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person, may
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.core.text.lists import grouped_rows

#: Points and note for an indicator. The points are None until they are filled in.
SelfScore = tuple[Decimal | None, str]


def self_score(station: Station, indicator: Indicator) -> SelfScore:
    mark = station.self_marks.get(indicator.id)
    return (mark.points, mark.note) if mark else (None, "")


def self_totals(stations: Sequence[Station]) -> dict[int, Decimal | None]:
    """Return the sum of the applicable self-scores by station id. A station without any is omitted."""
    totals = (
        select(SelfMark.station_id, func.sum(SelfMark.points))
        .where(
            SelfMark.station_id.in_([station.id for station in stations]),
            SelfMark.points.is_not(None),
            ~is_inapplicable(SelfMark.station_id, SelfMark.indicator_id),
        )
        .group_by(SelfMark.station_id)
    )
    return dict(db.session.execute(totals).all())


def missing_self_scores(round_: Round) -> Counter[int]:
    """Count the applicable indicators without a self-score, by station id."""
    is_filled = exists().where(
        SelfMark.station_id == Station.id, SelfMark.indicator_id == Indicator.id, SelfMark.points.is_not(None)
    )
    items = select(Station.id).join(Indicator, Indicator.rubric_id == round_.rubric_id)
    items = items.where(Station.round_id == round_.id, Indicator.kind.not_in(ADJUSTMENT_KINDS))
    return Counter(db.session.scalars(items.where(~is_filled, ~is_inapplicable())))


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
    """Return the headings of the rubric with the self-scores of the station."""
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


def save_self_marks(
    station: Station, scores: Mapping[Indicator, SelfScore], *, version: int | None, by: Person
) -> None:
    """Save the self-scores for these indicators. Raises VersionConflict, RuleBroken."""
    station.check_version(version)
    refuse_settled_application(station)
    changed_scores = {
        indicator: score for indicator, score in scores.items() if score != self_score(station, indicator)
    }
    for indicator, (points, note) in changed_scores.items():
        mark = station.self_marks.setdefault(indicator.id, SelfMark(indicator_id=indicator.id))
        mark.points = points
        mark.note = note
    if changed_scores:
        station.bump_version()
        headings = "、".join(dict.fromkeys(indicator.heading for indicator in changed_scores))
        audit_log("station.self_marked", by=by, about=station, heading=headings)


def write_note(station: Station, note: str, *, version: int | None, by: Person) -> None:
    """Save the note of the application. Raises VersionConflict, RuleBroken."""
    station.check_version(version)
    refuse_settled_application(station)
    if station.note == note:
        return
    station.note = note
    station.bump_version()
    audit_log("station.note_written", by=by, about=station)


def may_fill_in(station: Station) -> bool:
    """Return whether the signed-in person may change the application now."""
    return station.state in OPEN and station.round.switches.screens and bool(may("apply_for_unit", station.unit))


def may_withdraw_files(station: Station) -> bool:
    """Return whether the signed-in person may remove a wrong upload although the application is settled.

    Judges with accounts can open the files of a participating station in every stage.
    """
    return (station.is_qualified or station.round.switches.scores) and bool(may("screen_station", station))


def refuse_settled_application(station: Station) -> None:
    """Refuse changes unless the application is a draft or was returned, and the round still reviews applications."""
    if station.state not in OPEN:
        raise RuleBroken(f"{station.name}现在是“{station.state.label}”，申报材料不能再改。退回补正后可以改。")
    refuse(station.round.why_not("申报材料不能再改", unless=station.round.switches.screens))
