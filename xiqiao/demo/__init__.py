"""The demonstration township. Its invented people are entered by the actions of the application, and obey its rules."""

from datetime import datetime

from sqlalchemy import select

from xiqiao.accounts.models import Account
from xiqiao.appraisal.models import Round
from xiqiao.audit.record import record
from xiqiao.core.clock import local
from xiqiao.core.db import db
from xiqiao.demo.appraisal import make_rounds
from xiqiao.demo.calendar import add_pictures, make_learning, make_year
from xiqiao.demo.matters import make_matters
from xiqiao.demo.meetings import make_meetings
from xiqiao.demo.outreach import make_outreach
from xiqiao.demo.resources import make_resources
from xiqiao.demo.township import CAST, PASSWORD, build, make_members, make_township, progress
from xiqiao.meetings.models import Meeting
from xiqiao.meetings.search_index import indexed_at_once
from xiqiao.operations.installation import Installation

__all__ = ["CAST", "PASSWORD", "add_work", "install"]


def install(demo: bool, at: datetime, size: int | None = None) -> None:
    """Store the first row of a new database, add the demonstration if `demo` is set, and commit.

    With `size` None the demonstration has no meetings, matters or rounds, which `add_work` adds later. With 0 it has a
    few. Any higher size adds that many townships, each with about 300 branches and 6,000 members.
    """
    db.session.add(Installation(id=1, demo=demo, created_at=at))
    record("installation.made", by=None, kind="演示" if demo else "正式")
    if demo:
        progress.info("单位和人员")
        people = build(at)
        make_members(people, at)
        progress.info("阵地和线路")
        make_resources(people, local(at).date())
        for number in range(size or 0):
            make_township(number, at)
        progress.info("日历")
        make_year(people, at)
        if size is not None:
            _make_work(people, at, size)
            make_rounds(people, at, size)
    db.session.commit()


def _make_work(people: dict[str, Account], at: datetime, size: int | None = None) -> None:
    add_pictures(people, at)
    with indexed_at_once():
        make_meetings(people, at, size)
        make_learning(people, at)
        make_matters(people, at)
    make_outreach(people, at)


def add_work(at: datetime) -> bool:
    """Make the meetings, matters and rounds of the demonstration, if they are missing.

    Return whether anything was made. The function commits twice, so a call after an interruption makes only the rest.
    """
    people = {account.login: account for account in db.session.scalars(select(Account))}
    lacks_work = db.session.scalar(select(Meeting.id).limit(1)) is None
    if lacks_work:
        _make_work(people, at)
        db.session.commit()
    lacks_rounds = db.session.scalar(select(Round.id).limit(1)) is None
    if lacks_rounds:
        make_rounds(people, at)
    db.session.commit()
    return lacks_work or lacks_rounds
