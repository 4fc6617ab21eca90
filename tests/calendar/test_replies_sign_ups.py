"""报名: places are given in order, nobody is oversold, and whoever waits is told how things stand."""

from dataclasses import replace
from datetime import timedelta

import pytest
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from tests.actions import cancel_event, edit_event, move_event, restore_event
from tests.calendar.answers import enter, leave, logged, member, states
from tests.calendar.conftest import at, soon
from xiqiao.calendar.models import Audience
from xiqiao.calendar.own_replies import own_reply, sign_up_text
from xiqiao.calendar.sign_ups import count_taken, promote, sign_up_of, sign_ups_of
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken

FOUR = ("罗耀祥", "李丽华", "黄国权", "郭美玲")


@pytest.fixture
def activity(publish):
    """An open activity of 东一 with so many places."""

    def make(capacity=2, **more):
        return publish(audience_kind=Audience.OPEN, capacity=capacity, **more)

    return make


@pytest.fixture
def full(activity):
    """Two places, four people: the first two have them."""
    event = activity()
    for name in FOUR:
        enter(event, name)
    return event


def with_capacity(event, draw_up, capacity):
    plan = replace(draw_up(audience_kind=Audience.OPEN), capacity=capacity)
    edit_event(event, plan, reason="", drawn_from=event.version)


# -- asking for a place


def test_not_after_the_close_when_giving_back_is_still_welcome(activity):
    event = activity(capacity=1, reply_until=at(soon(3), "18:00"))
    enter(event, "罗耀祥")
    enter(event, "李丽华")
    with pytest.raises(RuleBroken, match="报名已经截止"):
        enter(event, "黄国权", at=event.reply_until)
    assert "截止" in own_reply(event, member("黄国权"), event.reply_until).why_not
    own = own_reply(event, member("罗耀祥"), event.reply_until)
    assert (own.why_not, own.text, own.queue_length) == ("", "已报名。", 1)
    leave(event, "罗耀祥", at=event.reply_until)
    assert states(event) == {"罗耀祥": "withdrawn", "李丽华": "confirmed"}
    assert own_reply(event, member("罗耀祥"), event.reply_until).why_not == "报名已经截止。"


def test_not_for_what_is_cancelled_not_open_or_of_others(activity, publish):
    event = activity()
    with pytest.raises(RuleBroken, match="不在您的报名范围内"):
        enter(event, "谭永福")
    cancel_event(event, "台风")
    with pytest.raises(RuleBroken, match="活动已取消，不能再报名"):
        enter(event, "罗耀祥")
    with pytest.raises(RuleBroken, match="不用报名"):
        enter(publish(), "罗耀祥")


# -- giving it back


def test_who_comes_back_asks_anew_at_the_end_of_the_queue_and_a_second_tap_changes_nothing(full, activity):
    assert enter(activity(), "李丽华").number == 1
    enter(full, "李丽华")
    leave(full, "罗耀祥")
    leave(full, "罗耀祥")
    assert logged(full.id)[4:] == [
        "系统：活动 十二月主题党日：罗耀祥 退出报名（罗耀祥）",
        "系统：活动 十二月主题党日：候补第 3 号递补",
    ]
    leave(full, "黄国权")
    row = enter(full, "黄国权", at=at(soon(1)))
    assert (row.number, row.state.value, row.at, row.promoted_at) == (5, "waiting", at(soon(1)), None)
    enter(full, "罗耀祥")
    assert "前面还有 1 人" in own_reply(full, member("罗耀祥"), now()).text
    leave(full, "李丽华")
    assert [row.member.name for row in sign_ups_of(full)] == ["郭美玲", "黄国权", "罗耀祥", "李丽华"]


def test_after_a_move_people_sign_up_anew_and_a_move_back_overbooks_rather_than_promotes(full):
    def move(days, hour):
        move_event(full, at(soon(days), f"{hour}:00"), at(soon(days), "21:00"), "台风")

    leave(full, "郭美玲")
    move(7, 19)
    texts = [own_reply(full, member(name), now()).text for name in ("罗耀祥", "郭美玲")]
    assert (texts, count_taken(full.id)) == (["时间改了，要来的请再报一次名。", ""], 0)
    for name in ("罗耀祥", "何炳坤", "温家兴"):
        enter(full, name)
    move(8, 14)
    enter(full, "李丽华")
    assert count_taken(full.id) == 1
    move(7, 14)
    assert (count_taken(full.id), promote(full, now())) == (3, [])


