"""Answers after a move: who may answer again although the deadline has passed, and which sign-ups come back."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from tests.calendar.answers import answer, enter, leave
from tests.calendar.helpers import at, edit, published, put_off
from tests.support.cast import account
from tests.support.days import ago, soon, stop_clock
from xiqiao.calendar.announcements.texts import is_chain, notice_facts
from xiqiao.calendar.bulk.actions import begin_act, undo_act
from xiqiao.calendar.bulk.models import ActKind
from xiqiao.calendar.events.announced_changes import recent_corrections
from xiqiao.calendar.models import Audience, Event
from xiqiao.calendar.replies.sign_ups import count_taken
from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken

DAY = soon(6)
DEADLINE = at(ago(3), "0:00")
IN_TIME = DEADLINE - timedelta(hours=1)


@pytest.fixture
def trip(context):
    event = published(day=DAY, audience_kind=Audience.OPEN, reply_until=DEADLINE)
    enter(event, "何炳坤", IN_TIME)
    return event


def demands(event):
    return dict(notice_facts(event, recent_corrections(event, now())))["有关要求"]


@pytest.mark.parametrize("days", [7, 4])
@pytest.mark.parametrize("is_edited", [False, True])
def test_move_that_voids_sign_ups_after_the_deadline_reopens_them(trip, days, is_edited):
    if is_edited:
        edit(trip, "下雨", starts_at=at(soon(days)), ends_at=at(soon(days), "16:00"))
    else:
        put_off(trip, soon(days))
    assert (trip.reply_until, demands(trip)[:5]) == (trip.starts_at, "请报名，到")
    enter(trip, "何炳坤")
    enter(trip, "冯月好")
    assert count_taken(trip.id) == 2


def test_move_that_voids_replies_after_the_deadline_reopens_them(context):
    event = published(day=DAY, wants_reply=True, reply_until=DEADLINE)
    assert (demands(event), is_chain(event)) == ("回复已截止", False)
    put_off(event, soon(7))
    assert answer(event, "何炳坤").day == soon(7)


def test_shift_reopens_nothing_until_it_leaves_the_hours_that_were_answered(trip):
    put_off(trip, DAY, "15:30", "17:00")
    assert demands(trip) == "报名已截止"
    with pytest.raises(RuleBroken, match="报名已经截止"):
        enter(trip, "冯月好")
    put_off(trip, DAY, "16:30", "18:00")
    assert trip.reply_until == trip.starts_at


def test_notice_does_not_ask_to_sign_up_again_after_a_later_deadline(trip, monkeypatch):
    put_off(trip, soon(16))
    assert trip.reply_until == DEADLINE + timedelta(days=10)
    assert "再报一次" in demands(trip)
    stop_clock(monkeypatch, trip.reply_until)
    assert (demands(trip)[:5], demands(trip)[-6:]) == ("报名已截止", "报的名不算了")


@pytest.mark.parametrize("is_answered", [False, True])
def test_undo_of_a_move_reopens_only_if_it_voids_new_answers(trip, is_answered):
    act = begin_act(ActKind.MOVE, select(Event).filter_by(id=trip.id), "下雨", by=account("lin"), at=now(), by_days=1)
    if is_answered:
        enter(trip, "冯月好")
    undo_act(act, by=account("lin"), at=now())
    assert (trip.day, trip.reply_until) == (DAY, trip.starts_at if is_answered else DEADLINE)


def test_moving_back_gives_no_place_to_somebody_who_withdrew_in_between(trip):
    enter(trip, "冯月好", IN_TIME)
    put_off(trip, soon(7))
    enter(trip, "何炳坤")
    leave(trip, "何炳坤")
    put_off(trip, DAY)
    assert count_taken(trip.id) == 1
