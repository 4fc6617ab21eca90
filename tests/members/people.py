"""Members and facts for tests, entered by the real actions with one line each."""

from datetime import date

import pytest

from tests.support.cast import member, unit
from tests.support.database import count_of
from tests.support.days import ago
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now, today
from xiqiao.core.dates import PartialDate, later
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Sex
from xiqiao.members.posts.actions import take_post
from xiqiao.members.register.actions import enrol_member
from xiqiao.members.register.affiliations import transfer_member
from xiqiao.members.register.fact_actions import add_fact, new_fact


def assert_refused(sentence, action, *arguments, **options):
    """The action is refused with this sentence, and nothing is written."""
    old_count = count_of(Entry)
    with pytest.raises(RuleBroken, match=sentence), db.session.begin_nested():
        action(*arguments, **options)
    assert count_of(Entry) == old_count, sentence


def partial(text):
    return PartialDate.parse(text) if text else None


def enrol(
    name,
    *,
    short="西一",
    sex=Sex.FEMALE,
    birth="1980-05-05",
    joined="2010-07-01",
    confirmed="2011-07-01",
    since="2020-01-01",
    by=None,
    **more,
):
    """Enrol a member, by default 正式党员 in 西一."""
    return enrol_member(
        name,
        sex,
        unit(short),
        birth=partial(birth),
        joined=partial(joined),
        confirmed=partial(confirmed),
        since=date.fromisoformat(since),
        basis="登记",
        by=by,
        at=now(),
        **more,
    )


def probationer(name, joined, **more):
    """Enrol somebody who joined on that day and is not confirmed."""
    return enrol(
        name, joined=joined, confirmed="", since=joined if len(joined) > 7 else f"{joined}-01", birth="1999-01", **more
    )


def still_on_probation(name="麦小苗"):
    """Extend the 预备期 of a member by half a year from today, whenever the tests run."""
    enter(member(name), FactKind.PROBATION_EXTENDED, today().isoformat(), until=later(today(), months=6).isoformat())


def enter(member, kind, since, until=None, place=None, **more):
    """Enter a fact as the office does."""
    fact = new_fact(
        member,
        kind,
        date.fromisoformat(since),
        until=date.fromisoformat(until) if until else None,
        unit=place,
        basis="依据",
        by=None,
        at=now(),
        **more,
    )
    return add_fact(member, fact, by=None, at=now())


def transfer(member, to, days=0, destination=""):
    """Transfer a member so many days ago to a branch, or with None out of the town."""
    place = unit(to) if to else None
    transfer_member(member, place, since=ago(days), destination=destination, basis="介绍信", by=None, at=now())


def appoint(member, kind, since="2026-01-01", short="东一"):
    return take_post(member, unit(short), kind, since=date.fromisoformat(str(since)), basis="批复", by=None)


def take_part(*names, short="樵园花园"):
    """Let these members take part in a 功能型 branch. 冼婉仪 is a participant of 樵园花园 already."""
    for name in names:
        enter(member(name), FactKind.PARTICIPATION, "2026-05-01", place=unit(short))
