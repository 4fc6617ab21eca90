"""Hooks that move accounts, and their grants of the role 党员, when a unit merges or a member transfers.

A unit that still has open accounts or their grants cannot be dissolved.
"""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import ColumnElement, and_, event, exists, inspect, or_, select, update
from sqlalchemy.orm import Session

from xiqiao.accounts.grants.queries import open_grants
from xiqiao.accounts.local_accounts import is_left_to_office
from xiqiao.accounts.models import Account, Grant
from xiqiao.accounts.queries import is_open_account
from xiqiao.core.authority import Person
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.display.formatting import first_five
from xiqiao.core.roles import Role
from xiqiao.imports.importers import split_keys
from xiqiao.members.models import Member
from xiqiao.organisation.models import BRANCH_FORMS, Unit
from xiqiao.organisation.unit_hooks import UnitHooks

#: Only accounts and grants at a branch follow their member. Those at an office, a village or a 功能型 branch stay.
BRANCHES = select(Unit.id).where(Unit.form.in_(BRANCH_FORMS), ~Unit.is_functional)


def _is_member_elsewhere(unit: Unit) -> ColumnElement[bool]:
    return exists().where(Member.id == Account.member_id, Member.branch_id != unit.id)


def _outlasts(unit: Unit, last_day: date) -> ColumnElement[bool]:
    return and_(Grant.unit_id == unit.id, or_(Grant.until.is_(None), Grant.until > last_day))


class AccountsOnUnits(UnitHooks):
    def why_not_end(self, unit: Unit, on: date) -> str | None:
        """Refuse while an open account has a role at the unit, or belongs there and to no member of another branch."""
        is_stranded = and_(Account.unit_id == unit.id, is_open_account(), ~_is_member_elsewhere(unit))
        names = db.session.scalars(select(Account.name).where(is_stranded).order_by(Account.id)).all()
        grants = open_grants(_outlasts(unit, on), is_open_account())
        if not names and not grants:
            return None
        holders = first_five(dict.fromkeys([*names, *(grant.account.name for grant in grants)]))
        helpers = "党建办主任或管理员" if is_left_to_office() else "管理员"
        counts = f"还有 {len(names)} 个账号属于这里、{len(grants)} 项授权有效"
        return f"{counts}（{holders}），请{helpers}先终止授权，或停用账号。"

    def end(self, unit: Unit, on: date, reason: str) -> None:
        """End the roles of closed accounts, which could be restored, and move accounts to their members' branches."""
        for grant in open_grants(_outlasts(unit, on)):
            grant.end(f"{unit.short_name}已撤销", by=None, at=now(), with_unit=True)
        accounts = select(Account).where(Account.unit_id == unit.id, _is_member_elsewhere(unit))
        for account in db.session.scalars(accounts).all():
            account.unit_id = db.session.get_one(Member, account.member_id).branch_id
            account.bump_version()

    def hand_on(self, unit: Unit, successor: Unit, on: date, basis: str, by: Person) -> None:
        """Move the accounts and the role 党员. Other roles and all loans end: they would reach more people's data."""
        for grant in open_grants(Grant.unit_id == unit.id):
            if grant.role is Role.MEMBER and grant.delegated_from_id is None:
                grant.unit = successor
            else:
                grant.end(f"{unit.short_name}并入{successor.short_name}", by=by, at=now(), with_unit=True)
        accounts = update(Account).where(Account.unit_id == unit.id)
        db.session.execute(accounts.values(unit_id=successor.id, version=Account.version + 1))


@event.listens_for(Session, "after_flush")
def _move_accounts_after_flush(session: Session, _context: object) -> None:
    members = [member for member in session.dirty if isinstance(member, Member) and member.branch_id]
    move_accounts([member.id for member in members if inspect(member).attrs.branch_id.history.has_changes()])


def move_accounts(moved_ids: Sequence[int]) -> None:
    """Move the account and its role 党员 whenever a member's branch changes: by transfer, correction or import."""
    # The statements go to the connection, since the session may be in the middle of a flush.
    for member_ids in split_keys(moved_ids):
        new_branch = select(Member.branch_id).where(Member.id == Account.member_id).scalar_subquery()
        is_moved = Account.member_id.in_(member_ids)
        accounts = update(Account).where(is_moved, Account.unit_id.in_(BRANCHES))
        db.session.connection().execute(accounts.values(unit_id=new_branch, version=Account.version + 1))
        grants = update(Grant).where(
            Grant.role == Role.MEMBER,
            Grant.ended_at.is_(None),
            Grant.delegated_from_id.is_(None),
            Grant.account_id.in_(select(Account.id).where(is_moved)),
            Grant.unit_id.in_(BRANCHES),
        )
        member_branches = select(Member.branch_id).join(Account, Account.member_id == Member.id)
        holder_branch = member_branches.where(Account.id == Grant.account_id).scalar_subquery()
        db.session.connection().execute(grants.values(unit_id=holder_branch))
