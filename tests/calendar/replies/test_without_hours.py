"""Sign-ups, the waiting list and deadlines on the morning of an event without hours."""

from datetime import timedelta

import pytest

from tests.calendar.answers import activity, answer, enter, leave, states
from tests.calendar.helpers import at, hush, loaded, open_day, published, put_off, whole_days
from tests.meetings.ready import leaves
from tests.support.actions import move_event
from tests.support.cast import member, person
from tests.support.days import soon, stop_clock
from xiqiao.calendar.announcements.texts import event_text
from xiqiao.calendar.models import Audience
from xiqiao.calendar.reminders.queries import notices_for
from xiqiao.calendar.replies.own_replies import own_reply
from xiqiao.calendar.replies.seats import assign_seats
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken, refusal_of
from xiqiao.members.facts import FactKind

DAY = soon(10)
AFTERNOON = {"day": DAY, "day_part": "下午", **whole_days()}
MORNING, NOON = at(DAY, "8:00"), at(DAY, "12:00")

pytestmark = pytest.mark.usefixtures("context")


def test_sign_ups_and_the_waiting_list_stay_open_until_the_event_begins():
    event = activity("何炳坤", "李丽华", **AFTERNOON)
    enter(event, "黄国权", at=MORNING)
    leave(event, "何炳坤", at=MORNING)
    assert states(event) == {"何炳坤": "withdrawn", "李丽华": "confirmed", "黄国权": "waiting"}
    for act, name in ((enter, "罗耀祥"), (leave, "李丽华")):
        with pytest.raises(RuleBroken, match="活动已经开始"):
            act(event, name, at=NOON)


def test_running_period_promises_sign_ups_for_when_its_day_is_fixed(visitor, monkeypatch):
    event = open_day("东一", DAY, soon(30), audience_kind=Audience.OPEN, capacity=1)
    inside, after, fixed_day = at(soon(15)), at(soon(31)), soon(20)
    for name in ("何炳坤", "李丽华"):
        enter(event, name)
    assert own_reply(event, member("何炳坤"), now()).text == "已报名。"
    texts = [own_reply(event, member(name), inside).text for name in ("何炳坤", "李丽华")]
    assert texts == ["已报名。日子定了以后要重新报名。", "候补。日子定了以后要重新报名。"]
    assert refusal_of(leave, event, "何炳坤", inside) == "日子定了以后要重新报名，现在不用退出。"
    refusals = [refusal_of(enter, event, "黄国权", moment) for moment in (inside, after)]
    assert refusals == ["日子定了以后才能报名。", "活动已经开始，不能再报名。"]
    assert event.has_begun(inside), "so a cancellation of one rainy day skips it"
    stop_clock(monkeypatch, inside)
    key = event.id
    page = visitor("feng").open(f"/calendar/events/{key}/replies")
    assert ("日子定了以后才能报名" in page, "已经开始" in page) == (True, False)
    event = loaded(key)
    put_off(event, fixed_day)
    enter(event, "黄国权")
    assert states(event)["黄国权"] == "confirmed"


def test_rule_frees_the_place_of_a_departed_member_on_the_day_itself():
    event = activity("何炳坤", "李丽华", **AFTERNOON)
    leaves("何炳坤", FactKind.DIED)
    assign_seats(at(DAY, "2:00"))
    assert states(event) == {"何炳坤": "skipped", "李丽华": "confirmed"}


def test_hours_that_an_event_gets_later_end_its_replies():
    event = published(wants_reply=True, **AFTERNOON)
    put_off(event, DAY, "9:00", "11:00")
    with pytest.raises(RuleBroken, match="活动已经开始"):
        answer(event, "何炳坤", at=at(DAY, "10:00"))


def test_typed_deadline_ends_replies_and_their_reminder_at_midnight(monkeypatch):
    hush()
    event = published(wants_reply=True, reply_until=at(DAY, "0:00"), **AFTERNOON)
    with pytest.raises(RuleBroken, match="回复已经截止"):
        answer(event, "何炳坤", at=MORNING)
    reader = person("hebo")
    assert "待回复" not in [notice.heading for notice in notices_for(viewer_of(reader), reader.id, MORNING)]
    stop_clock(monkeypatch, MORNING)
    assert "回复已截止" in event_text(event)


def test_move_after_the_deadline_reopens_replies_until_the_event_begins():
    later_day = DAY + timedelta(days=1)
    event = published(day=later_day, wants_reply=True, reply_until=at(later_day, "0:00"), **whole_days())
    move_event(event, at(DAY, "0:00"), at(DAY, "24:00"), "台风", at=at(DAY, "7:00"))
    assert answer(event, "何炳坤", at=MORNING).day == DAY


def test_reply_from_a_page_with_the_old_time_is_refused_on_the_morning(visitor, monkeypatch):
    key = published(wants_reply=True, **AFTERNOON).id
    stop_clock(monkeypatch, MORNING)
    hebo = visitor("hebo")
    refusal = hebo.post(f"/calendar/events/{key}/reply", answer="attend", hours="earlier")
    assert "请按新的时间再答复" in (hebo.open(refusal.location) if refusal.location else refusal)
