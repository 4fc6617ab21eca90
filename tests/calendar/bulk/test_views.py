"""批量操作记录 from the first press to 撤回, as the office, its members and their phones see it."""

import re

import pytest

from tests.calendar.feeds.helpers import subscribed
from tests.calendar.helpers import edit, events_of, loaded, published, run_jobs
from tests.calendar.notice_texts import enter_notice
from tests.calendar.planning.helpers import SOON
from tests.support.actions import cancel_event
from tests.support.cast import one, unit
from tests.support.visitor import links_on
from xiqiao.calendar.bulk.models import Act
from xiqiao.calendar.days.texts import short_day
from xiqiao.calendar.events.halls import hall_of
from xiqiao.calendar.feeds.models import FeedKind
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


def move_form(zhou, event):
    """Return the URL of the form that moves the party day of all branches."""
    page = zhou.open(f"/calendar/day/{event.day:%Y/%-m/%-d}?scope=town&series={event.series_id}")
    return links_on(page, "/calendar/acts/new/move")[0]


def move_all(zhou, event):
    """Move the party day of all branches, and return the URL of the act."""
    act_url = zhou.fill_in(move_form(zhou, event)).location
    run_jobs()
    return act_url


def undo(zhou, act_url):
    zhou.post(f"{act_url}/taking-back")
    run_jobs()


def test_calendar_links_to_a_bulk_move_until_it_is_undone(visitor, party_day):
    zhou, event = visitor("zhou"), loaded(party_day[0])
    old_day, form = event.day, move_form(zhou, event)
    act_url = move_all(zhou, event)
    new_day = loaded(event.id).day
    assert {loaded(key).day for key in party_day} == {new_day} != {old_day}
    assert f"改到：{short_day(new_day)} 14:30–16:00\n地点：东一党群服务站\n请重新回复" in zhou.open(act_url)
    assert act_url in zhou.open("/calendar/month")
    assert "/calendar/acts" in zhou.open(form), "instead of the day from which they were moved"
    undo(zhou, act_url)
    assert act_url not in zhou.open("/calendar/month")


def test_bulk_move_and_its_undo_update_the_feed(visitor, party_day):
    zhou, event = visitor("zhou"), loaded(party_day[0])
    feed, uid = f"/feeds/{subscribed(FeedKind.PERSONAL).code}.ics", event.uid

    def on_phone():
        return visitor().open(feed).response.text.partition(f"UID:{uid}")[2].partition("END:VEVENT")[0]

    before = on_phone()
    act_url = move_all(zhou, event)
    moved = on_phone()
    assert f"{loaded(event.id).day:%Y%m%d}T" in moved
    undo(zhou, act_url)
    back = on_phone()
    assert VERSION.sub("", back) == VERSION.sub("", before)
    assert sequences(back) > sequences(moved) > sequences(before)


def test_bulk_move_invalidates_replies_and_its_undo_restores_them(visitor, party_day):
    zhou, hebo, path = visitor("zhou"), visitor("hebo"), f"/calendar/events/{party_day[0]}"

    def is_counted():
        return "<b>1</b> 参加" in zhou.open(f"{path}/replies")

    def reminders():
        return re.findall(rf'>(\w+)</span>\s*<a href="{path}"', hebo.open("/calendar/bell").html)

    hebo.fill_in(path, f"{path}/reply", answer="attend")
    assert is_counted()
    act_url = move_all(zhou, loaded(party_day[0]))
    assert (is_counted(), reminders()) == (False, ["已改期"])
    undo(zhou, act_url)
    assert (is_counted(), reminders()) == (True, ["已恢复"])


def test_events_are_still_moved_off_a_new_holiday_after_a_bulk_move_is_undone(visitor, party_day):
    zhou, event = visitor("zhou"), loaded(party_day[0])
    day = event.day
    undo(zhou, move_all(zhou, event))
    enter_notice(day.year, f"春节：{day.month}月{day.day}日放假。")
    run_jobs()
    assert {(loaded(key).day != day, loaded(key).is_own_way) for key in party_day} == {(True, False)}


def sequences(calendar):
    return sum(int(number) for name, number in VERSION.findall(calendar) if name == "SEQUENCE")


def test_place_can_be_closed_only_after_its_events_have_moved(visitor):
    hall, other = (hall_of(unit(name)) for name in ("东一", "樵东村"))
    event, path, lin = published("东一", SOON, place=hall), f"/places/{hall.id}/close", visitor("lin")
    refusal = lin.fill_in(path, status=422, reason="危房")
    (link,) = links_on(refusal, "/calendar/acts/new/place")
    lin.fill_in(link, place_id=other.id)
    assert loaded(event.id).place == other
    lin.fill_in(path, reason="危房")


def test_planners_see_only_the_bulk_actions_of_their_own_units(visitor):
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


def test_bulk_action_page_lists_the_events_that_need_further_attention(visitor):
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
        "单位：东一、东二 东一的地点或讲师另行通知。.* 待补事项 东一 地点待定.* 未变更 1 项 西一 \\S*主题党日 具体",
        lin.open(done).words,
    )
    cancel_event(roofless, "停电")
    edited.place_words = "祠堂"
    lin.post(f"{done}/taking-back")
    assert re.search("已撤回，1 项和原来一样。.*未撤回 1 项 东一 .* 部分撤回 1 项 东二 ", lin.open(done).words)


def test_text_of_a_move_names_the_present_place(visitor):
    hall = {"place": hall_of(unit("东一")), "place_words": ""}
    event, zhou = published("东二", SOON, title="廉洁党课", **hall), visitor("zhou")
    published("西一", SOON + ONE_DAY, **hall)
    act_url = zhou.fill_in(f"/calendar/acts/new/move?chosen={event.id}", day=SOON + ONE_DAY).location
    assert "\n地点：另行通知\n" in zhou.open(act_url)
    edit(loaded(event.id), place_words="祠堂")
    assert "\n地点：祠堂\n" in zhou.open(act_url)
