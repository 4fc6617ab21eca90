"""Groups of tied stations, and the votes of the 评审会 on them. Votes take effect in the next computation."""

from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass
from datetime import datetime

from xiqiao.appraisal.models import Round, Station
from xiqiao.appraisal.results.models import TieBallot, TieVote
from xiqiao.appraisal.results.queries import ballots_of, refuse_outdated, valid_set
from xiqiao.appraisal.results.review import refuse_unreviewable, results_by_station
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text.lists import grouped_rows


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
    """Return the groups that tie for the last places of a quota, then the groups that were voted on.

    There are none if the round's rules have no vote among their tie-breaking steps.
    """
    if not round_.rules.asks_votes:
        return []
    placed = [result for result in results_by_station(round_).values() if result.place]
    undecided = grouped_rows((result.place, result.station_id) for result in placed if result.is_undecided)
    ballots: dict[frozenset[int], dict[int, int]] = {}
    for votes in ballots_of(round_):  # a repeated ballot replaces the earlier one and its run-offs
        ballots = {ids: earlier for ids, earlier in ballots.items() if not ids.issubset(votes)}
        ballots[frozenset(votes)] = votes
    open_ties = [frozenset(ids) for ids in undecided.values()]
    # A ballot stops counting when another station joins the tie.
    counting_ballots = [ids for ids in ballots if not any(ids < tie for tie in open_ties)]
    groups = []
    for station_ids in dict.fromkeys([*open_ties, *counting_ballots]):
        tied = [result for result in placed if result.station_id in station_ids]
        # After a ballot, new results may have separated its stations or left one without a place.
        has_one_score = len({result.published for result in tied}) == 1
        if has_one_score and len(tied) == len(station_ids):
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
    """Record a ballot on a tie, with the votes by station id. Raises RuleBroken."""
    refuse_unreviewable(round_)
    refuse_outdated(valid_set(round_))
    group = tied_group(round_, votes.keys())
    ballot = TieBallot(round_id=round_.id, minute=minute, by_name=by.name, at=at)
    ballot.votes = [TieVote(station_id=station.id, votes=votes[station.id]) for station in group.stations]
    db.session.add(ballot)
    db.session.flush()
    votes_text = "，".join(f"{station.name} {votes[station.id]} 票" for station in group.stations)
    audit_log("tie.voted", by=by, about=round_.reference, votes=votes_text, minute=minute)
