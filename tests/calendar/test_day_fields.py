"""A day is seen before it is chosen: its words beside each field, and a month to pick from with what stands against it."""

import re
from datetime import UTC, date, datetime
from functools import partial

import pytest
from sqlalchemy import select
from werkzeug.datastructures import MultiDict

from tests.actions import cancel_event
from tests.calendar.conftest import coming_day_off, loaded, published, unit_named
from xiqiao.calendar import date_views, day_fields
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.day_fields import PickedDayField
from xiqiao.calendar.free_days import DaySearch, days_to_choose
from xiqiao.calendar.models import Audience, Kind
from xiqiao.calendar.viewers import viewer_of, viewer_of_member
from xiqiao.core import clock, fields
from xiqiao.core.db import db
from xiqiao.core.exceptions import refusal_of
from xiqiao.core.filters import QueryForm
from xiqiao.members.models import Member
from xiqiao.resources.models import Lecturer, Place

#: A Friday without a feast in a month for which nothing is planned yet.
DAY = date(2030, 3, 15)

# -- beside a field


@pytest.mark.parametrize(
    ("which", "typed", "words"),
    [
        ("coming", "2027-2-6", "2027年2月6日（周六） 休 春节"),
        ("coming", "2026-2-14", "2026年2月14日（周六） 班"),
        ("coming", "2027-7-1", "2027年7月1日（周四） 建党节"),
        ("coming", "2027-2", ""),
        ("coming", "", ""),
        ("past", "2026-2-17", "2026年2月17日（周二）"),
        ("planned", "2150-1-1", "2150年1月1日（周四）"),
    ],
)
@pytest.mark.parametrize("engine", ["sqlite"], indirect=True)
def test_a_typed_day_is_said_in_words(visitor, which, typed, words):
    page = visitor("hebo").open(f"/calendar/days/words/{which}?on_whatever={typed}")
    assert " ".join(re.sub("<[^>]+>", "", page.html).split()) == words


def test_the_words_guess_a_missing_year_as_the_field_does(visitor, monkeypatch):
    monkeypatch.setattr(date_views, "today", lambda: date(2026, 12, 23))
    hebo = visitor("hebo")
    for which, year in (("planned", 2027), ("coming", 2026)):
        assert f"{year}年8月2日" in hebo.open(f"/calendar/days/words/{which}?day=8-2"), which


# -- a month to pick from


@pytest.fixture
def facts(person):
    """What is said of a day to whoever looks for one: sign → words, with ! where it stands against the day."""

    def read(on, *units, who="feng", **search):
        wanted = DaySearch([unit_named(name) for name in units], **search)
        (choice,) = days_to_choose(wanted, viewer_of(person(who)), on, on)
        return {fact.subject: f"{'!' * fact.is_clash}{fact.text}" for fact in choice.facts}

    return read


def test_a_day_says_what_the_same_people_have_then(publish, repeat, facts):
    assert facts(DAY, "东一") == {"人": "都有空"}
    publish("西一", DAY, title="别人的")
    publish("东一", DAY, title="七天的", ends="160:00", theme="三会一课")
    cancel_event(publish("东一", DAY, title="取消的", theme="三会一课"), "停办")
    publish("西樵镇", DAY, title="自愿的", audience_kind=Audience.OPEN)
    publish("东一", DAY, title="为别人办的", audience=["西一"])
    publish("东一", DAY, title="日子待定的", theme="听红色党课").is_provisional = True
    assert facts(DAY, "东一") == {"人": "都有空"}
    own_event = publish("东一", DAY, title="党课")
    assert facts(DAY, "东一") == {"人": "!14:30–16:00 党课"}
    assert facts(DAY, "东一", except_id=own_event.id) == {"人": "都有空"}
    for name in ("樵东村", "西樵镇"):
        publish(name, DAY, title=f"{name}大会", starts="9:00", ends="10:00")
    assert facts(DAY, "东一") == {"人": "!09:00–10:00 樵东村大会；09:00–10:00 西樵镇大会，另有 1 项"}
    assert facts(DAY, "樵东村") == facts(DAY, "东一"), "a village's people are those of its branches"
    days = days_to_choose(DaySearch(), viewer_of_member(None), DAY, date(2030, 3, 16))
    assert [(day.is_free, day.description) for day in days] == [(True, "上班"), (False, "周末")]


