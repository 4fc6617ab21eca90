"""Queries for the lists of accounts that a person sees."""

from sqlalchemy import ColumnElement, Select, and_, or_, select
from sqlalchemy.orm import joinedload

from xiqiao.accounts.local_accounts import keeps_local_accounts, reserved_local_account_condition
from xiqiao.accounts.models import Account, normal_login
from xiqiao.accounts.policy import is_account_readable
from xiqiao.accounts.queries import STATES, has_valid_slip, name_order
from xiqiao.core.authority import Person
from xiqiao.members.models import Member
from xiqiao.members.register.name_conditions import matches_name


def visible_accounts(person: Person) -> Select[Account]:
    """Select the accounts that a person may see, ordered by name."""
    return _accounts_by_name().where(is_account_readable(person))


def _accounts_by_name() -> Select[Account]:
    with_branch = joinedload(Account.member).joinedload(Member.branch)
    return select(Account).options(joinedload(Account.unit), with_branch).order_by(*name_order(), Account.id)


def is_listed_for(person: Person) -> ColumnElement[bool]:
    """Return the condition that the person's list of accounts has the account.

    The 党建办主任's list leaves out her own account: it allows no action on that, so 全选 would be refused.
    """
    is_readable = is_account_readable(person)
    return and_(is_readable, Account.id != person.id) if keeps_local_accounts(person) else is_readable


def filtered_accounts(person: Person, *, search_text: str, state: str) -> Select[Account]:
    """Select the listed accounts that match the search text and a key of `STATES`. An empty filter matches all."""
    return _filtered(_accounts_by_name().where(is_listed_for(person)), search_text=search_text, state=state)


def reserved_local_accounts(person: Person, *, search_text: str, state: str) -> Select[Account]:
    """Select the accounts of village and branch staff that the 党建办主任 cannot look after, filtered like her list."""
    is_listed = and_(reserved_local_account_condition(), Account.disabled_at.is_(None), Account.id != person.id)
    accounts = select(Account).where(is_listed).options(joinedload(Account.unit)).order_by(*name_order(), Account.id)
    return _filtered(accounts, search_text=search_text, state=state)


def _filtered(accounts: Select[Account], *, search_text: str, state: str) -> Select[Account]:
    if search_text:
        in_login = Account.login.contains(normal_login(search_text), autoescape=True)
        accounts = accounts.where(or_(in_login, matches_name(search_text, Account)))
    return accounts.where(STATES[state].condition) if state else accounts


def waiting_accounts(person: Person, unit_ids: list[int]) -> Select[Account]:
    """Select the visible accounts of these units that are not activated, first those without a valid slip."""
    accounts = visible_accounts(person).where(STATES["waiting"].condition, Account.unit_id.in_(unit_ids))
    return accounts.order_by(None).order_by(has_valid_slip(), *name_order(), Account.id)
