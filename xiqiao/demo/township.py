"""Units of the demonstration township, and its cast: an account for each role."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta
from functools import cache

from sqlalchemy import select

from xiqiao.accounts.admin.actions import open_account
from xiqiao.accounts.grants.actions import give_grant
from xiqiao.accounts.models import Account
from xiqiao.accounts.sign_in.passwords import hash_password
from xiqiao.audit.record import audit_log
from xiqiao.core.clock import local
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.demo.material import rows_of
from xiqiao.home.suggestions.actions import make_suggestion
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import Unit, UnitKind

#: Password of all accounts. A demonstration listens only on the local machine.
PASSWORD = "lychee-garden-lane"  # noqa: S105  # shown on the sign-in page


@dataclass(frozen=True)
class Character:
    """Person of the cast. `part` describes their job; `role_at` and `unit` are short names of units."""

    login: str
    name: str
    part: str
    role: Role
    role_at: str
    unit: str
    phone: str | None = None
    birth_month: str | None = None


#: Kind, full name, and short name of the parent, by short name.
UNITS = {row["short_name"]: (UnitKind(row["kind"]), row["name"], row.get("parent")) for row in rows_of("units")}
CAST = tuple(Character(role=Role(row.pop("role")), **row) for row in rows_of("cast"))


def units_by_short_name() -> dict[str, Unit]:
    return {unit.short_name: unit for unit in db.session.scalars(select(Unit))}


def make_cast(at: datetime) -> dict[str, Account]:
    """Fill an empty database with units, accounts, their roles and two notes to the office.

    Return the accounts by login.
    """
    units: dict[str, Unit] = {}
    for short_name, (kind, name, parent) in UNITS.items():
        units[short_name] = create_unit(
            kind, name=name, short_name=short_name, parent=units[parent] if parent else None
        )
    people = {character.login: open_cast_account(character, units, at) for character in CAST}
    for login, text, days_ago in (
        ("feng", "建议每月主题党日的日子提前两周就能在手机上看到，老党员好安排时间。", 3),
        ("hebo", "字再大一点就好了。", 1),
    ):
        make_suggestion(text, "/", by=people[login], at=at - timedelta(days=days_ago))
    return people


def open_cast_account(character: Character, units: dict[str, Unit], at: datetime) -> Account:
    account = open_account(
        character.login,
        character.name,
        unit=units[character.unit],
        phone=character.phone,
        birth_month=character.birth_month,
        by=None,
        at=at,
    )
    give_grant(
        account,
        character.role,
        units[character.role_at],
        since=date(local(at).year, 1, 1),
        until=None,
        reason="演示授权",
        by=None,
        at=at,
    )
    let_sign_in(account, at)
    return account


def let_sign_in(account: Account, at: datetime) -> None:
    """Set the password as `set_password` does, but with one hash for all accounts: it is public anyway."""
    account.password_hash = _shared_hash()
    account.password_changed_at = at
    audit_log("account.activated", by=account, about=account.reference)


@cache
def _shared_hash() -> str:
    return hash_password(PASSWORD)
