"""评审组: appoint and dismiss judges, and name their chair.

Each change also updates the invitations to coming visits.
"""

import secrets
from collections.abc import Sequence
from datetime import datetime
from string import ascii_uppercase

from sqlalchemy import select

from xiqiao.accounts.grant_queries import effective_grants
from xiqiao.accounts.models import Account
from xiqiao.accounts.roles import Role
from xiqiao.appraisal.models import Judge, Round, Station
from xiqiao.appraisal.rounds.queries import teams_of
from xiqiao.appraisal.rounds.recusals import propose_recusals
from xiqiao.appraisal.rounds.site_visits import visit_days
from xiqiao.appraisal.rounds.stages import UNTIL_CLOSE, Stage
from xiqiao.appraisal.sheets.queries import has_typed, refuse_typist
from xiqiao.audit.record import record
from xiqiao.calendar.event_actions import invite_anew
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.authority import Person
from xiqiao.core.clock import local
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.members.models import Member

#: Stages in which the panel changes freely. While judges score, the pages ask for a reason.
BEFORE_SCORING = (Stage.PREPARING, Stage.APPLYING, Stage.SCREENING)
#: Each judge needs a letter as a pseudonym.
MOST_JUDGES = len(ascii_uppercase)


def judges_for(round_: Round, stations: Sequence[Station]) -> list[Judge]:
    """Return the judges who visit these stations: their teams, or the whole panel if there are no teams."""
    teams = teams_of(round_)
    if teams is None:
        return round_.active_judges
    judge_ids = set().union(*(teams[station.id] for station in stations))
    return [judge for judge in round_.active_judges if judge.id in judge_ids]


def members_for(round_: Round, stations: Sequence[Station], other_member_ids: Sequence[int] = ()) -> Sequence[Member]:
    """Return the members to invite to a visit: the judges of these stations who are members, and any others."""
    member_ids = [judge.account.member_id for judge in judges_for(round_, stations) if judge.account.member_id]
    query = select(Member).where(Member.id.in_([*member_ids, *other_member_ids]))
    return db.session.scalars(query.order_by(Member.id)).all()


def invite_panel_anew(round_: Round, *, by: Person, at: datetime) -> None:
    """Invite the present judges to each coming day of visits. Other invitees stay invited."""
    panel_member_ids = {judge.account.member_id for judge in round_.judges}
    query = visit_days(round_).where(Event.day >= local(at).date(), Event.state != EventState.HELD)
    for day in db.session.scalars(query).unique().all():
        other_ids = [member.id for member in day.event.invitees if member.id not in panel_member_ids]
        invitees = members_for(round_, [visit.station for visit in day.visits], other_member_ids=other_ids)
        invite_anew(day.event, invitees, by=by, at=at)


def appoint_judge(
    round_: Round, account: Account, *, background: str, is_chair: bool, reason: str = "", by: Person, at: datetime
) -> Judge:
    if any(judge.account_id == account.id for judge in round_.judges):
        raise RuleBroken(f"{account.name}已经是这一轮的评委。", "accounts")
    if len(round_.judges) >= MOST_JUDGES:
        raise RuleBroken(f"评委最多 {MOST_JUDGES} 人。")
    refuse_after_scoring(round_)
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
    """Remove a judge from the panel. Submitted sheets still count."""
    if not judge.is_active:
        raise RuleBroken(f"{judge.name}已经不在评审组里。")
    refuse_after_scoring(judge.round)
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
    refuse_after_scoring(round_)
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
    refuse_after_scoring(judge.round)
    for panel_judge in judge.round.judges:
        panel_judge.is_chair = panel_judge is judge
    record("judge.chairs", by=by, about=judge.reference, round=judge.round.title, reason=reason)


def refuse_after_scoring(round_: Round) -> None:
    refuse(round_.why_not("评审组不能再变", unless=round_.stage in UNTIL_CLOSE))


def draw_letters(judges: Sequence[Judge]) -> None:
    """Give a letter to each active judge without one, by lot, so that it does not reveal the order of appointment."""
    new_judges = [judge for judge in judges if judge.letter is None and judge.is_active]
    used_letters = {judge.letter for judge in judges}
    letters = [letter for letter in ascii_uppercase if letter not in used_letters][: len(new_judges)]
    secrets.SystemRandom().shuffle(letters)
    for judge, letter in zip(new_judges, letters, strict=True):
        judge.letter = letter
