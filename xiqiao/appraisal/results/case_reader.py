"""Read the input of a computation from the database."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from decimal import Decimal
from itertools import product

from sqlalchemy import select
from sqlalchemy.orm import selectinload

from xiqiao.appraisal.models import Judge, Round, Station
from xiqiao.appraisal.queries import exclusion_reasons, participating_stations, teams_of
from xiqiao.appraisal.results.ledger import Case, CaseStation, Extra, Shared
from xiqiao.appraisal.results.queries import adjustments_of, ballots_of
from xiqiao.appraisal.rubrics.models import item_of
from xiqiao.appraisal.sheets.models import HANDED_IN, Mark, ScoreSheet, SharedMark
from xiqiao.appraisal.sheets.queries import judged_indicators
from xiqiao.core.db import db

#: Points by letter of the judge and number of the indicator.
Marks = Mapping[str, Mapping[str, Decimal]]


def case_of(round_: Round) -> Case:
    """Return the present input of a computation: sheets, shared marks, adjustments and ballots."""
    indicators = judged_indicators(round_)
    numbers_by_id = {indicator.id: indicator.number for indicator in indicators}
    # The digests of stored ledgers depend on this order, which compares the paths as text.
    in_ledger_order = participating_stations(round_).order_by(None).order_by(Station.unit_path, Station.id)
    stations = db.session.scalars(in_ledger_order.options(selectinload(Station.inapplicable))).all()
    sheets = _marks_on_sheets(round_, numbers_by_id)
    shared_marks = _shared_marks(round_, numbers_by_id)
    reasons_aside = _reasons_aside(round_, stations, sheets)
    extras: dict[int, list[Extra]] = defaultdict(list)
    for adjustment in adjustments_of(round_.id):
        if adjustment.withdrawn_at is None:
            extra = Extra(
                kind=adjustment.kind.value,
                points=adjustment.points,
                reason=adjustment.reason,
                minute=adjustment.minute,
            )
            extras[adjustment.station_id].append(extra)
    case_stations = []
    for station in stations:
        reasons = reasons_aside[station.id]
        shared = shared_marks.get(station.id, {})
        case_station = CaseStation(
            key=str(station.id),
            name=station.name,
            unit=station.unit_name,
            # A sheet does not count if its judge was recused after handing it in.
            sheets={
                letter: _without_shared(marks, shared)
                for letter, marks in sheets[station.id].items()
                if letter not in reasons
            },
            shared=shared,
            inapplicable=frozenset(numbers_by_id[indicator_id] for indicator_id in station.inapplicable),
            aside=reasons,
            extras=tuple(extras[station.id]),
        )
        case_stations.append(case_station)
    return Case(
        rules=round_.rules,
        items=[item_of(indicator, has_rounded_weights=round_.has_rounded_weights) for indicator in indicators],
        stations=case_stations,
        ballots=[{str(station_id): votes for station_id, votes in ballot.items()} for ballot in ballots_of(round_)],
    )


def _without_shared(marks: Mapping[str, Decimal], shared: Mapping[str, Shared]) -> dict[str, Decimal]:
    """Drop the marks that a judge gave while the station had no 系统数据, once it has them."""
    return {number: points for number, points in marks.items() if number not in shared}


def _marks_on_sheets(round_: Round, numbers_by_id: Mapping[int, str]) -> Mapping[int, Marks]:
    """Return the marks of all handed-in sheets by station id. It is a defaultdict: other stations have no marks."""
    sheets: dict[int, dict[str, dict[str, Decimal]]] = defaultdict(lambda: defaultdict(dict))
    query = select(ScoreSheet.station_id, Judge.letter, Mark.indicator_id, Mark.points).select_from(Mark)
    query = query.join(ScoreSheet).join(Judge).where(Judge.round_id == round_.id, HANDED_IN, Mark.is_current)
    for station_id, letter, indicator_id, points in db.session.execute(query):
        # The column is optional, but a judge has a letter before any sheet is handed in.
        sheets[station_id][letter or ""][numbers_by_id[indicator_id]] = points
    return sheets


def _shared_marks(round_: Round, numbers_by_id: Mapping[int, str]) -> Mapping[int, Mapping[str, Shared]]:
    """Return the marks that are the same for all judges, by station id and indicator number."""
    marks: dict[int, dict[str, Shared]] = defaultdict(dict)
    query = select(SharedMark).join(Station).where(Station.round_id == round_.id, SharedMark.is_current)
    for mark in db.session.scalars(query):
        if mark.points is not None:  # without data (无数据), the judges mark the indicator
            marks[mark.station_id][numbers_by_id[mark.indicator_id]] = Shared(mark.points, mark.origin.value, mark.note)
    return marks


def _reasons_aside(
    round_: Round, stations: Sequence[Station], sheets: Mapping[int, Marks]
) -> Mapping[int, Mapping[str, str]]:
    """Return why judges do not count at a station (keys of `ASIDE`), by station id and judge's letter."""
    recusals_and_absences = exclusion_reasons(round_)
    teams = teams_of(round_)
    reasons: dict[int, dict[str, str]] = {station.id: {} for station in stations}
    for station, judge in product(stations, round_.judges):
        if judge.letter is None:  # the judge left before scoring began
            continue
        is_in_team = teams is None or judge.id in teams[station.id]
        has_sheet = judge.letter in sheets[station.id]
        if reason := recusals_and_absences[station.id].get(judge.id):
            reasons[station.id][judge.letter] = reason
        elif judge.is_active and not is_in_team:
            reasons[station.id][judge.letter] = "elsewhere"
        elif not judge.is_active and is_in_team and not has_sheet:  # a sheet handed in before leaving still counts
            reasons[station.id][judge.letter] = "left"
    return reasons
