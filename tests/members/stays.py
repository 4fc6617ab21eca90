"""People with a history of stays, and clerks of their branches."""

from datetime import date

from tests.members.people import enrol, enter, transfer
from tests.members.register.helpers import correct
from tests.support.cast import account, member, unit
from xiqiao.accounts.admin.actions import open_account
from xiqiao.accounts.grants.actions import give_grant
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.members.facts import FactKind

ESTATE = "樵园花园"
LAST_DAY = date(2025, 6, 30)  # before the days to which the nightly job looks back


def outsider(name, short=ESTATE, **more):
    """Enrol somebody without dates of joining: a participant of the estate, or a 流动党员 of another branch."""
    kind = FactKind.PARTICIPATION if unit(short).is_functional else FactKind.HOSTED
    return enrol(name, short=short, kind=kind, joined="", confirmed="", **more)


def stop(person, kind=FactKind.PARTICIPATION, until=LAST_DAY):
    """End the latest stay of this kind."""
    correct(person, kind, until=until)
    return person


def leave_town_as_participant(name):
    """Let a member of the cast take part in the estate, and then leave the town."""
    enter(member(name), FactKind.PARTICIPATION, "2026-05-01", place=unit(ESTATE))
    transfer(member(name), None, days=10, destination="外市")
    db.session.flush()


def staff(login, short, role=Role.RECORDER, holder=None):
    """Open an account with a role at this unit."""
    name = holder.name if holder else f"{short}文书"
    opened = open_account(login, name, unit=unit(short), member=holder, by=None, at=now())
    give_grant(opened, role, unit(short), since=today(), until=None, reason="换届", by=account("aan"), at=now())
    return opened
