"""Roles are given, lent and ended, and people sign in, with one line each."""

import re

from tests.members.people import enter
from tests.support.cast import account, one, unit
from tests.support.days import ago
from xiqiao.accounts.admin.actions import disable_account
from xiqiao.accounts.grants.actions import delegate, end_grant, give_grant
from xiqiao.accounts.grants.queries import grants_of
from xiqiao.core.clock import now, today
from xiqiao.demo.township import PASSWORD
from xiqiao.members.models import Member

FRESH = "osmanthus on the terrace"
CODE = re.compile(r"(?:[A-Z0-9]{4}-){3}[A-Z0-9]{4}")


def grant_of(login):
    """Return the oldest open grant of this account."""
    return min(grants_of(account(login).id), key=lambda grant: grant.id)


def give(login, role, short, since=None, until=None, by="aan"):
    return give_grant(
        account(login), role, unit(short), since=since or today(), until=until, reason="换届", by=account(by), at=now()
    )


def lend(since=0, until=7, to="jie", by="wen"):
    days = {"since": ago(-since), "until": ago(-until)}
    return delegate(grant_of(by), account(to), **days, reason="住院", by=account(by), at=now())


def end_role(login, by="aan"):
    return end_grant(grant_of(login), "调离", by=account(by), at=now())


def disable(login, by="axi"):
    disable_account(account(login), "调离", version=account(login).version, by=account(by), at=now())


def enter_today(login, kind):
    """Enter a fact from today on about the member who has this account."""
    return enter(one(Member, id=account(login).member_id), kind, str(today()))


def sign_in(person, login="feng", password=PASSWORD, **more):
    return person.post("/sign-in", login=login, password=password, **more)


def activate(person, code, password=FRESH):
    response = person.fill_in("/activate", status=None, code=code)
    if response.status != 303:
        return response
    return person.fill_in("/activate/password", status=None, password=password, repeated=password)
