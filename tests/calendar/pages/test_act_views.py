"""一起办的 from the first press to 撤回, as the office, its members and their phones see it."""

import re
from datetime import timedelta

import pytest

from tests.calendar.conftest import events_of, loaded, unit_named
from tests.calendar.pages.conftest import SOON
from tests.calendar.subscriptions.conftest import feed, read
from tests.calendar.test_holidays import enter
from tests.cast import one
from xiqiao.calendar.act_models import Act
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.feeds import FeedKind
from xiqiao.calendar.queries import hall_of
from xiqiao.core.clock import today
from xiqiao.core.dates import later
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
    hall = hall_of(unit_named("东一"))
    event, path = publish("东一", SOON, place=hall, place_words="").id, f"/places/{hall.id}/close"
    lin = visitor("lin")
    refusal = lin.fill_in(path, status=422, reason="危房")
    assert "处安排要用到，请先改好" in refusal
    (link,) = [a["href"] for a in refusal.document.all("a") if "/acts/new/place" in a["href"]]
    other = hall_of(unit_named("樵东村"))
    assert f"换到{other.name}，东一" in lin.open(lin.fill_in(link, place_id=other.id).location)
    assert loaded(event).place == other
    one(Act).at -= timedelta(days=1)
    db.session.commit()
    assert "/calendar/acts/1" not in lin.open("/calendar/month").html, "the calendar leads to it for a day"
    lin.fill_in(path, reason="危房")