def test_a_freed_place_goes_to_the_queue_and_not_to_whoever_comes_just_then(full):
    """Even if nobody was promoted yet, as after the close of another program's transaction."""
    row = sign_up_of(full.id, member("罗耀祥").id)
    db.session.delete(row)
    enter(full, "温家兴")
    assert states(full)["温家兴"] == "waiting"
    promote(full, now())
    assert states(full) == {"李丽华": "confirmed", "黄国权": "confirmed", "郭美玲": "waiting", "温家兴": "waiting"}


def test_a_place_given_back_during_a_cancellation_is_filled_on_restoring(full):
    cancel_event(full, "台风")
    leave(full, "罗耀祥")
    restore_event(full, "台风没来")
    assert states(full)["黄国权"] == "confirmed"


def test_nobody_withdraws_or_moves_up_after_the_start(full):
    with pytest.raises(RuleBroken, match="活动已经开始，不能再退出"):
        leave(full, "罗耀祥", at=full.starts_at)
    row = sign_up_of(full.id, member("罗耀祥").id)
    db.session.delete(row)
    assert promote(full, full.starts_at) == []
    promote(full, full.starts_at - timedelta(seconds=1))
    assert states(full)["黄国权"] == "confirmed"


# -- another number of places


def test_fewer_places_than_were_given_are_refused(full, draw_up):
    with pytest.raises(RuleBroken, match="已有 2 人报名，名额不能少于 2") as refusal:
        with_capacity(full, draw_up, 1)
    assert refusal.value.field == "capacity"
    with_capacity(full, draw_up, None)
    assert count_taken(full.id) == 4
    leave(full, "郭美玲")
    with_capacity(full, draw_up, 3)
    assert full.capacity == 3


# -- what people are told


def test_each_is_told_where_they_stand(full):
    def words(name, when=None):
        return sign_up_text(full, sign_up_of(full.id, member(name).id), when or now())

    assert words("黄国权") == "名额已满，您是候补，前面还有 0 人。有人退出时按先后递补，活动开始后不再递补。"
    leave(full, "罗耀祥")
    assert (words("罗耀祥"), words("黄国权")) == ("您已退出报名。", "已报名（递补）。")
    assert words("郭美玲", full.starts_at) == "没有轮到候补；活动已经开始，不再递补。"


# -- whatever happens

STEPS = st.lists(
    st.one_of(
        st.tuples(st.sampled_from(["enter", "leave"]), st.sampled_from([*FOUR, "温家兴", "何炳坤"])),
        st.tuples(st.just("capacity"), st.sampled_from([1, 2, 3, 5, None])),
    ),
    max_size=14,
)


@pytest.mark.parametrize("engine", ["sqlite"], indirect=True)
@settings(max_examples=settings().max_examples // 2, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(STEPS)
@example([*(("enter", name) for name in FOUR), ("leave", FOUR[0]), ("capacity", 3)])
def test_never_more_than_the_places_and_nobody_waits_beside_a_free_one(activity, draw_up, steps):
    event = activity(capacity=2)
    for what, value in steps:
        if what == "capacity":
            try:
                with db.session.begin_nested():
                    with_capacity(event, draw_up, value)
            except RuleBroken:
                pass
        else:
            (enter if what == "enter" else leave)(event, value)
        limit, asked = event.capacity, sign_ups_of(event)
        having = [row for row in asked if row.state.value == "confirmed"]
        waiting = [row.number for row in asked if row.state.value == "waiting"]
        assert limit is None or len(having) <= limit
        assert not waiting or len(having) == limit
        promoted = [row.number for row in having if row.promoted_at]
        assert not waiting or not promoted or max(promoted) < min(waiting)
    db.session.rollback()