def test_the_month_is_fetched_again_for_the_hall_and_the_hours_of_the_form(visitor, in_db):
    with in_db:
        event = published("东一", DAY, title="读书会", place=db.session.scalar(select(Place)))
        hall, own = f"place_id={event.place_id}", f"unit={event.unit_id}"
        other, itself = f"unit={published('西一', DAY).unit_id}", f"event={event.id}"
        long_event = published("东一", date(2030, 3, 14), starts="9:00", ends="15:00", place=event.place).id
    feng = visitor("feng")
    for asked, signs in (
        (f"starts=13:00&{hall}", ["地"]),
        (f"starts=12:30&{hall}&turn-to=2030-13", []),
        (f"{own}&{hall}", ["人", "地"]),
        (itself, []),
        (f"starts=15:00&ends=01:00&{hall}", ["地"]),
        (f"starts=9:00&ends=&event={long_event}&audience_units=", ["地"]),  # 改期 keeps the length
        (f"audience_units={10**20}", []),
        (other, []),  # not hers to plan for
    ):
        page = feng.open(f"/calendar/days/pick?day={DAY}&{asked}")
        assert re.findall(r'clash"><i>(.)</i>14:30', page.html) == signs, asked


def test_a_branch_learns_how_many_are_invited_elsewhere_and_to_what_only_if_it_may(publish, facts):
    other_members = select(Member).where(Member.branch_id == unit_named("东一").id, Member.name != "冯月好")
    guests = list(db.session.scalars(other_members.limit(3)))
    invited = {"audience_kind": Audience.INVITED, "invitees": guests}
    event = publish("樵西村", DAY, title="只请几位", **invited)
    cancel_event(publish("樵西村", DAY, **invited), "停办")
    assert facts(DAY, "东一", except_id=event.id) == {"人": "都有空"}
    assert facts(DAY, "东一") == {"人": "!有 3 人没空"}
    assert facts(DAY, "东一", who="zhou") == {"人": "!14:30–16:00 只请几位，3 人去"}
    assert facts(DAY, "西樵镇", who="zhou") == {"人": "都有空"}, "three of a town are no reason"
    publish("樵西村", DAY, title="直联", kinds=["outreach"], starts="9:00", **invited)
    assert facts(DAY, "东一") == {"人": "!09:00–16:00 直联，3 人去；有 3 人没空"}


def test_hall_and_lecturer_are_free_at_other_hours(publish, facts):
    hall, lecturer = db.session.scalar(select(Place).limit(1)), db.session.scalar(select(Lecturer).limit(1))
    event = publish("西一", DAY, title="读书会", place=hall, lecturer=lecturer)
    both = {"place_id": hall.id, "lecturer_id": lecturer.id}
    assert facts(DAY, **both) == {"地": "!14:30–16:00 读书会", "讲": "!14:30–16:00 读书会"}
    for minutes in ((780, 870), (960, 1080)):  # until it begins, and from its end on
        assert facts(DAY, **both, minutes=minutes) == {"地": "空着", "讲": "有空"}, minutes
    assert facts(DAY, place_id=hall.id + 1, lecturer_id=lecturer.id) == {"地": "空着", "讲": "!14:30–16:00 读书会"}
    event.audience = Audience.INVITED
    assert facts(DAY, place_id=hall.id) == {"地": "!14:30–16:00 已有安排"}
    cancel_event(event, "停办")
    publish("西一", DAY, place=hall, starts="20:00", ends="24:30")
    assert (
        facts(DAY, place_id=hall.id, minutes=(540, 660)) == facts(date(2030, 3, 16), place_id=hall.id) == {"地": "空着"}
    )
    training = publish("西一", DAY, place=hall, ends="40:00")
    assert facts(DAY, place_id=hall.id, minutes=(0, 60))["地"].startswith("!14:30至"), "it takes its days whole"
    training.is_provisional = True
    assert facts(DAY, place_id=hall.id) == {"地": "!20:00至3月16日 周六 00:30 十二月主题党日"}


#: When the days of these tests lie ahead.
IN_2026 = datetime(2026, 12, 23, tzinfo=UTC)


class Form(QueryForm):
    day = PickedDayField("日期")
    opened = fields.field_of(Place.opened_on)


