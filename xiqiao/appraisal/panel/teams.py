"""评委分组: divide the panel into teams if it cannot visit all stations.

Only the assignments decide who scores where. `Judge.team` and `Station.team` record the plan that produced them.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import datetime

from sqlalchemy import delete, select, update

from xiqiao.appraisal.models import Judge, Round, Station
from xiqiao.appraisal.panel.actions import refuse_after_scoring
from xiqiao.appraisal.panel.models import Assignment, RecusalState
from xiqiao.appraisal.panel.recusals import propose_recusals
from xiqiao.appraisal.panel.team_plans import Exclusions, TeamPlan, propose_teams, village_of
from xiqiao.appraisal.queries import absences_of, exclusion_reasons, judged_stations, recusals_of, teams_of
from xiqiao.appraisal.results.ledger import ASIDE
from xiqiao.appraisal.rounds.rules import RoundRules
from xiqiao.appraisal.settings import TRIM_FROM
from xiqiao.appraisal.sheets.queries import is_marked
from xiqiao.appraisal.visits.actions import invite_panel_anew
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.rulebook.queries import in_force

MARKED_TEXT = "已经有评委打分，分组不能再改。可以给缺评委的站点加派评委。"


def full_team_size(rules: RoundRules) -> int:
    """Return a team size that is enough for a trimmed mean. Three judges would leave only one total to count."""
    return max(rules.trim_from, in_force(TRIM_FROM))


def default_team_size(round_: Round) -> int:
    """Return the team size to propose: enough for a trimmed mean, but small enough for two teams.

    It is never below the minimum number of judges for a score.
    """
    rules = round_.rules
    return max(rules.smallest_panel, min(full_team_size(rules), len(round_.active_judges) // 2))


def stored_plan(round_: Round, stations: Sequence[Station]) -> TeamPlan:
    """Return the teams of the active judges and the villages. It is empty in rounds of earlier releases."""
    return TeamPlan(
        judges={judge.id: judge.team for judge in round_.active_judges if judge.team},
        villages={village_of(station): station.team for station in stations if station.team},
    )


def exclusions_of(round_: Round) -> Exclusions:
    """Return the recusals and absences. An undecided recusal counts, so that upholding it leaves no team short."""
    recusals = (recusal for recusal in recusals_of(round_) if recusal.state is not RecusalState.DISMISSED)
    recused = {(recusal.judge_id, recusal.station_id) for recusal in recusals}
    return recused | {(judge.id, station.id) for _, judge, station in absences_of(round_)}


def teams_remark(round_: Round) -> str:
    """Return a sentence if stations of different teams compete for a quota, otherwise ""."""
    teams = teams_of(round_)
    if not teams:
        return ""
    rules = round_.rules
    is_capped = rules.most is not None and rules.most < len(teams)
    numbers = {judge.team for judge in round_.judges if judge.team}
    are_different = len(numbers) > 1 if numbers else len(set(map(frozenset, teams.values()))) > 1
    are_ranked = rules.has_quotas or is_capped
    return "名额由各组的站点一起排，而各组是不同的评委打的分。" if are_different and are_ranked else ""


def judges_by_station(round_: Round) -> dict[Station, list[Judge]]:
    """Return the active judges that are assigned to each station; empty if the round has no teams."""
    teams = teams_of(round_)
    if teams is None:
        return {}
    return {
        station: [judge for judge in round_.active_judges if judge.id in teams[station.id]]
        for station in judged_stations(round_)
    }


def assign_teams(round_: Round, stations: Sequence[Station], judges_each: int, *, by: Person, at: datetime) -> None:
    """Divide the panel and the villages into teams of at least `judges_each` judges."""
    _refuse_marked(round_)
    judges = round_.active_judges
    if not stations:
        raise RuleBroken("还没有参评的站点。")
    if judges_each < round_.rules.smallest_panel:
        raise RuleBroken(f"每组至少 {round_.rules.smallest_panel} 名评委，少了不计分。", "each")
    if judges_each > len(judges):
        raise RuleBroken(f"评委只有 {len(judges)} 名。", "each")
    propose_recusals(round_, by=by, at=at)
    plan = propose_teams(judges, stations, excluded=exclusions_of(round_), judges_each=judges_each)
    _clear_teams(round_)
    choose_teams(round_, stations, plan, by=by, at=at)


def choose_teams(round_: Round, stations: Sequence[Station], plan: TeamPlan, *, by: Person, at: datetime) -> None:
    """Assign each team's judges to the stations of its villages. Raises RuleBroken if a station gets too few.

    A judge who was added to a station (加派) stays there unless the judge or the village changes teams.
    After the first mark only judges and stations without a team can join one; all others keep their assignments.
    """
    refuse_after_scoring(round_)
    propose_recusals(round_, by=by, at=at)
    excluded = exclusions_of(round_)
    if not is_marked(round_):
        kept = [pair for pair in _unchanged_assignments(round_, stations, plan) if pair not in excluded]
        _clear_teams(round_)
        db.session.add_all(Assignment(judge_id=judge_id, station_id=station_id) for judge_id, station_id in kept)
    elif not stored_plan(round_, stations).villages:
        _refuse_marked(round_)
    new_judge_ids = _join_teams({judge: plan.judges.get(judge.id) for judge in round_.active_judges})
    new_station_ids = _join_teams({station: plan.villages.get(village_of(station)) for station in stations})
    teams = teams_of(round_) or defaultdict(set)
    smallest_panel = round_.rules.smallest_panel
    for station in stations:
        judge_ids = plan.judges_at(station, excluded) - teams[station.id]
        judge_ids = judge_ids if station.id in new_station_ids else judge_ids & new_judge_ids
        db.session.add_all(Assignment(judge_id=judge_id, station_id=station.id) for judge_id in judge_ids)
        teams[station.id] |= judge_ids
        if station.id in new_station_ids and (count := len(teams[station.id])) < smallest_panel:
            raise RuleBroken(f"这样分组，{station.name}能评的评委只有 {count} 名，至少要 {smallest_panel} 名。")
    round_.judges_each = max(smallest_panel, min((len(teams[station.id]) for station in stations), default=0))
    round_.bump_version()
    db.session.flush()
    audit_log("round.teams_assigned", by=by, about=round_.reference, each=round_.judges_each)
    invite_panel_anew(round_, by=by, at=at)


def _unchanged_assignments(round_: Round, stations: Sequence[Station], plan: TeamPlan) -> list[tuple[int, int]]:
    """Return judge id and station id of each assignment whose judge and village keep their teams under this plan."""
    teams = teams_of(round_)
    if not teams:
        return []
    old_villages = stored_plan(round_, stations).villages
    villages = {village for village, team in old_villages.items() if team == plan.villages.get(village)}
    judge_ids = {judge.id for judge in round_.active_judges if judge.team == plan.judges.get(judge.id)}
    return [
        (judge_id, station.id)
        for station in stations
        if village_of(station) in villages
        for judge_id in teams[station.id] & judge_ids
    ]


def _join_teams(teams: Mapping[Judge | Station, int | None]) -> set[int]:
    """Put judges or stations into teams, and return the ids of the new members. Refuse a change of team."""
    if any(member.team not in (None, team) for member, team in teams.items()):
        raise RuleBroken(MARKED_TEXT)
    new_members = [member for member, team in teams.items() if team and not member.team]
    for member in new_members:
        member.team = teams[member]
    return {member.id for member in new_members}


def dissolve_teams(round_: Round, *, by: Person, at: datetime) -> None:
    """Remove the teams: the whole panel scores all stations."""
    _refuse_marked(round_)
    _clear_teams(round_)
    round_.judges_each = None
    round_.bump_version()
    audit_log("round.teams_dissolved", by=by, about=round_.reference)
    invite_panel_anew(round_, by=by, at=at)


def add_to_team(judge: Judge, station: Station, reason: str, *, by: Person, at: datetime) -> None:
    """Add a judge to the team of a station, for example in place of one who left."""
    refuse_after_scoring(judge.round)
    assignment = db.session.get(Assignment, (judge.id, station.id))
    if assignment or judge.round.judges_each is None:  # without teams, every judge scores every station
        raise RuleBroken(f"{judge.name}本来就评{station.name}。", "judge_id")
    if exclusion := exclusion_reasons(judge.round)[station.id].get(judge.id):
        raise RuleBroken(f"{judge.name}在{station.name}{ASIDE[exclusion]}，不能加派。", "judge_id")
    db.session.add(Assignment(judge_id=judge.id, station_id=station.id))
    db.session.flush()
    audit_log(
        "judge.assigned", by=by, about=judge.reference, unit_path=station.unit_path, station=station.name, reason=reason
    )
    invite_panel_anew(judge.round, by=by, at=at)


def _refuse_marked(round_: Round) -> None:
    """Refuse to change the teams once a judge has entered a mark, scoring has closed, or the round is stopped."""
    refuse_after_scoring(round_)
    if is_marked(round_):
        raise RuleBroken(MARKED_TEXT)


def _clear_teams(round_: Round) -> None:
    judges = select(Judge.id).where(Judge.round_id == round_.id)
    db.session.execute(delete(Assignment).where(Assignment.judge_id.in_(judges)))
    for table in (Judge, Station):
        db.session.execute(update(table).where(table.round_id == round_.id).values(team=None))
