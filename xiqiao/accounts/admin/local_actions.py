"""Actions by which the 党建办主任 opens an account with its role."""

from datetime import datetime

from sqlalchemy import select

from xiqiao.accounts.admin.actions import open_account, roster_phone
from xiqiao.accounts.grants.actions import give_grant
from xiqiao.accounts.local_accounts import is_local_role
from xiqiao.accounts.models import Account
from xiqiao.accounts.queries import member_of_account
from xiqiao.core.authority import Person
from xiqiao.core.clock import local
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.roles import Role
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import town


def refuse_unless_local(role: Role, unit: Unit) -> None:
    if not is_local_role(role, unit):
        raise RuleBroken("请选择村（社区）或支部。管全镇的角色由安全管理员授予。", "unit_id")


def _refuse_second_account(name: str, unit: Unit, birth_month: str | None) -> None:
    """Refuse a second account for somebody outside the roster, since it would stay open when the first is closed."""
    logins = select(Account.login).filter_by(name=name, unit_id=unit.id, disabled_at=None).order_by(Account.id)
    if birth_month:
        logins = logins.filter_by(birth_month=birth_month)
    if login := db.session.scalar(logins):
        raise RuleBroken(f"{name}已有账号 {login}。确是同名的另一个人，请填出生年月。", "name")


def open_local_account(
    name: str,
    role: Role,
    *,
    unit: Unit | None,
    login: str | None,
    phone: str | None,
    birth_month: str | None,
    by: Person,
    at: datetime,
) -> Account:
    """Open an account with a role at its unit, by default the branch of the member of that name. Raises RuleBroken."""
    if unit is None and role is Role.VILLAGE_REVIEWER:
        raise RuleBroken("请选择审核哪个村（社区）。", "unit_id")
    member = member_of_account(name, unit or town(), birth_month)
    unit = unit or (member.branch if member else None)
    if unit is None:
        raise RuleBroken(f"名册里没有找到{name}。请核对姓名；不在名册里的，请选择所属单位。", "unit_id")
    refuse_unless_local(role, unit)
    if member is None:
        _refuse_second_account(name, unit, birth_month)
    phone = phone or roster_phone(member)
    account = open_account(login, name, unit=unit, member=member, phone=phone, birth_month=birth_month, by=by, at=at)
    give_grant(account, role, unit, since=local(at).date(), until=None, reason="开通账号时授予", by=by, at=at)
    return account
