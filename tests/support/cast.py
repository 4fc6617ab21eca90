"""Look up rows by their values, and the demo's people and units by login or name."""

from collections.abc import Iterable

from sqlalchemy import bindparam, select
from sqlalchemy.orm import joinedload

from xiqiao.accounts.grants.queries import with_grants
from xiqiao.accounts.models import Account
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.members.models import Member
from xiqiao.organisation.models import Unit

#: These statements are built once, since tests run them thousands of times.
UNIT = select(Unit).where(Unit.short_name == bindparam("name"))
ACCOUNT = select(Account).where(Account.login == bindparam("login")).options(joinedload(Account.unit))


def only[T](rows: Iterable[T], wanted: str) -> T:
    found = list(rows)
    assert len(found) == 1, f"{len(found)} rows for {wanted}; the cast is in xiqiao/demo"
    return found[0]


def one[T](model: type[T], **values: object) -> T:
    """Return the only row with these values: `one(Theme, name="主题党日")`."""
    return only(db.session.scalars(select(model).filter_by(**values)), f"{model.__name__} {values}")


def account(login: str) -> Account:
    return one(Account, login=login)


def person(login: str) -> Account:
    """Return the account with its unit and today's grants loaded, as permission checks need it."""
    return with_grants(only(db.session.scalars(ACCOUNT, {"login": login}), f"account {login}"), today())


def unit(short_name: str) -> Unit:
    return only(db.session.scalars(UNIT, {"name": short_name}), f"unit {short_name}")


def member(name: str) -> Member:
    """Return a member of the cast with the branch loaded, as permission checks need it."""
    named = select(Member).where(Member.name == name).options(joinedload(Member.branch))
    return only(db.session.scalars(named), f"member {name}")
