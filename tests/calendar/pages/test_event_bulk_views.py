"""Many events at once: ticked and cancelled together, copied to another month, told as one text."""

import re
from datetime import date, timedelta

from tests.actions import cancel_event, plan_event
from tests.calendar.conftest import coming_day_off, events_of, loaded, unit_named
from tests.calendar.pages.conftest import SOON
from xiqiao.calendar.models import EventState
from xiqiao.core.clock import today
from xiqiao.core.dates import later
from xiqiao.core.db import db


def two(publish, unit="东一", **more):
    return [publish(unit, SOON, title=f"第{number}项", **more).id for number in range(2)]


def test_what_is_ticked_is_cancelled_together_and_restored_by_one_button(visitor, publish):
    feng, events = visitor("feng"), two(publish)
    printed = feng.post("/calendar/manage", act="print", chosen=events[1])
    assert ("第0项" in printed, "第1项" in printed) == (False, True)
    act_url = feng.post("/calendar/manage", act="cancel", chosen=events).location
    done = feng.fill_in(act_url)
    assert {(loaded(key).state, loaded(key).reason) for key in events} == {(EventState.CANCELLED, "台风")}
    assert "【取消】" in feng.open(done.location)
    feng.post(f"{done.location}/taking-back")
    assert {(loaded(key).state, loaded(key).reason) for key in events} == {(EventState.PUBLISHED, "")}
    assert "【照常举行】" in feng.open(done.location)
    second_answer = feng.post("/calendar/manage", act="cancel", chosen=events).location
    assert "请写明原因" in feng.fill_in(second_answer, status=422, why="别的")
    feng.fill_in(second_answer, why="暴雨")
    restored = feng.post("/calendar/manage", act="restore", chosen=events).location
    done = feng.fill_in(restored, reason="雨停了")
    assert {loaded(key).state for key in events} == {EventState.PUBLISHED}
    feng.post(f"{done.location}/taking-back")
    assert "仍然取消。原因：暴雨" in feng.open(f"/calendar/events/{events[0]}")


def test_pages_that_were_open_before_lead_on_with_what_was_typed(visitor, publish):
    feng, events = visitor("feng"), two(publish)
    act_url = feng.post("/calendar/manage/putting-off", chosen=events, days="7", reason="改").location
    feng.fill_in(act_url)
    assert {(loaded(key).day, loaded(key).reason) for key in events} == {(SOON + timedelta(days=7), "改")}
    act_url = feng.post("/calendar/manage/place", chosen=events, place_id="0", place_words="祠堂").location
    feng.fill_in(act_url)
    assert {loaded(key).place_label for key in events} == {"祠堂"}


def test_events_of_others_cannot_be_ticked(visitor, publish):
    event = publish("西一", SOON)
    assert "没有勾选活动" in visitor("feng").post(
        "/calendar/manage/cancellation", chosen=[event.id, "x", "-1", "9" * 30, "²"]
    )
    assert loaded(event.id).state is EventState.PUBLISHED


def test_a_cancelled_event_keeps_no_other_from_moving(visitor, publish, repeat):
    cancelled = events_of(repeat("樵东村", units=["东一"], window_days=3, since=SOON, on=today()))[0]
    cancel_event(cancelled, "停办")
    event, feng, new = publish("东一", SOON).id, visitor("feng"), SOON + timedelta(days=7)
    act_url = feng.post("/calendar/manage", act="put_off", chosen=[event, cancelled.id]).location
    feng.fill_in(act_url, day=new.isoformat())
    assert loaded(event).day == new


def test_all_pages_of_a_list_are_moved_at_once(visitor, publish, monkeypatch):
    """A typhoon: every branch's party day of one day, and no other day's."""
    day = SOON
    monkeypatch.setattr("xiqiao.core.paging.first_rows.__defaults__", (1, 2))
    that_day = [publish("东一", day, title=f"第{number}项").id for number in range(5)]
    cancelled, later = (
        publish("东一", day, title="取消的一项"),
        publish("东一", day + timedelta(days=1), title="另一项").id,
    )
    cancel_event(cancelled, "停电")
    db.session.commit()
    gone, feng = cancelled.id, visitor("feng")
    filtered = f"/calendar/manage?day={day}&until={day}&words=项"
    assert "全部 6 项" in feng.open(filtered)
    act_url = feng.post(filtered, act="put_off", everything="6").location
    page = feng.open(act_url)
    assert "5 项活动" in page
    to = day + timedelta(days=4)
    feng.submit(page, act_url, status=303, day=to.isoformat())
    assert {loaded(key).day for key in that_day} == {to}
    assert (loaded(gone).day, loaded(later).day) == (day, day + timedelta(days=1))
    assert "没有能改期的活动" in feng.submit(page, act_url, status=200, day=to.isoformat()), (
        "an old page moves nothing twice"
    )


def test_a_day_is_picked_or_typed_and_a_holiday_is_asked_about(visitor, publish):
    events, feng = two(publish), visitor("feng")
    act_url = feng.post("/calendar/manage", act="put_off", chosen=events).location
    picked = SOON + timedelta(days=2)
    feng.fill_in(act_url, **{"day-picked": picked.isoformat()})
    assert {loaded(key).day for key in events} == {picked}
    assert "日子没有变" in feng.fill_in(act_url, status=422, day=picked)
    for days, is_refused in ((-1, True), (367, True), (366, False), (0, False)):
        answer = feng.fill_in(act_url, status=None, day=today() + timedelta(days=days), is_off="y")
        assert ("请选今天到一年以内" in answer) is is_refused, days
    question = feng.fill_in(act_url, status=422, day=(holiday := coming_day_off()).isoformat())
    assert "放假，还是这一天吗" in question
    feng.submit(question, act_url, status=303, is_off="y")
    assert {(loaded(key).day, loaded(key).day_off) for key in events} == {(holiday,) * 2}, "it is meant"


