"""What is kept of the town's calendar and what is read anew agree, for everybody, whatever was done in between."""

import random
from datetime import timedelta
from itertools import count

import pytest
from sqlalchemy import delete, or_, select, update

from tests.calendar.conftest import at, invited, published, soon
from tests.cast import account, one
from tests.turns import turn
from xiqiao.accounts.grant_queries import with_grants
from xiqiao.calendar.agenda_criteria import AgendaCriteria, Scope
from xiqiao.calendar.agenda_queries import GATHERED_LAYERS, lines
from xiqiao.calendar.models import OUTREACH, Audience, Event, EventState, Kind, event_to_kind
from xiqiao.calendar.series import Series
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.transactions import reading
from xiqiao.organisation.models import Unit

pytestmark = pytest.mark.both_engines

#: The demonstration holds series and visits of its own on these days.
FIRST, LAST = soon(3), soon(33)
#: The office, a clerk and a member.
PEOPLE = ("lin", "feng", "hebo")
number, chance = count(1), random.Random(f"acts in turn {turn()}")


def any_event():
    return chance.choice(db.session.scalars(select(Event.id).where(Event.day.between(FIRST, LAST))).all())


def branch():
    """One of three, as it is called now."""
    names = or_(*(Unit.short_name.startswith(name) for name in ("东一", "东二", "西一")))
    return chance.choice(db.session.scalars(select(Unit.short_name).where(names)).all())


def change(**values):
    db.session.execute(update(Event).where(Event.id == any_event()).values(**values))


def an_event():
    published(branch(), FIRST, title=f"第{next(number)}次活动")


def one_for_invited_people():
    published(branch(), FIRST, title=f"商量{next(number)}", **invited("何炳坤"))


def a_visit_of_a_team_is_none_or_one_again():
    """What only invited people may know of otherwise."""
    closed = select(Event.id).where(Event.day.between(FIRST, LAST), Event.audience == Audience.INVITED)
    event_id = chance.choice(db.session.scalars(closed).all())
    gone = db.session.execute(delete(event_to_kind).where(event_to_kind.c.event_id == event_id))
    if not gone.rowcount:
        kind = one(Kind, key=OUTREACH).id
        db.session.execute(event_to_kind.insert().values(event_id=event_id, kind_id=kind))


def one_is_called_off():
    change(state=EventState.CANCELLED, reason="台风", published_at=now())


def one_is_taken_back():
    change(state=EventState.DRAFT, published_at=None, reason="")


def another_title():
    change(title=f"改名{next(number)}")


def another_day():
    day = FIRST + timedelta(days=chance.randint(0, 30))
    change(day=day, last_day=day, starts_at=at(day), ends_at=at(day, "16:00"))


def only_for_invited_people():
    change(audience=Audience.INVITED, capacity=None)


def a_unit_is_called_otherwise():
    name = branch()
    db.session.execute(update(Unit).where(Unit.short_name == name).values(short_name=f"{name[:2]}{next(number)}"))


def a_series_is_called_otherwise():
    db.session.execute(update(Series).values(title=Series.title + str(next(number))))


ACTS = (
    an_event,
    one_for_invited_people,
    a_visit_of_a_team_is_none_or_one_again,
    a_visit_of_a_team_is_none_or_one_again,
    one_is_called_off,
    one_is_taken_back,
    another_title,
    another_day,
    only_for_invited_people,
    a_unit_is_called_otherwise,
    a_series_is_called_otherwise,
)


def viewer(login):
    return viewer_of(with_grants(account(login), FIRST))


def told(somebody, scope):
    """All that a page could say of the lines that this viewer has."""
    return [
        (
            line.title,
            line.start_text(),
            line.place_label,
            line.units_text,
            line.circle,
            line.own_event and line.own_event.id,
            line.event_id,
        )
        for line in lines(AgendaCriteria(somebody, scope, FIRST, LAST))
    ]


def differing():
    """Whose calendar is another where it is kept than where it is read anew, as for those who write."""
    results = {}
    for only in (True, False):
        db.session.rollback()
        with reading(only=only):
            people = {login: viewer(login) for login in PEOPLE}
            results[only] = {
                (login, scope): told(people[login], scope) for login in PEOPLE for scope in GATHERED_LAYERS
            }
            db.session.rollback()
    return [key for key, said in results[True].items() if said != results[False][key]]


def test_what_is_kept_is_what_would_be_read(context):
    acts = [one_for_invited_people, *chance.sample(ACTS * 2, len(ACTS) * 2)]
    for place, act in enumerate(acts):
        act()
        db.session.commit()
        assert differing() == [], [each.__name__ for each in acts[: place + 1]]


def test_what_the_office_sees_is_kept_for_nobody_else(context):
    published("西一", FIRST, title="商量人选", **invited("何炳坤"))
    db.session.rollback()
    with reading():
        asked = ("lin", "mai", "hebo", "lin", "mai")
        seen = [(login, "商量人选" in [line[0] for line in told(viewer(login), Scope.TOWN)]) for login in asked]
        db.session.rollback()
    assert seen == [("lin", True), ("mai", False), ("hebo", True), ("lin", True), ("mai", False)]
