"""Identity of the installation, and the administrators whom only the server can appoint.

`secret_key` is in no backup. The log keeps a digest of it, so that a restored database shows whether the present key is
the one under which its cards and feeds were issued.
"""

from collections.abc import Sequence
from datetime import date, datetime
from hashlib import sha256

from flask import current_app
from sqlalchemy import CheckConstraint, select
from sqlalchemy.orm import Mapped, mapped_column

from xiqiao.accounts.actions import issue_slip, open_account
from xiqiao.accounts.authentication import is_open_to
from xiqiao.accounts.grant_queries import effective_grants
from xiqiao.accounts.grants import give_grant
from xiqiao.accounts.models import Account
from xiqiao.accounts.queries import account_by_identifier
from xiqiao.accounts.roles import Role
from xiqiao.audit.models import Entry
from xiqiao.audit.record import record
from xiqiao.core.cache import cached
from xiqiao.core.clock import local
from xiqiao.core.dates import later
from xiqiao.core.db import Base, db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text import moment
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.queries import town
from xiqiao.organisation.units import create_unit

#: Login, name and role of the administrators whom a new installation has.
FIRST_ADMINISTRATORS = (
    ("xitong", "系统管理员", Role.SYSTEM_ADMIN),
    ("anquan", "安全管理员", Role.SECURITY_ADMIN),
    ("shenji", "审计管理员", Role.AUDIT_ADMIN),
)


class Installation(Base):
    """Table with a single row: when the database was made, and whether it is a demonstration."""

    __table_args__ = (CheckConstraint("id = 1", name="single"),)

    id: Mapped[int] = mapped_column(primary_key=True, default=1, autoincrement=False)
    demo: Mapped[bool]
    created_at: Mapped[datetime]


def is_demo() -> bool:
    """Return whether this is the demonstration. Each process asks the database once."""
    extensions = current_app.extensions
    if "is_demo" not in extensions:
        installation = db.session.get(Installation, 1)
        if installation is None:
            return False
        extensions["is_demo"] = installation.demo
    return bool(extensions["is_demo"])


@cached(Installation)
def in_use_since() -> date:
    """Return the day from which records are expected. A demonstration began on the first of the previous month."""
    installation = db.session.get(Installation, 1)
    if installation is None:
        return date.min
    made_on = local(installation.created_at).date()
    return later(made_on.replace(day=1), months=-1) if installation.demo else made_on


def _key_digest() -> str:
    return sha256(current_app.config["SECRET_KEY"].encode()).hexdigest()[:16]


def _key_entries() -> Sequence[Entry]:
    """Return the log entries of all keys that this database was used with, oldest first."""
    entries = select(Entry).where(Entry.act == "installation.key_noted").order_by(Entry.seq)
    return db.session.scalars(entries).all()


def is_other_key() -> bool:
    """Return whether cards, feeds and printed codes were issued under another key, so that they open nothing."""
    entries = _key_entries()
    return bool(entries) and _key_digest() not in (entries[0].facts["digest"], entries[-1].facts["digest"])


def key_changed_at() -> datetime | None:
    """Return when the key was last changed; None if the first key is in use."""
    entries = _key_entries()
    return entries[-1].at if entries and entries[-1].facts != entries[0].facts else None


def note_key() -> None:
    """Log the present key, unless it was logged last."""
    entries = _key_entries()
    if not entries or entries[-1].facts["digest"] != _key_digest():
        record("installation.key_noted", by=None, digest=_key_digest())
        db.session.commit()


def first_slips(at: datetime) -> list[str]:
    """Open the accounts of the three administrators and of the office, and return their slips. Commits."""
    town_unit = town() or create_unit(UnitKind.TOWN, name="中共西樵镇委员会", short_name="西樵镇", parent=None)
    slip_texts = []
    for login, name, role in (*FIRST_ADMINISTRATORS, ("dangjian", "党建办", Role.CLERK)):
        account = open_account(login, name, unit=town_unit, by=None, at=at)
        give_grant(account, role, town_unit, since=local(at).date(), until=None, reason="系统初始化", by=None, at=at)
        slip_texts.append(_issue_slip_text(account, "系统初始化", at))
    db.session.commit()
    return slip_texts


def _issue_slip_text(account: Account, reason: str, at: datetime) -> str:
    """Issue a slip, and return it as a line for the console."""
    code, until = issue_slip(account, by=None, at=at, reason=reason)
    return f"{account.name}  账号 {account.login}  激活码 {code}  {moment(until)} 前有效"


def rescue_slip(login: str, reason: str, at: datetime, role: Role | None = None) -> str:
    """Issue a slip to an administrator who is locked out, commit, and return the text of the slip.

    A `role` is granted as well. If the login does not exist yet, an account is opened for that role.
    """
    account = account_by_identifier(login)
    if account is None and role is not None:
        account = open_account(login, role.label, unit=town(), by=None, at=at)
    if account is None:
        raise RuleBroken(f"没有账号“{login}”。")
    if role is not None and role not in {grant.role for grant in effective_grants(account.id, local(at).date())}:
        town_unit = town()
        if town_unit is None:
            raise RuleBroken("还没有镇党委。请先启动一次本系统。")
        give_grant(account, role, town_unit, since=local(at).date(), until=None, reason=reason, by=None, at=at)
    if not is_open_to(account, at):
        raise RuleBroken(f"账号“{login}”已停用，或者本人已离开。请换一个账号名。")
    account.locked_until = None
    slip_text = _issue_slip_text(account, reason, at)
    db.session.commit()
    return slip_text
