"""Compute the results of a round and make them valid, and compare two computations.

Each computation covers the whole round and is stored as a new ResultSet. The comparison decides whether a signed
list stays signed, and is shown on the page of an earlier computation.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.results.announcements import announced_stars
from xiqiao.appraisal.results.case_reader import case_of
from xiqiao.appraisal.results.explanation import derivation_of
from xiqiao.appraisal.results.ledger import StationOutcome, ledger_of, outcomes_of
from xiqiao.appraisal.results.lines import lines_of
from xiqiao.appraisal.results.list_remarks import add_list_remarks
from xiqiao.appraisal.results.models import Result, ResultSet, SetState
from xiqiao.appraisal.results.progress import incomplete_sheets, progress_of
from xiqiao.appraisal.results.queries import results_of, sets_of, valid_set, why_outdated
from xiqiao.appraisal.rounds.stages import FINISHED, Stage
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.core.text.fingerprints import text_digest


def _refuse_unready(round_: Round) -> None:
    """Refuse a computation before scoring has closed, after the round has ended, or while marks are missing."""
    if not round_.switches.shows_results:
        raise RuleBroken("评分还没有结束，不能计算结果。")
    if round_.stage in FINISHED:
        raise RuleBroken(f"这一轮现在是“{round_.stage.label}”，结果不能再改。")
    if judge_names := [judge.name for judge, _ in progress_of(round_).owed]:
        raise RuleBroken(f"还有评分表没有提交：{'、'.join(judge_names)}。提交或者撤销退回以后再计算。")
    refuse("".join(incomplete_sheets(round_)))


def compute_results(round_: Round, reason: str, *, by: Person, at: datetime) -> ResultSet:
    """Store a new set of results, which `apply_results` makes valid.

    Raises RuleBroken while marks are missing, or if the stage allows no computation.
    """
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
    result_set = ResultSet(
        round_id=round_.id,
        number=len(sets_of(round_.id)) + 1,
        state=SetState.PROPOSED,
        reason=reason,
        ledger=ledger,
        digest=text_digest(ledger),
        made_at=at,
        made_by_name=by.name,
        results=[_result(position, outcome, round_) for position, outcome in enumerate(outcomes, 1)],
    )
    add_list_remarks(round_, result_set.results)
    db.session.add(result_set)
    db.session.flush()
    audit_log(
        "results.computed",
        by=by,
        about=round_.reference,
        number=result_set.number,
        reason=result_set.reason,
        digest=result_set.digest,
    )
    return result_set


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
    audit_log("results.applied", by=by, about=results.round.reference, number=results.number, digest=results.digest)


def recompute(round_: Round, reason: str, *, by: Person, at: datetime) -> None:
    """Compute the results and make them valid. A signed list stays signed if no star changes."""
    old_results = valid_set(round_)
    results = compute_results(round_, reason, by=by, at=at)
    apply_results(results, by=by, at=at)
    if old_results is None or round_.signed_number != old_results.number:
        return
    changes = changes_between(old_set_id=old_results.id, new_set_id=results.id)
    are_stars_unchanged = not any(change.needs_new_decision for change in changes)
    lines = lines_of(results)
    unrated_ids = {key for key, announced in announced_stars(round_.id).items() if announced.is_unrated}
    are_same_unrated = unrated_ids == {line.result.station_id for line in lines if line.is_unrated}
    if are_stars_unchanged and are_same_unrated and all(line.decision for line in lines):  # a veto voids a decision
        round_.signed_number = results.number


@contextmanager
def recomputing(round_: Round, reason: str, *, by: Person, at: datetime) -> Iterator[None]:
    """Recompute the results after the block, if they were up to date before it and the 公示 has not begun.

    Otherwise the office recomputes by hand.
    """
    results = valid_set(round_)
    is_current = results is not None and not why_outdated(results)
    yield
    if is_current and round_.stage is Stage.DELIBERATING:
        recompute(round_, reason, by=by, at=at)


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
        return self.is_star_changed or self.old.is_undecided != self.new.is_undecided

    @property
    def is_changed(self) -> bool:
        return self.is_star_changed or self.old.published != self.new.published


def changes_between(old_set_id: int | None, new_set_id: int) -> list[ResultChange]:
    """Return all stations of both computations: changed stars first, then changed scores, then the rest."""
    old = {result.station: result for result in results_of(old_set_id)}
    new = {result.station: result for result in results_of(new_set_id)}
    no_result = Result(computed_star=0, is_undecided=False)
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
