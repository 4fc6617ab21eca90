"""一起办的 from the first press to 撤回, as the office, its members and their phones see it."""

import re

import pytest

from tests.actions import cancel_event
from tests.calendar.conftest import events_of, loaded, published, run_jobs
from tests.calendar.notice_texts import enter_notice
from tests.calendar.pages.conftest import SOON
from tests.calendar.subscriptions.conftest import subscribed
from tests.cast import one, unit
from tests.visitor import links_on
from xiqiao.calendar.act_models import Act
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.feeds import FeedKind
from xiqiao.calendar.planning_queries import hall_of
from xiqiao.core.clock import today
from xiqiao.core.dates import ONE_DAY, later

#: What a feed says of each version of an event.
VERSION = re.compile(r"^(SEQUENCE|DTSTAMP|LAST-MODIFIED):(.*)\r\n", re.MULTILINE)


@pytest.fixture
def party_day(repeat):
    """A party day of three branches, in a month or two."""
    on = today()
    series = repeat("西樵镇", units=["东一", "东二", "西一"], since=later(on, months=1), on=on, wants_reply=True)
    return [event.id for event in events_of(series) if event.nominal == events_of(series)[0].nominal]


def test_a_move_of_many_and_its_undoing_reach_phones_replies_and_reminders(visitor, party_day):
    event = loaded(party_day[0])
    uid, day, line = event.uid, event.day, f"/calendar/day/{event.day:%Y/%-m/%-d}?scope=town&series={event.series_id}"
    path, address = f"/calendar/events/{event.id}", f"/feeds/{subscribed(FeedKind.PERSONAL).code}.ics"
    zhou, hebo = visitor("zhou"), visitor("hebo")
    hebo.post(f"{path}/reply", answer="attend")

    def seen():
        """His phone; whether his answer counts; how his reminders are headed."""
        heads = re.findall(rf'>(\w+)</span>\s*<a href="{path}"', hebo.open("/calendar/bell").html)
        entry = visitor().open(address).response.text.partition(f"UID:{uid}")[2].partition("END:VEVENT")[0]
        return entry, "<b>1</b> 参加" in zhou.open(f"{path}/replies"), heads

    calendar, is_answered, _ = seen()
    assert is_answered

    tab = links_on(zhou.open(line), "/calendar/acts/new/move")[0]
    done = zhou.fill_in(tab).location
    run_jobs()
    new = loaded(event.id).day
    moved, is_answered, heads = seen()
    assert {loaded(key).day for key in party_day} == {new} != {day}
    assert f"改到：{short_day(new)} 14:30–16:00\n地点：东一党群服务站\n请重新回复" in zhou.open(done)
    assert (f"{new:%Y%m%d}T" in moved, is_answered, heads) == (True, False, ["已改期"])

    assert done in zhou.open("/calendar/month"), "the calendar leads to it"
    assert "/calendar/acts" in zhou.open(tab), "instead of the day from which they were moved"
    zhou.post(f"{done}/taking-back")
    run_jobs()
    assert done not in zhou.open("/calendar/month")
    back, is_answered, heads = seen()
    assert VERSION.sub("", back) == VERSION.sub("", calendar)
    assert sequences(back) > sequences(moved) > sequences(calendar)
    assert (is_answered, heads) == (True, ["恢复"]), "told once, and no more that it was moved"

    enter_notice(day.year, f"春节：{day.month}月{day.day}日放假。")
    run_jobs()
    assert {(loaded(key).day != day, loaded(key).is_own_way) for key in party_day} == {(True, False)}


def sequences(calendar):
    return sum(int(number) for name, number in VERSION.findall(calendar) if name == "SEQUENCE")


def test_a_place_closes_after_what_is_planned_there_has_moved(visitor):
    hall, other = (hall_of(unit(name)) for name in ("东一", "樵东村"))
    event, path, lin = published("东一", SOON, place=hall), f"/places/{hall.id}/close", visitor("lin")
    refusal = lin.fill_in(path, status=422, reason="危房")
    (link,) = links_on(refusal, "/calendar/acts/new/place")
    lin.fill_in(link, place_id=other.id)
    assert loaded(event.id).place == other
    lin.fill_in(path, reason="危房")


def test_acts_are_seen_by_whoever_did_them_or_could_have_and_the_calendar_offers_ones_last_for_a_day(visitor):
    people = {login: visitor(login) for login in ("lin", "wen", "feng", "jie")}
    for login, branch in (("feng", "东一"), ("feng", "东一"), ("lin", "东二"), ("jie", "西一")):
        people[login].fill_in(f"/calendar/acts/new/cancel?chosen={published(branch, SOON).id}")
    one(Act, id=4).unit = unit("机关一支部")
    one(Act, id=3).at -= ONE_DAY
    for login, listed, last in (("lin", "4321", ""), ("wen", "321", ""), ("feng", "21", "2"), ("jie", "4", "4")):
        for path, acts in (("acts", listed), ("month", last)):
            page = people[login].open(f"/calendar/{path}")
            assert "".join(re.findall(r'href="/calendar/acts/(\d)"', page.html)) == acts
        people[login].open(f"/calendar/acts/{listed[0]}")
    people["jie"].open("/calendar/acts/1", status=403)


def test_the_page_of_an_act_names_what_was_left_what_lacks_a_hall_and_what_did_not_come_back(visitor):
    hall, lin = hall_of(unit("东一")), visitor("lin")
    events = roofless, edited, _, open_day = [
        published(short_name, SOON) for short_name in ("东一", "东二", "东二", "西一")
    ]
    roofless.place, open_day.is_provisional = hall, True
    published("东二", SOON + ONE_DAY, place=hall)
    done = lin.fill_in(
        f"/calendar/acts/new/move?chosen={','.join(str(event.id) for event in events)}", day=SOON + ONE_DAY
    ).location
    assert re.search(
        "单位：东一、东二 东一的地点或讲师另行通知。.* 还要补 东一 地点待定.* 没有动 1 项 西一 具体",
        lin.open(done).words,
    )
    cancel_event(roofless, "停电")
    edited.place_words = "祠堂"
    lin.post(f"{done}/taking-back")
    assert re.search(
        "已撤回，1 项和原来一样。.*撤回时没有动 1 项 东一 .* 只改回一部分 1 项 东二 ", lin.open(done).words
    )
