"""People of the generated township who have opened no page yet."""

import secrets
from datetime import date

from sqlalchemy import func, select

from bench.bulk import add
from tests.support import cast
from xiqiao.accounts.cards.actions import issue_card
from xiqiao.accounts.models import Account, Grant
from xiqiao.core.app import Intranet
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.members.models import PRESENT, Member


def one_of_each_branch(count: int) -> list[Member]:
    """Return members without an account, each of another branch, from the last branch on."""
    has_account = select(Account.id).where(Account.member_id == Member.id).exists()
    firsts = select(func.min(Member.id)).where(Member.standing.in_(PRESENT), ~has_account).group_by(Member.branch_id)
    return list(db.session.scalars(select(Member).where(Member.id.in_(firsts)).order_by(Member.id.desc()).limit(count)))


def newcomers(role: Role, count: int) -> list[str]:
    """Open accounts with this role, each at another branch, and return their logins."""
    like = db.session.execute(select(Account.__table__).where(Account.login == "feng")).mappings().one()
    first = (db.session.scalar(select(func.max(Account.id))) or 0) + 1
    members = dict(enumerate(one_of_each_branch(count), first))
    accounts = [
        {
            **like,
            "id": key,
            "public_id": secrets.token_hex(8),
            "login": f"new-{key}",
            "name": member.name,
            "phone": None,
            "member_id": member.id,
            "unit_id": member.branch_id,
        }
        for key, member in members.items()
    ]
    add(Account, accounts)
    grant = {
        "role": role,
        "since": date(2024, 1, 1),
        "reason": role.label,
        "given_by_name": "岑安然",
        "given_at": now(),
    }
    add(Grant, ({**grant, "account_id": key, "unit_id": member.branch_id} for key, member in members.items()))
    db.session.commit()
    return [account["login"] for account in accounts]


def new_cards(count: int) -> list[str]:
    """Issue personal cards, each in another branch, and return their URLs."""
    office = db.session.scalars(select(Account).where(Account.login == "zhou")).one()
    members = one_of_each_branch(count)
    for member in members:
        db.session.refresh(member, ["branch"])
    paths = [f"/c/{issue_card(member, by=office, at=now()).code}" for member in members]
    db.session.commit()
    return paths


def change_member(app: Intranet) -> None:
    """Give a member another phone number, which outdates whatever was cached from the register."""
    with app.app_context():
        cast.member("何炳坤").phone = f"139{secrets.randbelow(10**8):08}"
        db.session.commit()
