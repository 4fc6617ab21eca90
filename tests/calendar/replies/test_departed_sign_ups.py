"""Somebody who has died or left gets no place at an event, and keeps none."""

from datetime import timedelta

import pytest

from tests.calendar.answers import activity, enter, leave, states
from tests.calendar.helpers import loaded, put_off
from tests.members import people
from tests.support.cast import member, unit
from tests.support.days import ago, soon
from tests.support.log import logged
from tests.support.undo import undo_link
from xiqiao.calendar.replies.sign_ups import count_taken, promote, withdraw_departed
from xiqiao.core.clock import now, today
from xiqiao.members.corrections.actions import withdraw_fact
from xiqiao.members.facts import FactKind


def die(name):
    return people.enter(member(name), FactKind.DIED, str(today()))


def test_dead_member_in_the_queue_is_passed_over_and_nobody_is_asked_to_tell_him(visitor):
    event, feng = activity("李丽华", "罗耀祥", "黄国权"), visitor("feng")
    die("罗耀祥")
    path = f"/calendar/events/{event.id}"
    feng.fill_in(f"{path}/replies", f"{path}/sign-ups/{member('李丽华').id}/withdrawal")
    assert states(event) == {"李丽华": "withdrawn", "罗耀祥": "withdrawn", "黄国权": "confirmed"}
    assert "请告诉本人：黄国权。" in feng.open(f"{path}/replies")
    die("黄国权")
    assert "请告诉本人" not in feng.open(f"{path}/replies")


def test_promotion_by_hand_frees_the_places_of_the_departed(visitor):
    event, feng = activity("潘秀珍", "郭美玲", "李丽华", "罗耀祥", "黄国权", "关树根", capacity=3), visitor("feng")
    die("潘秀珍")
    people.transfer(member("郭美玲"), None, destination="乐从镇")
    path = f"/calendar/events/{event.id}"
    assert "递补了 2 人" in feng.open(feng.fill_in(f"{path}/replies", f"{path}/promotion").location)
    assert "名额 3 人，已报 3 人，候补 1 人" in feng.open(f"{path}/replies")
    for page in (feng.open(f"{path}/sign-in-sheet"), feng.open(f"{path}/arrivals")):
        assert [name in page for name in ("潘秀珍", "郭美玲", "黄国权")] == [False, False, True]


@pytest.mark.both_engines
def test_night_changes_only_the_coming_events_that_a_departed_member_has_signed_up_for(context):
    coming, other, past = activity("罗耀祥", "李丽华"), activity("黄国权", "郭美玲"), activity("罗耀祥", "李丽华")
    other.capacity = 2  # its organiser has not promoted anybody yet
    past.starts_at = now() - timedelta(minutes=1)
    people.transfer(member("罗耀祥"), None, days=5, destination="乐从镇")
    people.transfer(member("黄国权"), "西一")
    for _ in range(2):
        withdraw_departed(now())
    assert promote(past, now()) == []
    assert states(coming) == {"罗耀祥": "withdrawn", "李丽华": "confirmed"}
    assert states(other) == {"黄国权": "confirmed", "郭美玲": "waiting"}
    assert states(past) == {"罗耀祥": "confirmed", "李丽华": "waiting"}
    promote(coming, now())
    assert sum(coming.title in line for line in logged("event.withdrew")) == 1


def test_promotion_withdraws_nobody_from_another_event(context):
    event, other = activity("李丽华", "罗耀祥"), activity("罗耀祥")
    die("罗耀祥")
    leave(event, "李丽华")
    assert (states(event)["罗耀祥"], states(other)) == ("withdrawn", {"罗耀祥": "confirmed"})


def test_guest_keeps_a_place(context):
    people.transfer(member("罗耀祥"), None, days=5, destination="乐从镇")
    people.enter(member("罗耀祥"), FactKind.HOSTED, str(ago(2)), place=unit("东一"))
    event = activity("罗耀祥", "李丽华")
    withdraw_departed(now())
    assert states(event) == {"罗耀祥": "confirmed", "李丽华": "waiting"}


def test_death_that_is_withdrawn_before_the_night_costs_no_place(context):
    event = activity("罗耀祥", "李丽华")
    withdraw_fact(member("罗耀祥"), die("罗耀祥"), reason="登记错了", by=None, at=now())
    withdraw_departed(now())
    assert states(event) == {"罗耀祥": "confirmed", "李丽华": "waiting"}


def test_undone_transfer_does_not_overbook_the_event(visitor):
    event_id, lin = activity("罗耀祥", "李丽华").id, visitor("lin")
    values = {"to_id": 0, "destination": "乐从镇", "since": today(), "basis": "介绍信"}
    page = lin.open(lin.fill_in(f"/members/{member('罗耀祥').id}/transfer", **values).location)
    withdraw_departed(now())
    lin.fill_in(undo_link(page))
    enter(loaded(event_id), "罗耀祥")
    assert (count_taken(event_id), states(loaded(event_id))) == (1, {"李丽华": "confirmed", "罗耀祥": "waiting"})


def test_sign_up_that_a_move_has_voided_does_not_return_for_the_dead(context):
    event = activity("罗耀祥", "李丽华", day=soon(7))
    put_off(event, soon(8))
    die("罗耀祥")
    withdraw_departed(now())
    assert states(event) == {"罗耀祥": "withdrawn", "李丽华": "waiting"}
    put_off(event, soon(7))
    assert states(event) == {"罗耀祥": "withdrawn", "李丽华": "confirmed"}
