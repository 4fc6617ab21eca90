"""Compute the results of a round, and compare two computations.

Each computation covers the whole round and is stored as a new ResultSet.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from itertools import product
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import selectinload

from xiqiao.appraisal.models import Judge, Round, Station
from xiqiao.appraisal.results.ledger import (
    Case,
    CaseStation,
    Extra,
    Shared,
    StationOutcome,
    digest_of,
    ledger_of,
    outcomes_of,
    two_places,
)
from xiqiao.appraisal.results.models import Result, ResultSet, SetState
from xiqiao.appraisal.results.queries import adjustments_of, ballots_of, results_of, sets_of, valid_set, why_outdated
from xiqiao.appraisal.results.review import lines_of
from xiqiao.appraisal.results.scoring import rounded_text
from xiqiao.appraisal.rounds.queries import exclusion_reasons, participating_stations, teams_of
from xiqiao.appraisal.rounds.rules import DROPPED_WORDS, RoundRules
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.indicators import points_text
from xiqiao.appraisal.rubrics.models import item_of
from xiqiao.appraisal.sheets.models import HANDED_IN, Mark, ScoreSheet, SharedMark
from xiqiao.appraisal.sheets.progress import incomplete_sheets, progress_of
from xiqiao.appraisal.sheets.queries import judged_indicators
from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse

#: Points by letter of the judge and number of the indicator.
Marks = Mapping[str, Mapping[str, Decimal]]


def case_of(round_: Round) -> Case:
    """Return the present input of a computation: sheets, shared marks, adjustments and ballots."""
    indicators = judged_indicators(round_)
    numbers_by_id = {indicator.id: indicator.number for indicator in indicators}
    stations = db.session.scalars(participating_stations(round_).options(selectinload(Station.inapplicable))).all()
    sheets = _marks_on_sheets(round_, numbers_by_id)
    shared_marks = _shared_marks(round_, numbers_by_id)
    reasons_without_sheet = _reasons_without_sheet(round_, stations, sheets)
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
        reasons = reasons_without_sheet[station.id]
        case_station = CaseStation(
            key=str(station.id),
            name=station.name,
            unit=station.unit_name,
            # A sheet does not count if its judge was recused after handing it in.
            sheets={letter: marks for letter, marks in sheets[station.id].items() if letter not in reasons},
            shared=shared_marks.get(station.id, {}),
            inapplicable=frozenset(numbers_by_id[indicator_id] for indicator_id in station.inapplicable),
            aside=reasons,
            extras=tuple(extras[station.id]),
        )
        case_stations.append(case_station)
    return Case(
        rules=round_.rules,
        items=[item_of(indicator) for indicator in indicators],
        stations=case_stations,
        ballots=[{str(station_id): votes for station_id, votes in ballot.items()} for ballot in ballots_of(round_)],
    )


def _marks_on_sheets(round_: Round, numbers_by_id: Mapping[int, str]) -> Mapping[int, Marks]:
    """Return the marks of all handed-in sheets by station id."""
    sheets: dict[int, dict[str, dict[str, Decimal]]] = defaultdict(lambda: defaultdict(dict))
    query = select(ScoreSheet.station_id, Judge.letter, Mark.indicator_id, Mark.points).select_from(Mark)
    query = query.join(ScoreSheet).join(Judge).where(Judge.round_id == round_.id, HANDED_IN, Mark.is_current)
    for station_id, letter, indicator_id, points in db.session.execute(query):
        sheets[station_id][letter or ""][numbers_by_id[indicator_id]] = points
    return sheets


def _shared_marks(round_: Round, numbers_by_id: Mapping[int, str]) -> Mapping[int, Mapping[str, Shared]]:
    marks: dict[int, dict[str, Shared]] = defaultdict(dict)
    query = select(SharedMark).join(Station).where(Station.round_id == round_.id, SharedMark.is_current)
    for mark in db.session.scalars(query):
        if mark.points is not None:  # without data (无数据), the judges mark the indicator
            marks[mark.station_id][numbers_by_id[mark.indicator_id]] = Shared(mark.points, mark.origin.value, mark.note)
    return marks


def _reasons_without_sheet(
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
        if reason := recusals_and_absences[station.id].get(judge.id):
            reasons[station.id][judge.letter] = reason
        elif judge.is_active and not is_in_team:
            reasons[station.id][judge.letter] = "elsewhere"
        elif is_in_team and not judge.is_active and judge.letter not in sheets[station.id]:
            reasons[station.id][judge.letter] = "left"
    return reasons


def _refuse_unready(round_: Round) -> None:
    """Refuse a computation outside the review stage, or while marks are missing."""
    if not round_.switches.shows_results:
        raise RuleBroken("评分还没有结束，不能计算结果。")
    if round_.stage in (Stage.DECIDED, Stage.STOPPED):
        raise RuleBroken(f"这一轮现在是“{round_.stage.label}”，结果不能再改。")
    if judge_names := [judge.name for judge, _ in progress_of(round_).owed]:
        raise RuleBroken(f"还有评分表没有提交：{'、'.join(judge_names)}。提交或者撤销退回以后再计算。")
    refuse("".join(incomplete_sheets(round_)))


def compute_results(round_: Round, reason: str, *, by: Person, at: datetime) -> ResultSet:
    """Store a new set of results, which `apply_results` makes valid. Raises RuleBroken while marks are missing."""
    _refuse_unready(round_)
    case = case_of(round_)
    outcomes = outcomes_of(case)
    head = {
        "round": round_.title,
        "year": round_.year,
        "category": round_.category.value,
        "rubric": round_.rubric.digest if round_.rubric else None,
    }
    ledger = ledger_of(case, outcomes, head)
    results = ResultSet(
        round_id=round_.id,
        number=len(sets_of(round_.id)) + 1,
        state=SetState.PROPOSED,
        reason=reason,
        ledger=ledger,
        digest=digest_of(ledger),
        made_at=at,
        made_by_name=by.name,
        results=[_result(position, outcome, round_) for position, outcome in enumerate(outcomes, 1)],
    )
    db.session.add(results)
    db.session.flush()
    record(
        "results.computed",
        by=by,
        about=round_.reference,
        number=results.number,
        reason=results.reason,
        digest=results.digest,
    )
    return results


def recompute(round_: Round, reason: str, *, by: Person, at: datetime) -> None:
    """Compute the results and make them valid. A signed list stays signed if no star changes."""
    old_results = valid_set(round_)
    results = compute_results(round_, reason, by=by, at=at)
    apply_results(results, by=by, at=at)
    if old_results is None or round_.signed_number != old_results.number:
        return
    changes = changes_between(old_set_id=old_results.id, new_set_id=results.id)
    if not any(change.needs_new_decision for change in changes) and all(line.decision for line in lines_of(results)):
        round_.signed_number = results.number


def _result(position: int, outcome: StationOutcome, round_: Round) -> Result:
    score = outcome.score
    place = outcome.place
    return Result(
        station_id=int(score.station),
        position=position,
        published=score.published,
        judges=len(score.totals),
        place=place.place if place else None,
        is_joint=place.is_joint if place else False,
        computed_star=outcome.starred.level,
        is_undecided=outcome.starred.is_undecided,
        derivation=derivation_of(outcome, round_.rules),
    )


def derivation_of(outcome: StationOutcome, rules: RoundRules) -> dict[str, Any]:
    """Return the steps of the computation as plain data for `Result.derivation`."""
    station = outcome.station
    score = outcome.score
    place = outcome.place
    starred = outcome.starred
    return {
        "vetoes": [[extra.reason, extra.minute] for extra in station.vetoes],
        "inapplicable": sorted(station.inapplicable),
        "totals": {judge: rounded_text(total) for judge, total in sorted(score.totals.items())},
        "exact": {judge: str(total) for judge, total in sorted(score.totals.items())},
        "aside": dict(sorted(station.aside.items())),
        "dropped": list(score.dropped),
        "how": averaging_text(len(score.totals), rules),
        "mean": None if score.mean is None else rounded_text(score.mean),
        "extras": [
            [extra.kind, points_text(extra.points), extra.reason, extra.minute]
            for extra in station.extras
            if extra.kind != "veto"
        ],
        "bonus": rounded_text(score.bonus),
        "malus": rounded_text(score.malus),
        "shared": {
            number: [points_text(mark.points), mark.origin, mark.note]
            for number, mark in sorted(station.shared.items())
        },
        "published": two_places(score.published),
        "place": None if place is None else place.place,
        "decided_by": place.decided_by.label if place and place.decided_by else "",
        "compared": [[step, two_places(figure)] for step, figure in place.compared] if place else [],
        "star": starred.level,
        "highest_star": starred.highest,
        "gap": two_places(starred.gap),
        "is_undecided": starred.is_undecided,
        "missed": {str(level): reason.value for level, reason in starred.missed.items()},
    }


def averaging_text(judge_count: int, rules: RoundRules) -> str:
    """Describe how the judges' totals were averaged."""
    if judge_count < rules.smallest_panel:
        return f"评委不足：有 {judge_count} 名评委的评分，至少要 {rules.smallest_panel} 名"
    if dropped_per_end := rules.dropped(judge_count):
        return f"{judge_count} 名评委，{DROPPED_WORDS}，其余 {judge_count - 2 * dropped_per_end} 名平均"
    return f"{judge_count} 名评委平均"


