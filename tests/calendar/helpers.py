"""Days, plans and events for tests of the calendar, and checks of its pages."""

import gzip
import re
from contextvars import Context
from dataclasses import replace
from datetime import date, timedelta

import segno
from sqlalchemy import bindparam, delete, select, update
from sqlalchemy.orm import joinedload

from tests.support import cast
from tests.support.actions import edit_event, move_event, plan_event, publish_event
from tests.support.cast import account, member, one
from tests.support.days import soon
from tests.support.visitor import Visitor
from xiqiao.accounts.cards.actions import issue_card
from xiqiao.calendar.bulk.actions import store_act
from xiqiao.calendar.bulk.models import ActKind
from xiqiao.calendar.days.holidays import _bundled_notices
from xiqiao.calendar.days.recurrence import Repeat, RepeatRule
from xiqiao.calendar.days.working_days import days_between, days_off_by_law
from xiqiao.calendar.events.plan import Plan, plan_of
from xiqiao.calendar.guides.actions import guide_of, publish_guide, save_guide
from xiqiao.calendar.models import Audience, Event, EventChange, EventUnit, Kind, Theme
from xiqiao.calendar.queries import WHOLE_EVENTS, changes_of
from xiqiao.core.clock import now, start_of_day, today
from xiqiao.core.db import db
from xiqiao.core.lookups import with_key
from xiqiao.jobs.worker import run_next_job
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact
from xiqiao.organisation.models import Ending
from xiqiao.resources.models import Lecturer, Route, Stop

#: Series of these tests are planned on this day, and begin with the month after it.
AUGUST, SEPTEMBER = date(2026, 8, 25), date(2026, 9, 1)
YEAR_END = date(2026, 12, 31)
FIFTH = RepeatRule(Repeat.MONTHLY_DAY, day=5)
THURSDAYS = RepeatRule(Repeat.WEEKLY, weekday=3)


#: These statements are built once, since tests run them thousands of times. Test events have few people, units and
#: files, so one joined query is faster than a query for each relationship.
THEME = select(Theme).where(Theme.name == bindparam("name"))
KINDS = select(Kind).where(Kind.key.in_(bindparam("keys", expanding=True)))
SHOWN = (Event.unit, Event.theme, Event.place, Event.lecturer, Event.kinds, Event.files, Event.invitees)
EVENT = with_key(select(Event)).options(
    *map(joinedload, SHOWN),
    joinedload(Event.route).selectinload(Route.stops).joinedload(Stop.place),
    joinedload(Event.parts).joinedload(EventUnit.unit),
)


DAYS_OFF = {day for year in range(3) for day in days_off_by_law(today().year + year)}
DAYS_OFF |= {date.fromisoformat(day) for rows in _bundled_notices().values() for day, kind, _ in rows if kind == "off"}


def week_without_holiday(days):
    """Return the first day, at least `days` ahead, that begins eight days without a holiday. Forms ask about holidays."""
    day = soon(days)
    return week_without_holiday(days + 1) if DAYS_OFF.intersection(days_between(day, day + timedelta(days=7))) else day


def coming_day_off():
    """Return a coming weekday that is off, and has a working day after it."""
    found = (day for day in sorted(DAYS_OFF) if day > soon(20) and day.weekday() < 4)
    return next(day for day in found if day + timedelta(days=1) not in DAYS_OFF)


def invited(*names):
    """Return the arguments of `drawn_up` for a meeting of these people."""
    return {"audience": (), "audience_kind": Audience.INVITED, "invitees": list(map(member, names))}


def whole_days(count=1):
    """Return the arguments of `drawn_up` for an event without hours."""
    return {"starts": "0:00", "ends": f"{count * 24}:00", "is_whole_day": True}


def lecturer_named(name):
    return one(Lecturer, name=name)


def minutes(clock):
    hours, past = map(int, clock.split(":"))
    return hours * 60 + past


def at(day, clock="14:30"):
    return start_of_day(day) + timedelta(minutes=minutes(clock))


def told_of(event):
    """Return a text for each change of an event, oldest first: the actor, the kind, the former day and the sentence."""
    return [
        f"{row.by_name}{row.what.label}{row.old_day or ''}|{row.sentence}" for row in reversed(changes_of(event.id))
    ]


def events_of(series, unit=None):
    """Return the events of a series in order, with all that their pages show; of one unit, or of all."""
    query = (
        select(Event).where(Event.series_id == series.id).options(*WHOLE_EVENTS).order_by(Event.unit_id, Event.nominal)
    )
    if unit is not None:
        query = query.where(Event.unit_id == cast.unit(unit).id)
    return list(db.session.scalars(query, execution_options={"populate_existing": True}).unique())


def loaded(key):
    """Return the event with all that its page shows."""
    return db.session.scalars(EVENT, {"key": key}, execution_options={"populate_existing": True}).unique().one()


