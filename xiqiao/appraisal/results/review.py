"""评审会: decide stars, list the results with their decisions, and vote on ties.

A star that differs from the computed one needs a reason. Votes take effect in the next computation.
"""

from collections.abc import Iterator, Mapping, Sequence, Set
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import NamedTuple

from sqlalchemy import select

from xiqiao.appraisal.models import Round, Station
from xiqiao.appraisal.results.models import AdjustmentKind, Decision, Result, ResultSet, TieBallot, TieVote
from xiqiao.appraisal.results.queries import ballots_of, refuse_outdated, results_of, valid_set
from xiqiao.appraisal.rounds.rules import STARS
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.indicators import points_text
from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.db import db, grouped_rows
from xiqiao.core.exceptions import RuleBroken
from xiqiao.organisation.models import first_level_of
from xiqiao.organisation.queries import village_names

#: Placeholder for the minute if the stars were signed on paper, without a meeting.
SIGNED_LIST = "签字的星级名单"


def refuse_unreviewable(round_: Round) -> None:
    """Raise RuleBroken unless the round is between the close of scoring and its decision."""
    if round_.stage not in (Stage.DELIBERATING, Stage.NOTICE):
        raise RuleBroken(f"这一轮在“{round_.stage.label}”阶段，不能办理评审事项。")


def decisions_of(round_id: int) -> dict[int, Decision]:
    """Return the last decision for each station id."""
    query = select(Decision).join(Station).where(Station.round_id == round_id).order_by(Decision.number)
    return {decision.station_id: decision for decision in db.session.scalars(query)}


def is_valid_for(decision: Decision | None, result: Result) -> bool:
    """Return whether the decision still applies to this result.

    It does not if the computed star changed, if it awards a star despite a veto, or if it gives no reason for a tie.
    """
    if decision is None or decision.computed_star != result.computed_star:
        return False
    if decision.decided_star and result.is_vetoed:
        return False
    return bool(decision.reason) or not result.is_undecided


def latest_minute(round_: Round) -> str:
    """Return the minute of the last decision in this stage, as a default for forms; "" if there is none."""
    query = select(Decision.minute).join(Station).where(Station.round_id == round_.id)
    query = query.where(Decision.at >= round_.stage_since).order_by(Decision.at.desc())
    return db.session.scalars(query.limit(1)).first() or ""


def decisions_about(station_id: int) -> Sequence[Decision]:
    """Return all decisions for one station, the newest first."""
    query = select(Decision).where(Decision.station_id == station_id)
    return db.session.scalars(query.order_by(Decision.number.desc())).all()


def possible_stars(round_: Round) -> list[int]:
    """Return the stars of the round's rules and 0 for none, the highest first."""
    return [*(star.level for star in round_.rules.stars), 0]


def decide_star(station: Station, star: int, *, reason: str = "", minute: str, by: Person, at: datetime) -> Decision:
    """Decide the star of a station. Raises RuleBroken, also if the results are outdated.

    A star that is changed on a signed list counts at once, and the list has to be signed again.
    """
    round_ = station.round
    refuse_outdated(valid_set(round_))
    result = results_by_station(round_).get(station.id)
    if result is None:
        raise RuleBroken(f"{station.name}还没有有效的计算结果。")
    if star and result.is_vetoed:
        raise RuleBroken(f"{station.name}有一票否决，本年不评星级。否决不成立的，先撤回否决，再重新计算。", "star")
    if star != result.computed_star and not reason:
        raise RuleBroken(f"计算星级是{STARS[result.computed_star]}，改为{STARS[star]}要写明理由。", "reason")
    if result.is_undecided and not reason:
        raise RuleBroken(f"{station.name}在名额边缘并列，要写明评审会怎样决定。", "reason")
    previous = decisions_of(round_.id).get(station.id)
    if round_.is_signed and previous and previous.decided_star != star:
        round_.signed_number = None
    decision = _add_decision(station, result, star, reason=reason, minute=minute, by=by, at=at)
    record(
        "star.decided",
        by=by,
        about=station,
        computed=STARS[decision.computed_star],
        decided=STARS[star],
        reason=reason,
        minute=minute,
    )
    return decision


def decide_as_computed(round_: Round, stations: Sequence[Station], *, minute: str, by: Person, at: datetime) -> None:
    """Give these stations their computed stars, with one entry in the log. Raises RuleBroken for a tie."""
    refuse_outdated(valid_set(round_))
    results = results_by_station(round_)
    for station in stations:
        result = results[station.id]
        if result.is_undecided:
            raise RuleBroken(f"{station.name}在名额边缘并列，要先由评审会表决，或者逐个确定。")
        _add_decision(station, result, result.computed_star, minute=minute, by=by, at=at)
    record(
        "star.decided_as_computed",
        by=by,
        about=round_.reference,
        count=len(stations),
        minute=minute,
        names="、".join(station.name for station in stations),
    )


def _add_decision(
    station: Station, result: Result, star: int, *, reason: str = "", minute: str, by: Person, at: datetime
) -> Decision:
    refuse_unreviewable(station.round)
    decision = Decision(
        station_id=station.id,
        number=len(decisions_about(station.id)) + 1,
        computed_star=result.computed_star,
        decided_star=star,
        reason=reason,
        minute=minute,
        by_name=by.name,
        at=at,
    )
    db.session.add(decision)
    db.session.flush()
    return decision


def results_by_station(round_: Round) -> dict[int, Result]:
    """Return the valid result of each station id, the best first."""
    results = valid_set(round_)
    return {result.station_id: result for result in results_of(results.id if results else None)}


