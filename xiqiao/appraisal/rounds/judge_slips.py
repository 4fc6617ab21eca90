"""评委条: a code with which a judge without an account opens the sheets of one round, and nothing else.

The judge gets a guest account without role and password. The code works on one device. It ends with the round, unless a
sheet is returned, and when the judge leaves or the slip is voided.
"""

import secrets
from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from xiqiao.accounts.actions import open_account
from xiqiao.accounts.devices import device_label, known_device
from xiqiao.accounts.models import Account
from xiqiao.accounts.sessions import end_sessions
from xiqiao.appraisal.models import Judge, Round
from xiqiao.appraisal.rounds.models import JudgeSlip
from xiqiao.appraisal.rounds.panel import appoint_judge
from xiqiao.appraisal.rounds.stages import UNTIL_CLOSE
from xiqiao.appraisal.sheets.models import ScoreSheet, SheetState
from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse
from xiqiao.core.ids import code_for, id_in, is_proved, new_nonce
from xiqiao.organisation.models import Unit

PURPOSE = "judge-slip"


def appoint_guest(round_: Round, name: str, unit: Unit | None, *, reason: str = "", by: Person, at: datetime) -> Judge:
    """Appoint a judge without an account. `unit`: the judge belongs there, and does not score its stations."""
    namesake = next((judge for judge in round_.active_judges if judge.name == name), None)
    if namesake and (unit is None or namesake.account.unit in (None, unit)):
        raise RuleBroken(f"{name}已经在评委里了。")
    account = open_account(f"guest-{secrets.token_hex(4)}", name, by=by, at=at, unit=unit, is_guest=True)
    return appoint_judge(round_, account, background="", is_chair=False, reason=reason, by=by, at=at)


def slips_of(round_: Round) -> dict[int, JudgeSlip | None]:
    """Return the valid slip of each judge who needs one, by judge id; None if it is missing."""
    judge_ids = [judge.id for judge in round_.active_judges if judge.account.is_guest]
    query = select(JudgeSlip).where(JudgeSlip.judge_id.in_(judge_ids), JudgeSlip.void_at.is_(None))
    slips = {slip.judge_id: slip for slip in db.session.scalars(query.order_by(JudgeSlip.id))}
    return {judge_id: slips.get(judge_id) for judge_id in judge_ids}


def code_of(slip: JudgeSlip) -> str:
    return code_for(PURPOSE, slip.id, slip.nonce)


def issue_slip(judge: Judge, *, by: Person, at: datetime) -> JudgeSlip:
    """Issue a slip, which replaces the former one."""
    if not judge.account.is_guest:
        raise RuleBroken(f"{judge.name}用自己的账号登录，不用评委条。")
    refuse(why_expired(judge))
    _void(judge, "换发新的", at=at)
    slip = JudgeSlip(judge_id=judge.id, nonce=new_nonce(), issued_at=at, issued_by_name=by.name)
    db.session.add(slip)
    db.session.flush()
    record("judge.slip_issued", by=by, about=judge.reference, round=judge.round.title)
    return slip


def void_slip(judge: Judge, reason: str, *, by: Person, at: datetime) -> None:
    """Void a slip and end its session. Marks stay."""
    if not _void(judge, reason, at=at):
        raise RuleBroken(f"{judge.name}现在没有有效的评委条。")
    record("judge.slip_voided", by=by, about=judge.reference, round=judge.round.title, reason=reason)


def _void(judge: Judge, reason: str, *, at: datetime) -> bool:
    query = select(JudgeSlip).where(JudgeSlip.judge_id == judge.id, JudgeSlip.void_at.is_(None))
    slips = db.session.scalars(query).all()
    for slip in slips:
        slip.void_at = at
        slip.void_reason = reason
    end_sessions(judge.account_id, at)
    return bool(slips)


def why_expired(judge: Judge) -> str | None:
    """Return why the slips of this judge no longer open any sheet; None while they do."""
    round_ = judge.round
    if not judge.is_active or not judge.account.is_active:
        return "这张评委条已经停用，请问党建办。"
    may_correct = round_.switches.corrects and (not round_.signed_on or _has_returned_sheet(judge))
    if round_.stage in UNTIL_CLOSE or may_correct:
        return None
    return f"{round_.title}的评分已经结束，评委条失效了。"


def _has_returned_sheet(judge: Judge) -> bool:
    """Return whether a sheet was returned to the judge, for example after an objection to a signed list."""
    query = select(ScoreSheet.id).where(ScoreSheet.is_effective, ScoreSheet.state == SheetState.DRAFT)
    query = query.where(ScoreSheet.judge_id == judge.id, ScoreSheet.number > 1)
    return db.session.scalars(query.limit(1)).first() is not None


def slip_of(code: str) -> JudgeSlip | None:
    slip_id = id_in(code)
    judge = joinedload(JudgeSlip.judge)
    related = (judge.joinedload(Judge.account).joinedload(Account.unit), judge.joinedload(Judge.round))
    slip = db.session.get(JudgeSlip, slip_id, options=related) if slip_id else None
    return slip if slip and is_proved(code, PURPOSE, slip.id, slip.nonce) else None


def why_not_use(slip: JudgeSlip | None) -> str | None:
    """Return why the slip does not open the sheets on this device; None if it does."""
    if slip is None or slip.void_at:
        return "这张评委条已经作废，请用新的一张，或者问党建办。"
    if slip.used_at and known_device(slip.judge.account) is None:
        return "这张评委条在别的手机上用过了。换手机的，请党建办换一张新的。"
    return why_expired(slip.judge)


def use_slip(slip: JudgeSlip, *, at: datetime) -> None:
    """Log the use of a slip that `why_not_use` accepts."""
    judge = slip.judge
    slip.used_at = slip.used_at or at
    record("judge.slip_used", by=judge.account, about=judge.reference, round=judge.round.title, device=device_label())


def why_guest_expired(account_id: int) -> str | None:
    """Return why the guest with this account can no longer open any sheet; None while they can."""
    seats = select(Judge).where(Judge.account_id == account_id)
    judge = db.session.scalars(seats.options(joinedload(Judge.round), joinedload(Judge.account))).first()
    return why_expired(judge) if judge else "您不是评委。"