def test_who_was_quicker_is_seen_before_all_are_moved_again(visitor, publish):
    events, feng, wen = two(publish), visitor("feng"), visitor("wen")
    act_url = feng.post("/calendar/manage", act="put_off", chosen=events).location
    page, new = feng.open(act_url), SOON + timedelta(days=3)
    wen.fill_in(act_url, day=new.isoformat())
    refusal = feng.submit(page, act_url, status=422, day=(SOON + timedelta(days=1)).isoformat())
    assert "刚才有人改过" in refusal
    assert {loaded(key).day for key in events} == {new}
    feng.submit(refusal, act_url, status=303)
    assert {loaded(key).day for key in events} == {SOON + timedelta(days=1)}


def test_the_places_of_many_are_asked_on_one_page(visitor, publish):
    whole_day = {"starts": "0:00", "ends": "24:00", "is_whole_day": True}
    events, feng = two(publish, place_words="", online="腾讯会议", **whole_day), visitor("feng")
    act_url = feng.post("/calendar/manage", act="place", chosen=events).location
    page = feng.open(act_url)
    assert "各单位自己的党群服务站" in page
    assert "请选阵地" in feng.submit(page, act_url, place_id="0")
    done = feng.submit(page, act_url, status=303, place_id="-1").location
    assert "没有登记党群服务站的，仍在原来的地点" in feng.open(done)
    assert {loaded(key).place.unit_id for key in events} == {unit_named("东一").id}
    feng.post(f"{done}/taking-back")
    assert "全天\n地点：线上" in feng.open(done)
    assert "地点改回线上" in feng.open(f"/calendar/events/{events[0]}")


def test_a_line_of_the_calendar_takes_its_own_series_and_no_other(visitor, repeat):
    span = {"on": today(), "since": today(), "until": later(today(), months=3)}
    one, other = (repeat("樵东村", units=["东一", "东二"], title=title, **span) for title in ("主题党日", "学习日"))
    day, nominal = (last := events_of(one)[-1]).day, last.nominal
    liang = visitor("liang")
    line = re.search(rf'href="(/calendar/day/{day:%Y/%-m/%-d}[^"]+)"', liang.open(f"/calendar/series/{one.id}").html)[1]
    line = line.replace("&amp;", "&")
    tab = re.search(r'href="(/calendar/acts/new/move[^"]+)"', liang.open(line).html)[1].replace("&amp;", "&")
    page = liang.open(tab)
    assert "2 个支部" in page
    liang.submit(page, tab, status=303)
    assert {event.day for event in events_of(other) if event.nominal == nominal} == {day}
    assert {event.is_own_way for event in events_of(one) if event.nominal == nominal} == {True}


def test_an_act_is_seen_by_whoever_could_have_done_it(visitor, publish):
    feng = visitor("feng")
    act_url = feng.post("/calendar/manage", act="put_off", chosen=two(publish)).location
    moved = feng.fill_in(act_url).location
    for login, status in [("lin", 200), ("liang", 200), ("jie", 403), ("hebo", 403)]:
        assert visitor(login).open(moved, status=status), login


def test_the_drafts_of_a_plan_are_published_in_portions(visitor, draw_up, monkeypatch):
    monkeypatch.setattr("xiqiao.calendar.acts.PORTION", 1)
    first, second, other = (plan_event(draw_up()) for _ in range(3))
    first.batch_id = second.batch_id = 7
    db.session.commit()
    feng = visitor("feng")
    act_url = feng.post("/calendar/manage?batch=7", act="publish", everything="2").location
    (bar,) = feng.open(f"{act_url}/progress", htmx=True).document.all("progress")
    assert (bar["value"], bar["max"], other.state) == ("1", "2", EventState.DRAFT)
    assert "【活动通知】" in feng.open(act_url)
    assert f'name="chosen" value="{first.id}"' not in feng.open("/calendar/manage?batch=7")
    done = feng.post("/calendar/manage?batch=7", act="publish", everything="1")
    assert done.location == f"/calendar/year/{second.day.year}"
    assert "没有能发布的活动" in feng.post("/calendar/manage", act="publish", chosen=first.id)


def test_a_month_is_copied(visitor, publish):
    year = today().year
    publish("东一", date(year, 12, 15), title="照旧的")
    feng, path = visitor("feng"), f"/calendar/manage/copy?unit={unit_named('东一').id}"
    assert 'href="/calendar/manage/copy"' in feng.open("/calendar/manage").html
    assert f'action="{path}"' in feng.open("/calendar/manage/copy").html
    refusal = feng.fill_in(path, status=422, year=year, month="13")
    assert "应在 1 到 12 之间" in refusal
    done = feng.submit(refusal, path, status=303, year=year + 1, month="1")
    assert "照旧的" in feng.open(done.location)
    assert "都已经有了" in feng.submit(refusal, path, status=422, year=year + 1, month="1")
