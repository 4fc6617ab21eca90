"""评委分组: divide the panel into teams if it cannot visit all stations."""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime

from sqlalchemy import delete, select

from xiqiao.appraisal.models import Judge, Round, Station
from xiqiao.appraisal.results.ledger import ASIDE
from xiqiao.appraisal.rounds.models import Assignment, Recusal, RecusalState
from xiqiao.appraisal.rounds.panel import BEFORE_SCORING, invite_panel_anew, refuse_late
from xiqiao.appraisal.rounds.queries import reasons_aside
from xiqiao.appraisal.rounds.recusals import propose_recusals
from xiqiao.appraisal.sheets.queries import is_marked
from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.organisation.models import first_level_of

#: Ids of judges by station id.
Teams = Mapping[int, Collection[int]]


def make_teams(
    judges: Sequence[Judge], stations: Sequence[Station], *, recused: Collection[tuple[int, int]], judges_each: int
) -> dict[int, set[int]]:
    """Return the judges of each station, the same for neighbouring villages. Raises RuleBroken if it is impossible.

    `recused`: pairs of judge id and station id. The judges take turns from village to village, so that all score about
    as many stations.

    Marks of different teams can only be compared if the teams have stations in common. So all judges score some
    stations together, until the teams are connected.
    """
    by_village = sorted(stations, key=lambda station: first_level_of(station.unit_path))
    largest_teams = {
        station.id: [judge.id for judge in judges if (judge.id, station.id) not in recused] for station in by_village
    }
    _refuse_impossible(stations, largest_teams, judges_each)
    teams = {}
    for number, (station_id, largest_team) in enumerate(largest_teams.items()):
        first = number * len(judges) // len(stations)
        in_turn = [judge.id for judge in (*judges[first:], *judges[:first]) if judge.id in largest_team]
        teams[station_id] = set(in_turn[:judges_each])
    for station_id, largest_team in sorted(largest_teams.items(), key=lambda item: len(item[1]), reverse=True):
        if is_connected(teams):
            break
        teams[station_id] = set(largest_team)
    return teams


def _refuse_impossible(stations: Sequence[Station], largest_teams: Teams, judges_each: int) -> None:
    """Refuse stations without enough judges, and judges who have no station in common with others."""
    if not stations:
        raise RuleBroken("还没有参评的站点。")
    for station in stations:
        if (count := len(largest_teams[station.id])) < judges_each:
            raise RuleBroken(f"{station.name}能评的评委只有 {count} 名，每站要 {judges_each} 名。")
    if not is_connected(largest_teams):
        raise RuleBroken("有的评委和其他评委没有一个站点能一起评，评分无法比较。")


def is_connected(teams: Teams) -> bool:
    """Return whether all teams are linked by judges that they have in common."""
    groups: list[set[int]] = []
    for team in map(set, teams.values()):
        linked = [group for group in groups if group & team]
        groups = [group for group in groups if not group & team] + [team.union(*linked)]
    return len(groups) <= 1


def assign_teams(round_: Round, stations: Sequence[Station], judges_each: int, *, by: Person, at: datetime) -> None:
    """Divide the panel into teams, with at least `judges_each` judges for every station. Raises RuleBroken."""
    _refuse_marked(round_)
    judges = round_.active_judges
    if judges_each < round_.rules.smallest_panel:
        raise RuleBroken(f"每站至少 {round_.rules.smallest_panel} 名评委，少了不计分。", "each")
    propose_recusals(round_, by=by, at=at)
    recusals = select(Recusal.judge_id, Recusal.station_id).where(
        Recusal.judge_id.in_([judge.id for judge in judges]), Recusal.state != RecusalState.DISMISSED
    )
    recused = {(judge_id, station_id) for judge_id, station_id in db.session.execute(recusals)}
    teams = make_teams(judges, stations, recused=recused, judges_each=judges_each)
    _delete_assignments(round_)
    for station_id, team in teams.items():
        db.session.add_all(Assignment(judge_id=judge_id, station_id=station_id) for judge_id in team)
    round_.judges_each = judges_each
    round_.bump()
    db.session.flush()
    record(
        "round.teams_assigned",
        by=by,
        about=round_.reference,
        each=judges_each,
        anchors=sum(len(team) > judges_each for team in teams.values()),
    )
    invite_panel_anew(round_, by=by, at=at)


def dissolve_teams(round_: Round, *, by: Person, at: datetime) -> None:
    """Remove the teams: the whole panel scores all stations."""
    _refuse_marked(round_)
    _delete_assignments(round_)
    round_.judges_each = None
    round_.bump()
    record("round.teams_dissolved", by=by, about=round_.reference)
    invite_panel_anew(round_, by=by, at=at)


def add_to_team(judge: Judge, station: Station, reason: str, *, by: Person, at: datetime) -> None:
    """Add a judge to the team of a station, for example in place of one who left."""
    refuse_late(judge.round)
    if judge.round.judges_each is None or db.session.get(Assignment, (judge.id, station.id)):
        raise RuleBroken(f"{judge.name}本来就评{station.name}。", "judge_id")
    if reason_aside := reasons_aside(judge.round).get(station.id, {}).get(judge.id):
        raise RuleBroken(f"{judge.name}在{station.name}{ASIDE[reason_aside]}，不能加派。", "judge_id")
    db.session.add(Assignment(judge_id=judge.id, station_id=station.id))
    db.session.flush()
    record(
        "judge.assigned", by=by, about=judge.reference, unit_path=station.unit_path, station=station.name, reason=reason
    )
    invite_panel_anew(judge.round, by=by, at=at)


def _refuse_marked(round_: Round) -> None:
    """Refuse to change the teams once a judge has entered a mark."""
    if round_.stage not in BEFORE_SCORING and (not round_.switches.scores or is_marked(round_)):
        raise RuleBroken("已经有评委打分，分组不能再改。可以给缺评委的站点加派评委。")


def _delete_assignments(round_: Round) -> None:
    judges = select(Judge.id).where(Judge.round_id == round_.id)
    db.session.execute(delete(Assignment).where(Assignment.judge_id.in_(judges)))
