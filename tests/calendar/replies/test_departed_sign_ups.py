"""Somebody who has died or left gets no place at an event, and keeps none. An undo gives it back."""

from datetime import timedelta

import pytest

from tests.calendar.answers import activity, states
from tests.calendar.helpers import card_path, edit, loaded, published, put_off
from tests.members import people
from tests.support.cast import member, one, unit
from tests.support.days import ago, soon
from tests.support.undo import undo_link
from xiqiao.calendar.models import Audience, Kind
from xiqiao.calendar.replies.participants import listed_people
from xiqiao.calendar.replies.sign_ups import voided_sign_ups
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.members.facts import FactKind
from xiqiao.members.models import PostKind


def die(name):
    return people.enter(member(name), FactKind.DIED, str(today()))


@pytest.mark.both_engines
def test_death_frees_the_seat_at_once_and_nobody_is_asked_to_tell_the_dead(visitor):
    path, feng = f"/calendar/events/{activity('李丽华', '罗耀祥', '黄国权').id}", visitor("feng")
    die("李丽华")
    die("罗耀祥")
    page = feng.open(f"{path}/replies")
    assert ("递补上的，请告诉本人：黄国权。" in page, "不再有名额" in page) == (True, False)
    sheet = feng.open(f"{path}/sign-in-sheet")
    assert [name in sheet for name in ("李丽华", "罗耀祥", "黄国权")] == [False, False, True]


def test_event_that_has_begun_keeps_its_seats_but_lists_no_dead_member(context):
    event = activity("罗耀祥", "李丽华")
    event.starts_at = now() - timedelta(minutes=1)
    die("罗耀祥")
    assert (states(event), listed_people(event)) == ({"罗耀祥": "confirmed", "李丽华": "waiting"}, [])


def test_guest_keeps_a_place(context):
    people.transfer(member("罗耀祥"), None, days=5, destination="乐从镇")
    people.enter(member("罗耀祥"), FactKind.HOSTED, str(ago(2)), place=unit("东一"))
    assert states(activity("罗耀祥", "李丽华")) == {"罗耀祥": "confirmed", "李丽华": "waiting"}


def test_transfer_and_its_undo_move_the_seat_and_tell_both_members(visitor):
    key, lin = activity("罗耀祥", "李丽华").id, visitor("lin")
    leaver, waiter = card_path("罗耀祥"), card_path("李丽华")
    values = {"to_id": unit("西一").id, "since": today(), "basis": "介绍信"}
    page = lin.open(lin.fill_in(f"/members/{member('罗耀祥').id}/transfer", **values).location)
    for path in (leaver, f"{leaver}/events/{key}"):
        assert "您已不在这次活动的报名范围内" in visitor().open(path)
    assert "已报名（递补）" in visitor().open(waiter)
    lin.fill_in(undo_link(page))
    assert "名额给了先报名的人，您是候补" in visitor().open(waiter)
    assert states(loaded(key)) == {"罗耀祥": "confirmed", "李丽华": "waiting"}


def test_sign_up_that_a_move_has_voided_does_not_return_for_the_dead(context):
    event = activity("罗耀祥", "李丽华", day=soon(7))
    put_off(event, soon(8))
    die("罗耀祥")
    db.session.flush()
    assert [row.member.name for row in voided_sign_ups(event)] == ["李丽华"]
    put_off(event, soon(7))
    assert states(event) == {"罗耀祥": "skipped", "李丽华": "confirmed"}


def test_dead_member_of_a_committee_is_on_no_later_sheet(context):
    people.appoint(member("黄国权"), PostKind.DISCIPLINE_OFFICER)
    event = published(kinds=("committee_meeting",))
    assert member("黄国权") in listed_people(event)
    die("黄国权")
    assert member("黄国权") not in listed_people(event)


def test_sign_up_shows_no_event_that_is_no_longer_for_her(visitor):
    key, card = activity("罗耀祥", title="夜校").id, card_path("罗耀祥")
    people.transfer(member("罗耀祥"), "西一")
    assert "夜校" in visitor().open(card)
    edit(loaded(key), audience=Audience.UNITS, capacity=None)
    assert "夜校" not in visitor().open(card)


def test_seat_is_lost_when_the_event_becomes_a_meeting_of_the_committee(context):
    event = activity("何炳坤")
    edit(event, kinds=[one(Kind, key="committee_meeting")])
    assert states(event) == {"何炳坤": "skipped"}
