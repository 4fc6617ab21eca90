"""评审组: appoint and dismiss judges, name their chair, and divide them into teams if they cannot visit all stations.

The invitations to coming visits follow the panel.
"""

import secrets
from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from string import ascii_uppercase

from sqlalchemy import delete, select

from xiqiao.accounts.grant_queries import effective_grants
from xiqiao.accounts.models import Account
from xiqiao.accounts.roles import Role
from xiqiao.appraisal.models import Judge, Round, Station
from xiqiao.appraisal.results.ledger import ASIDE
from xiqiao.appraisal.rounds.models import Assignment, Recusal, RecusalState
from xiqiao.appraisal.rounds.queries import reasons_aside, teams_of
from xiqiao.appraisal.rounds.recusals import propose_recusals
from xiqiao.appraisal.rounds.site_visits import visit_days
from xiqiao.appraisal.rounds.stages import UNTIL_CLOSE, Stage
from xiqiao.appraisal.sheets.queries import has_typed, is_marked, refuse_typist
from xiqiao.audit.record import record
from xiqiao.calendar.event_actions import invite_anew
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.authority import Person
from xiqiao.core.clock import local
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.members.models import Member
from xiqiao.organisation.models import first_level_of

#: Stages in which the panel changes freely. While judges score, the pages ask for a reason.
BEFORE_SCORING = (Stage.PREPARING, Stage.APPLYING, Stage.SCREENING)
MOST_JUDGES = len(ascii_uppercase)
#: Ids of judges by station id.
Teams = Mapping[int, Collection[int]]


def judges_for(round_: Round, stations: Sequence[Station]) -> list[Judge]:
    """Return the judges who visit these stations: their teams, or the whole panel if there are no teams."""
    teams = teams_of(round_)
    if teams is None:
        return round_.active_judges
    judge_ids = set().union(*(teams[station.id] for station in stations))
    return [judge for judge in round_.active_judges if judge.id in judge_ids]


def members_for(round_: Round, stations: Sequence[Station], guests: Sequence[int] = ()) -> Sequence[Member]:
    """Return the members to invite: `guests`, and the judges of these stations who are members."""
    judges = [judge.account.member_id for judge in judges_for(round_, stations) if judge.account.member_id]
    members = select(Member).where(Member.id.in_([*guests, *judges]))
    return db.session.scalars(members.order_by(Member.id)).all()


def invite_panel_anew(round_: Round, *, by: Person, at: datetime) -> None:
    """Invite the present judges to each coming day of visits. Other guests stay invited."""
    judges = {judge.account.member_id for judge in round_.judges}
    query = visit_days(round_).where(Event.day >= local(at).date(), Event.state != EventState.HELD)
    for day in db.session.scalars(query).unique().all():
        guests = [guest.id for guest in day.event.invitees if guest.id not in judges]
        invitees = members_for(round_, [visit.station for visit in day.visits], guests)
        invite_anew(day.event, invitees, by=by, at=at)


def appoint_judge(
    round_: Round, account: Account, *, background: str, is_chair: bool, reason: str = "", by: Person, at: datetime
) -> Judge:
    """Add a judge to the panel. Raises RuleBroken."""
    if any(judge.account_id == account.id for judge in round_.judges):
        raise RuleBroken(f"{account.name}已经是这一轮的评委。", "accounts")
    if len(round_.judges) >= MOST_JUDGES:
        raise RuleBroken(f"评委最多 {MOST_JUDGES} 人。")
    refuse_late(round_)
    _refuse_without_role(account, at)
    if has_typed(account.id, round_.judges):
        raise RuleBroken(f"{account.name}录入过这一轮的纸质评分表，看过别人的分数，不能担任评委。", "accounts")
    judge = Judge(account=account, name=account.name, background=background, is_chair=is_chair)
    round_.judges.append(judge)
    if round_.stage is Stage.SCORING:
        draw_letters(round_.judges)
    db.session.flush()
    record("judge.appointed", by=by, about=judge.reference, round=round_.title, background=background, reason=reason)
    propose_recusals(round_, by=by, at=at)
    invite_panel_anew(round_, by=by, at=at)
    return judge


def _refuse_without_role(account: Account, at: datetime) -> None:
    """Refuse an account without the role of a judge. Guests with a slip need none."""
    if account.is_guest:
        return
    if Role.JUDGE not in {grant.role for grant in effective_grants(account.id, local(at).date())}:
        raise RuleBroken(f"{account.name}没有“评委”角色，请安全管理员先授权。", "accounts")


def dismiss_judge(judge: Judge, reason: str, *, by: Person, at: datetime) -> None:
    """End the part of a judge. Submitted sheets still count."""
    if not judge.is_active:
        raise RuleBroken(f"{judge.name}已经不在评审组里。")
    refuse_late(judge.round)
    refuse_typist(judge, by)
    judge.left_at = at
    judge.left_reason = reason
    record("judge.left", by=by, about=judge.reference, round=judge.round.title, reason=reason)
    invite_panel_anew(judge.round, by=by, at=at)


def reinstate_judge(judge: Judge, reason: str, *, by: Person, at: datetime) -> None:
    """Undo a dismissal. Marks that the judge had saved count again."""
    round_ = judge.round
    if judge.is_active:
        raise RuleBroken(f"{judge.name}还在评审组里。")
    refuse_late(round_)
    refuse_typist(judge, by)
    _refuse_without_role(judge.account, at)
    judge.is_chair = judge.is_chair and not round_.has_chair
    judge.left_at = None
    judge.left_reason = None
    if round_.stage is Stage.SCORING:
        draw_letters(round_.judges)
    record("judge.reinstated", by=by, about=judge.reference, round=round_.title, reason=reason)
    propose_recusals(round_, by=by, at=at)
    invite_panel_anew(round_, by=by, at=at)


def name_chair(judge: Judge, reason: str = "", *, by: Person) -> None:
    """Make a judge the chair in place of the present one."""
    if not judge.is_active:
        raise RuleBroken(f"{judge.name}已经不在评审组里。")
    refuse_late(judge.round)
    for panel_judge in judge.round.judges:
        panel_judge.is_chair = panel_judge is judge
    record("judge.chairs", by=by, about=judge.reference, round=judge.round.title, reason=reason)


def refuse_late(round_: Round) -> None:
    """Refuse changes of the panel once results are out."""
    refuse(round_.why_not("评审组不能再变", unless=round_.stage in UNTIL_CLOSE))


def draw_letters(judges: Sequence[Judge]) -> None:
    """Draw letters by lot for active judges without one, so that they do not tell the order of appointment."""
    new_judges = [judge for judge in judges if judge.letter is None and judge.is_active]
    used_letters = {judge.letter for judge in judges}
    letters = [letter for letter in ascii_uppercase if letter not in used_letters][: len(new_judges)]
    secrets.SystemRandom().shuffle(letters)
    for judge, letter in zip(new_judges, letters, strict=True):
        judge.letter = letter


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
    if db.session.get(Assignment, (judge.id, station.id)):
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
