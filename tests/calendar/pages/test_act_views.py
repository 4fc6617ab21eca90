"""一起办的 from the first press to 撤回, as the office, its members and their phones see it."""

import re

import pytest

from tests.actions import cancel_event
from tests.calendar.conftest import events_of, loaded, unit_named
from tests.calendar.pages.conftest import SOON
from tests.calendar.subscriptions.conftest import feed, read
from tests.calendar.test_holidays import enter
from tests.cast import one
from xiqiao.calendar.act_models import Act
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.feeds import FeedKind
from xiqiao.calendar.planning_queries import hall_of
from xiqiao.core.clock import today
from xiqiao.core.dates import ONE_DAY, later
from xiqiao.core.db import db
from xiqiao.jobs.worker import run_next_job

#: What a feed says of each version of an event.
VERSION = re.compile(r"^(SEQUENCE|DTSTAMP|LAST-MODIFIED):(.*)\r\n", re.MULTILINE)


@pytest.fixture
def party_day(repeat):
    """A party day of three branches, in a month or two."""
    on = today()
    series = repeat("西樵镇", units=["东一", "东二", "西一"], since=later(on, months=1), on=on, wants_reply=True)
    return [event.id for event in events_of(series) if event.nominal == events_of(series)[0].nominal]


def work():
    db.session.rollback()
    while run_next_job():
        pass


def test_a_typhoon_that_did_not_come(visitor, app, party_day):
    event = loaded(party_day[0])
    uid, day, line = event.uid, event.day, f"/calendar/day/{event.day:%Y/%-m/%-d}?scope=town&series={event.series_id}"
    path, address = f"/calendar/events/{event.id}", f"/feeds/{feed(FeedKind.PERSONAL).code}.ics"
    db.session.commit()
    zhou, hebo, program = visitor("zhou"), visitor("hebo"), app.test_client()
    hebo.post(f"{path}/reply", answer="attend")

    def seen():
        """His phone; whether his answer counts; how his reminders are headed."""
        heads = re.findall(rf'>(\w+)</span>\s*<a href="{path}"', hebo.open("/calendar/bell").html)
        entry = read(program, address).text.partition(f"UID:{uid}")[2].partition("END:VEVENT")[0]
        return entry, "<b>1</b> 参加" in zhou.open(f"{path}/replies").html, heads

    calendar, is_answered, _ = seen()
    assert is_answered

    tab = re.search(r'href="(/calendar/acts/new/move[^"]+)"', zhou.open(line).html)[1].replace("&amp;", "&")
    done = zhou.fill_in(tab).location
    work()
    new = loaded(event.id).day
    moved, is_answered, heads = seen()
    assert {loaded(key).day for key in party_day} == {new} != {day}
    assert f"改到：{short_day(new)} 14:30–16:00\n地点：东一党群服务站\n请重新回复" in zhou.open(done)
    assert (f"{new:%Y%m%d}T" in moved, is_answered, heads) == (True, False, ["已改期"])

    assert done in zhou.open("/calendar/month").html, "the calendar leads to it"
    assert done not in zhou.open("/").html, "nothing is to be done"
    assert "/calendar/acts" in visitor("lin").open(tab).html, "instead of the day from which they were moved"
    assert done in visitor("lin").open("/calendar/acts").html
    assert done not in visitor("wen").open("/calendar/acts").html
    zhou.post(f"{done}/taking-back")
    work()
    assert done not in zhou.open("/calendar/month").html
    back, is_answered, heads = seen()
    assert VERSION.sub("", back) == VERSION.sub("", calendar)
    assert sequences(back) > sequences(moved) > sequences(calendar)
    assert (is_answered, heads) == (True, ["恢复"]), "told once, and no more that it was moved"

    enter(day.year, f"春节：{day.month}月{day.day}日放假。")
    db.session.commit()
    work()
    assert {(loaded(key).day != day, loaded(key).is_own_way) for key in party_day} == {(True, False)}


def sequences(calendar):
    return sum(int(number) for name, number in VERSION.findall(calendar) if name == "SEQUENCE")


def test_a_place_closes_after_what_is_planned_there_has_moved(visitor, publish):
    hall, other = (hall_of(unit_named(name)) for name in ("东一", "樵东村"))
    event, path, lin = publish("东一", SOON, place=hall), f"/places/{hall.id}/close", visitor("lin")
    refusal = lin.fill_in(path, status=422, reason="危房")
    (link,) = [a["href"] for a in refusal.document.all("a") if "/acts/new/place" in a["href"]]
    lin.fill_in(link, place_id=other.id)
    assert loaded(event.id).place == other
    lin.fill_in(path, reason="危房")


def test_acts_are_seen_by_whoever_did_them_or_could_have_and_the_calendar_offers_ones_last_for_a_day(visitor, publish):
    people = {login: visitor(login) for login in ("lin", "wen", "feng", "jie")}
    for login, unit in (("feng", "东一"), ("feng", "东一"), ("lin", "东二"), ("jie", "西一")):
        people[login].fill_in(f"/calendar/acts/new/cancel?chosen={publish(unit, SOON).id}")
    one(Act, id=4).unit = unit_named("机关一支部")
    one(Act, id=3).at -= ONE_DAY
    db.session.commit()
    for login, listed, last in (("lin", "4321", ""), ("wen", "321", ""), ("feng", "21", "2"), ("jie", "4", "4")):
        for path, acts in (("acts", listed), ("month", last)):
            assert (
                "".join(re.findall(r'href="/calendar/acts/(\d)"', people[login].open(f"/calendar/{path}").html)) == acts
            )
        people[login].open(f"/calendar/acts/{listed[0]}")
    for stranger in (people["jie"], visitor("hebo")):
        stranger.open("/calendar/acts/1", status=403)
        stranger.open("/calendar/acts/1/progress", status=403)
        stranger.post("/calendar/acts/1/taking-back", status=403)


def test_the_page_of_an_act_names_what_was_left_what_lacks_a_hall_and_what_did_not_come_back(visitor, publish):
    hall, lin = hall_of(unit_named("东一")), visitor("lin")
    events = roofless, edited, _, open_day = [publish(unit, SOON) for unit in ("东一", "东二", "东二", "西一")]
    roofless.place, open_day.is_provisional = hall, True
    publish("东二", SOON + ONE_DAY, place=hall)
    done = lin.fill_in(
        f"/calendar/acts/new/move?chosen={','.join(str(event.id) for event in events)}", day=SOON + ONE_DAY
    ).location
    assert re.search(
        "单位：东一、东二 东一的地点或讲师另行通知。.* 还要补 东一 地点待定.* 没有动 1 项 西一 具体",
        lin.open(done).words,
    )
    cancel_event(roofless, "停电")
    edited.place_words = "祠堂"
    db.session.commit()
    lin.post(f"{done}/taking-back")
    assert re.search(
        "已撤回，1 项和原来一样。.*撤回时没有动 1 项 东一 .* 只改回一部分 1 项 东二 ", lin.open(done).words
    )
