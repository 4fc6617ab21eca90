"""Suspension of town-wide roles that name a village or branch. Releases before 1.15.0 gave them without a warning."""

from datetime import date, datetime

from sqlalchemy import Select, select

from xiqiao.accounts.grants.actions import default_unit, give_grant
from xiqiao.accounts.grants.essential_roles import roles_in_use
from xiqiao.accounts.grants.queries import open_grants
from xiqiao.accounts.models import Grant
from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.db import is_not_before
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.roles import TOWN_WIDE


def suspend_wider_grants(at: datetime) -> list[Grant]:
    """End these grants and their loans, and return them. A role stays if nobody who can sign in has it for the town."""
    grants = open_grants(Grant.role.in_(roles_in_use(TOWN_WIDE, today())))
    held_for_town = {(grant.account_id, grant.role) for grant in grants if grant.is_for_town}
    wider_grants = [grant for grant in grants if not grant.is_for_town]
    for grant in wider_grants:
        grant.end("超出所写的单位，升级时暂停", by=None, at=at)
        grant.is_suspended = grant.delegated_from_id is None and (grant.account_id, grant.role) not in held_for_town
    return wider_grants


def suspended_grants(on: date) -> Select[Grant]:
    return select(Grant).where(Grant.is_suspended, is_not_before(Grant.until, on))


def decide_suspension(grant: Grant, *, is_confirmed: bool, by: Person, at: datetime) -> None:
    """Give the role again for the town, or end it for good. Raises RuleBroken."""
    if not grant.is_suspended:
        raise RuleBroken("这项授权已经办过了。")
    grant.is_suspended = False
    if not is_confirmed:
        grant.end("暂停以后不再需要", by=by, at=at)
        return
    unit = default_unit(grant.role, grant.account)
    since = max(grant.since, today())
    give_grant(grant.account, grant.role, unit, since=since, until=grant.until, reason=grant.reason, by=by, at=at)