def apply_results(results: ResultSet, *, by: Person, at: datetime) -> None:
    """Make this set the round's only valid set of results."""
    for result_set in sets_of(results.round_id):
        if result_set.state is SetState.VALID:
            result_set.state = SetState.REPLACED
        elif result_set.state is SetState.PROPOSED:  # also sets that older releases left unconfirmed
            result_set.state = SetState.DROPPED
    db.session.flush()
    results.state = SetState.VALID
    results.settled_at = at
    results.settled_by_name = by.name
    record("results.applied", by=by, about=results.round.reference, number=results.number, digest=results.digest)


@dataclass(frozen=True)
class ResultChange:
    """Results of a station in two computations. A blank Result fills in if it was in only one of them."""

    station_id: int
    name: str
    old: Result
    new: Result

    @property
    def is_star_changed(self) -> bool:
        return self.old.computed_star != self.new.computed_star

    @property
    def needs_new_decision(self) -> bool:
        return self.is_star_changed or bool(self.old.is_undecided) != bool(self.new.is_undecided)

    @property
    def is_changed(self) -> bool:
        return self.is_star_changed or self.old.published != self.new.published


def changes_between(old_set_id: int | None, new_set_id: int) -> list[ResultChange]:
    """Return all stations of both computations: changed stars first, then other changes, then the rest."""
    old = {result.station: result for result in results_of(old_set_id)}
    new = {result.station: result for result in results_of(new_set_id)}
    no_result = Result(computed_star=0)
    changes = [
        ResultChange(
            station_id=station.id,
            name=station.name,
            old=old.get(station, no_result),
            new=new.get(station, no_result),
        )
        for station in new | old
    ]
    return sorted(changes, key=lambda change: (not change.is_star_changed, not change.is_changed, change.name))


@contextmanager
def recomputing(round_: Round, reason: str, *, by: Person, at: datetime) -> Iterator[None]:
    """Recompute the results after the block, unless the stars are public or the results were already outdated."""
    results = valid_set(round_)
    is_current = results is not None and not why_outdated(results)
    yield
    if is_current and round_.stage is Stage.DELIBERATING:
        recompute(round_, reason, by=by, at=at)