@dataclass(frozen=True)
class ResultLine:
    """Row of a station in the table of results. A decision that no longer applies is left out."""

    result: Result
    name: str
    village: str
    decision: Decision | None
    is_ranked: bool

    @property
    def star(self) -> int:
        """Return the decided star, or the computed one while none is decided."""
        return self.decision.decided_star if self.decision else self.result.computed_star

    @property
    def place(self) -> str:
        return str(self.result.place or "")

    @property
    def signs(self) -> Iterator[tuple[str, str]]:
        """Yield the remarks on the result, each with the style of its badge."""
        if self.result.is_vetoed:
            yield "一票否决", "bad"
        if self.result.published is None:
            yield "评委不足", "warn"
        for kind in (AdjustmentKind.BONUS, AdjustmentKind.MALUS):
            if points := Decimal(self.result.derivation[kind.value]):
                yield f"{kind.label} {points_text(points)}", "info"
        if self.decision and self.decision.reason:
            yield f"计算为{STARS[self.result.computed_star]}：{self.decision.reason}", "warn"
        if self.result.is_undecided and self.decision is None:
            yield "待评审会决定", "warn"
        elif self.result.is_joint and self.is_ranked:
            yield "并列", "info"
        elif self.is_ranked and (decided_by := self.result.derivation["decided_by"]):
            yield f"同分，按{decided_by}分先后", "info"


def lines_of(results: ResultSet) -> list[ResultLine]:
    """Return the results with their decisions: the best first if the rules rank stations, else by village."""
    station_results = results_of(results.id)
    decisions = decisions_of(results.round_id)
    villages = village_names()
    is_ranked = db.session.get_one(Round, results.round_id).rules.ranks(len(station_results))
    lines = []
    for result in station_results:
        station = result.station
        decision = decisions.get(result.station_id)
        line = ResultLine(
            result=result,
            name=station.name,
            village=villages.get(first_level_of(station.unit_path), station.unit_name),
            decision=decision if is_valid_for(decision, result) else None,
            is_ranked=is_ranked,
        )
        lines.append(line)
    return lines if is_ranked else sorted(lines, key=lambda line: (line.result.station.unit_path, line.name))


class DecidedStar(NamedTuple):
    star: int
    station_name: str
    unit_name: str


def decided_stars(round_: Round) -> list[DecidedStar]:
    """Return the stations that were awarded a star, the highest stars first.

    Stations with the same star are sorted by village and name, so that the order does not reveal their scores.
    """
    decisions = decisions_of(round_.id)
    stars = {station_id: decision.decided_star for station_id, decision in decisions.items() if decision.decided_star}
    stations = db.session.scalars(select(Station).where(Station.id.in_(stars)))
    in_order = sorted(stations, key=lambda station: (-stars[station.id], station.unit_path, station.name))
    return [
        DecidedStar(stars[station.id], station_name=station.name, unit_name=station.unit_name) for station in in_order
    ]


@dataclass(frozen=True)
class TiedGroup:
    """Stations with the same score that the meeting votes on."""

    stations: Sequence[Station]
    #: False once a ballot has separated the stations. The ballot can still be corrected.
    is_joint: bool
    #: Votes of the last ballot, by station id.
    votes: Mapping[int, int]

    @property
    def station_ids(self) -> frozenset[int]:
        return frozenset(station.id for station in self.stations)


def tied_groups(round_: Round) -> list[TiedGroup]:
    """Return the groups that tie for the last places of a quota, then the groups that were voted on."""
    if not round_.rules.asks_votes:
        return []
    placed = [result for result in results_by_station(round_).values() if result.place]
    undecided = grouped_rows((result.place, result.station_id) for result in placed if result.is_undecided)
    ballots = {frozenset(votes): votes for votes in ballots_of(round_)}  # the last ballot on the same stations counts
    groups = []
    for station_ids in dict.fromkeys([*map(frozenset, undecided.values()), *ballots]):
        tied = [result for result in placed if result.station_id in station_ids]
        # After a ballot, new results may have separated its stations or left one without a place.
        if len(tied) == len(station_ids) and len({result.published for result in tied}) == 1:
            is_joint = len({result.place for result in tied}) == 1
            groups.append(TiedGroup([result.station for result in tied], is_joint, votes=ballots.get(station_ids, {})))
    return groups


def tied_group(round_: Round, station_ids: Set[int]) -> TiedGroup:
    """Return the group of these stations. Raises RuleBroken if they do not tie."""
    for group in tied_groups(round_):
        if group.station_ids == station_ids:
            return group
    raise RuleBroken("表决要对并列的几个站点一起登记。请重新打开页面。")


def record_votes(round_: Round, votes: Mapping[int, int], minute: str, *, by: Person, at: datetime) -> None:
    """Record a ballot on a tie, with the votes by station id. It replaces earlier ballots. Raises RuleBroken."""
    refuse_unreviewable(round_)
    refuse_outdated(valid_set(round_))
    group = tied_group(round_, votes.keys())
    ballot = TieBallot(round_id=round_.id, minute=minute, by_name=by.name, at=at)
    ballot.votes = [TieVote(station_id=station.id, votes=votes[station.id]) for station in group.stations]
    db.session.add(ballot)
    db.session.flush()
    votes_text = "，".join(f"{station.name} {votes[station.id]} 票" for station in group.stations)
    record("tie.voted", by=by, about=round_.reference, votes=votes_text, minute=minute)
