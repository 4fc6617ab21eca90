"""Essential roles (三员, 复核人, 审定人), which must always have a holder.

This module finds vacancies, refuses to remove the last holder, and decides whether somebody who left may still sign
in.
"""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from datetime import date
from enum import IntEnum

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from xiqiao.accounts.grants.queries import effective_roles
from xiqiao.accounts.models import HERE, Account, Grant
from xiqiao.core.clock import today
from xiqiao.core.db import db, row_or_none
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.roles import ADMINISTRATORS, ESSENTIAL, Role
from xiqiao.members.models import Member


class RoleUse(IntEnum):
    """Degree to which the holder of an essential role can use it; a greater value is better."""

    NONE = 0
    #: The account was not activated yet.
    NOT_ACTIVATED = 1
    #: The administrator has left the town, but may sign in until there is a successor.
    UNTIL_REPLACED = 2
    FULL = 3


def use_of(grant: Grant) -> RoleUse:
    """Return how far the holder can use the role. The unit, the account and its member must be loaded."""
    account = grant.account
    if not account.is_active or not grant.is_for_town:
        return RoleUse.NONE
    if account.is_here:
        return RoleUse.FULL if account.is_activated else RoleUse.NOT_ACTIVATED
    return RoleUse.UNTIL_REPLACED if account.is_activated and grant.role in ADMINISTRATORS else RoleUse.NONE


def undelegated_grants(roles: Collection[Role]) -> list[Grant]:
    """Return the grants of these roles, without ended and delegated ones. Each has its account and member loaded."""
    grants = select(Grant).where(Grant.ended_at.is_(None), Grant.role.in_(roles), Grant.delegated_from_id.is_(None))
    with_member = joinedload(Grant.account).joinedload(Account.member)
    statement = grants.options(with_member, joinedload(Grant.unit, innerjoin=True))
    return list(db.session.scalars(statement.order_by(Grant.role, Grant.id)))


def roles_in_use(roles: Collection[Role], on: date) -> set[Role]:
    """Return the given roles that have a holder who can fully use them on that day."""
    return {
        grant.role for grant in undelegated_grants(roles) if grant.is_effective(on) and use_of(grant) is RoleUse.FULL
    }


def vacancies() -> list[Role]:
    """Return the essential roles that nobody can fully use today.

    Verifier and approver count only once they have been granted, since a new installation does not need them yet.
    """
    given_roles = set(db.session.scalars(select(Grant.role).where(Grant.role.in_(ESSENTIAL)).distinct()))
    vacant = (ADMINISTRATORS | given_roles) - roles_in_use(ESSENTIAL, today())
    return [role for role in Role if role in vacant]


def is_shut_out(account: Account, on: date) -> bool:
    """Return whether the account is closed because its member died, or left the Party or the town.

    The account of an administrator stays open until somebody else can use the role.
    """
    member = row_or_none(Member, account.member_id)
    if member is None or member.standing in HERE:
        return False
    admin_roles = effective_roles(account.id, on) & ADMINISTRATORS
    roles_without_successor = admin_roles - roles_in_use(admin_roles, on)
    return not roles_without_successor


@contextmanager
def keeping_essential_roles() -> Iterator[None]:
    """Roll back the block and raise RuleBroken if it leaves an essential role with a worse holder, or none."""
    with db.session.begin_nested():
        old_uses = _lasting_uses()
        yield
        new_uses = _lasting_uses()
        for role, use in old_uses.items():
            if new_uses.get(role, RoleUse.NONE) < use:
                raise RuleBroken(
                    f"“{role.label}”不能没有人。请先授权接任的人（管全镇，长期有效，并且已经能登录），再办这一步。"
                )


def _lasting_uses() -> dict[Role, RoleUse]:
    """Return the best use of each essential role among the grants that have begun and have no end."""
    best_uses = dict[Role, RoleUse]()
    for grant in undelegated_grants(ESSENTIAL):
        if grant.since <= today() and grant.until is None:
            best_uses[grant.role] = max(use_of(grant), best_uses.get(grant.role, RoleUse.NONE))
    return best_uses