def drawn_up(
    unit="东一",
    day=None,
    *,
    theme="主题党日",
    kinds=("party_day",),
    starts="14:30",
    ends="16:00",
    audience=None,
    audience_kind=Audience.UNITS,
    **more,
):
    """Return a plan with defaults: `drawn_up("东一", title="…", theme="主题党日", …)`."""
    place = cast.unit(unit)
    day = day or soon(7)
    for_units = [cast.unit(name) for name in audience] if audience is not None else [place]
    return Plan(
        **{
            "title": "十二月主题党日",
            "theme": db.session.scalars(THEME, {"name": theme}).one(),
            "unit": place,
            "kinds": list(db.session.scalars(KINDS, {"keys": kinds})),
            "audience": audience_kind,
            "audience_units": for_units,
            "starts_at": at(day, starts),
            "ends_at": at(day, ends),
            "place_words": "东一党群服务站",
            **more,
        }
    )


def published(*args, **more):
    """Plan and publish an event, with the arguments of `drawn_up`."""
    event = plan_event(drawn_up(*args, **more))
    publish_event(event)
    key = event.id
    db.session.commit()
    return loaded(key)


def open_day(unit, since, until, **more):
    """Publish an event that takes place on some day of this period (日子待定)."""
    event = published(unit, since, **whole_days((until - since).days + 1), **more)
    event.is_provisional = True
    key = event.id
    db.session.commit()
    return loaded(key)


def edit(event, reason="", by=None, **values):
    edit_event(event, replace(plan_of(event), **values), reason=reason, version=event.version, by=by)


def put_off(event, day, starts="14:30", ends="16:00", **more):
    move_event(event, at(day, starts), at(day, ends), "台风", **more)


def publish_topic(day, topic):
    """Publish or correct the theme of this day's month."""
    old = guide_of(day.year, day.month)
    guide = save_guide(day.year, day.month, {"topic": topic}, version=old and old.version, by=account("lin"))
    if guide.published_at is None:
        publish_guide(guide, by=account("lin"), at=now())
    return guide


def card_path(name="何炳坤"):
    return "/c/" + issue_card(member(name), by=account("lin"), at=now()).code


def dissolve(name, on):
    unit = cast.unit(name)
    unit.ended_on, unit.ending, unit.ending_basis = on, Ending.DISSOLVED, "批复"
    return unit


def close(resource, on):
    resource.closed_on, resource.closing_reason = on, "停用"


def hush():
    """Remove all reminders that the demo's own events would cause."""
    db.session.execute(delete(EventChange))
    db.session.execute(
        update(Event).values(wants_reply=False, audience=Audience.INVITED, capacity=None, lecturer_id=None)
    )
    db.session.commit()


def bring_home():
    """Let no member of the cast be away (外出流动), so that everybody is reminded, and ticked by 全选."""
    db.session.execute(delete(Fact).filter_by(kind=FactKind.AWAY))


def run_jobs():
    db.session.commit()
    while run_next_job():
        pass


def pictures_on(page):
    return [image["src"] for image in page.document.all("img")]


def is_thumbnail(person, path):
    return len(person.open(path).response.data) < len(person.open(path.partition("?")[0]).response.data)


def qr_code(url):
    return segno.make(url, micro=False).svg_data_uri(scale=3, light="#fff")


def assert_light(reader, page):
    """Check that a page suits an old phone: at most 800 elements, and 14 KB gzipped together with its style sheet."""
    url = re.search(r'/assets/[^"]+app\.css', page.html)[0]
    style = apart(reader.client.get, url, headers={"Accept-Encoding": "gzip"})
    assert len(gzip.compress(page.html.encode(), compresslevel=9)) + len(style.data) <= 14 * 1024
    assert len(page.document.elements) <= 800


def act_begun():
    """Return a bulk act in which 冯月好 moves one event to another place."""
    event, by = published("东一"), account("feng")
    told = {"what": event.title, "title": event.title, "day": None, "hours": "", "where": "", "wants_reply": False}
    asked = {"place_id": 0, "place_words": "祠堂", "where": "祠堂", "told": told, "signed": "东一"}
    return store_act(ActKind.PLACE, [(event.id, event.unit_id)], title="换到祠堂", by=by, at=now(), asked=asked)


class Apart(Visitor):
    """Visitor whose requests run in their own context and transaction, apart from those of the test."""

    def sign_in_as(self, *args, **more):
        return apart(super().sign_in_as, *args, **more)

    def open(self, *args, **more):
        return apart(super().open, *args, **more)

    def submit(self, *args, **more):
        return apart(super().submit, *args, **more)

    def post(self, *args, **more):
        return apart(super().post, *args, **more)


def apart(action, *args, **more):
    """Commit what the test has prepared, and run a request outside its context."""
    db.session.commit()
    db.session.expire_all()
    return Context().run(action, *args, **more)