@pytest.mark.parametrize(
    ("typed", "picked", "was", "found"),
    [
        ("2027-3-1", None, None, date(2027, 3, 1)),  # a page without days to pick
        ("2027-03-01", "2027-03-01", "2027-03-01", date(2027, 3, 1)),
        ("2027-03-01", "2027-03-09", "2027-03-01", date(2027, 3, 9)),
        ("2027-3-9", "2027-03-01", "2027-03-01", date(2027, 3, 9)),
        ("2027-3-9", "2027-03-09", "2027-03-01", date(2027, 3, 9)),
        ("", "2027-03-09", "", date(2027, 3, 9)),
        ("", "2027-03-09", "2027-03-09", None),  # the proposed day was emptied
        ("2027-3-8", "2027-03-09", "2027-03-01", "写的是2027-3-8，点的是3月9日 周二，请只留一个。"),
        ("2027-3-8", "x", "2027-03-01", None),
    ],
)
def test_what_was_changed_counts_the_typed_day_or_the_picked_one(app, monkeypatch, typed, picked, was, found):
    monkeypatch.setattr(clock, "now", lambda: IN_2026)
    values = {"day": typed, "day-picked": picked, "day-was": was}
    form = Form(MultiDict({name: value for name, value in values.items() if value is not None}))
    form.validate()
    assert (form.day.errors[0] if form.day.errors and isinstance(found, str) else form.day.data) == found


def test_a_day_without_its_year_lies_ahead_in_a_plan(app, monkeypatch):
    monkeypatch.setattr(fields, "today", lambda: date(2026, 12, 23))
    assert Form(MultiDict({"day": "8月2日"})).day.data == date(2027, 8, 2)
    assert Form(MultiDict({"opened": "8月2日"})).opened.data == date(2027, 8, 2)


def test_a_past_day_is_asked_about_and_a_holiday_only_while_it_is_to_come(context, monkeypatch):
    monkeypatch.setattr(day_fields, "today", lambda: date(2026, 10, 2))
    for refuse, day, text in (
        (day_fields.refuse_unlikely_year, date(2026, 10, 2), ""),
        (day_fields.refuse_unlikely_year, date(2026, 1, 5), "2026年1月5日已经过去，是不是2027年？"),
        (day_fields.refuse_unlikely_year, date(2026, 10, 1), "2026年10月1日已经过去。"),
        (day_fields.refuse_day_off, date(2026, 10, 2), "国庆节放假，还是这一天吗？"),
        (day_fields.refuse_day_off, date(2026, 10, 1), ""),
    ):
        refusal = refusal_of(partial(refuse, day, is_meant=False))
        assert (text in refusal, bool(refusal)) == (True, bool(text)), day


# -- planning

NEW = "/calendar/events/new?unit={}"


@pytest.fixture
def plan(in_db):
    """The address of the form for a new event of 东一, and what it takes."""
    unit, kind = in_db(lambda: (unit_named("东一").id, db.session.scalars(select(Kind.id).limit(1)).one()))
    return NEW.format(unit), {"title": "节日慰问", "kinds": str(kind), "starts": "9:00", "place_words": "祠堂"}


@pytest.mark.parametrize("engine", ["sqlite"], indirect=True)
def test_planning_on_a_holiday_is_asked_about_once(visitor, plan, in_db):
    feng, (url, said), holiday = visitor("feng"), plan, coming_day_off()
    refusal = feng.fill_in(url, status=422, day=holiday, **said)
    assert short_day(holiday) in refusal
    assert "放假，还是这一天吗？" in refusal
    free = re.search(r'name="day-instead" value="([\d-]+)"', refusal.html)[1]
    assert date.fromisoformat(free) > holiday
    moved = feng.submit(refusal, url, status=303, **{"day-instead": free})
    assert short_day(date.fromisoformat(free)) in feng.open(moved.location)
    kept = feng.submit(refusal, url, status=303, is_off="y")
    edit = f"{kept.location}/edit"
    feng.fill_in(edit, title="节日走访")
    assert "节日走访，" not in feng.open(f"/calendar/days/{holiday.year}")  # nor after the notice
    feng.fill_in(f"{moved.location}/edit", day=holiday, is_off="y")
    assert in_db(lambda: loaded(int(moved.location.rsplit("/")[-1])).day_off) == holiday


@pytest.mark.parametrize("engine", ["sqlite"], indirect=True)
def test_the_month_is_turned_without_a_script_and_nothing_is_saved_or_lost(visitor, plan):
    feng, (url, said), day = visitor("feng"), plan, date(clock.today().year + 1, 3, 16)
    page = feng.fill_in(url, status=200, **said, **{"turn-to": f"{day.year}-03"})
    assert f"{day.year}年3月" in page
    assert 'value="节日慰问"' in page
    assert "请更正" not in page
    assert f'value="{day}"' in page
    response = feng.submit(page, url, status=303, **{"day-picked": day})
    assert short_day(day) in feng.open(response.location)
    for part in ("edit", "move"):
        feng.fill_in(f"{response.location}/{part}", status=200, starts="8:00", **{"turn-to": f"{day.year}-04"})
