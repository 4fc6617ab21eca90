"""到场: a tick by the recorder or the code at the door, on the day itself; nobody is obliged to either."""

from datetime import timedelta

import pytest

from tests.actions import cancel_event, move_event, plan_event
from tests.calendar.answers import acts_of, came, member
from tests.calendar.conftest import at, loaded
from xiqiao.calendar.arrivals import arrive, door_code
from xiqiao.core.clock import now, today
from xiqiao.core.exceptions import RuleBroken

NAME = "罗耀祥"


def tick(event, when):
    return arrive(event, member(NAME), by=None, at=when)


def test_not_before_the_day(publish):
    event = publish()
    with pytest.raises(RuleBroken, match="还没到活动当天"):
        tick(event, at(event.day, "0:00") - timedelta(seconds=1))
    tick(event, at(event.day, "0:00"))


def test_not_at_what_was_cancelled_or_is_a_draft(publish, draw_up):
    cancelled = publish(day=today())
    cancel_event(cancelled, "台风")
    for event in (cancelled, plan_event(draw_up(day=today()))):
        with pytest.raises(RuleBroken, match="不能登记到场"):
            tick(event, now())


# -- the code at the door


@pytest.fixture
def door(in_db):
    """The address at the door of this event."""
    return lambda key: f"/calendar/events/{key}/door/{in_db(lambda: door_code(loaded(key)))}"


def test_the_code_says_who_came_on_the_day(hold, door, visitor, in_db):
    key = hold(day=today())
    hebo, path = visitor("hebo"), door(key)
    page = hebo.open(path)
    assert "我到了" in page
    for _ in range(2):
        assert hebo.submit(page, path, status=303).location == f"/calendar/events/{key}"
    assert in_db(lambda: (came(loaded(key)), acts_of(loaded(key)))) == ({"何炳坤"}, ["event.arrived"])


def test_a_wrong_code_or_that_of_another_event_is_not_found(hold, door, visitor, in_db):
    key = hold(day=today())
    path, _, code = door(key).rpartition("/")
    other = door(hold(day=today())).rpartition("/")[2]
    altered = code[:-1] + ("0" if code[-1] != "0" else "1")
    hebo = visitor("hebo")
    for wrong in (altered, other, "x", "门" * 30, code.upper(), f"{code}%00", f"{code}0"):
        assert hebo.client.get(f"{path}/{wrong}").status_code == 404, wrong
        assert hebo.post(f"{path}/{wrong}").status == 404, wrong
        assert in_db(lambda: came(loaded(key))) == set(), wrong


def test_a_code_that_was_printed_before_the_event_moved_opens_nothing(hold, door, visitor, in_db):
    key = hold(day=today() + timedelta(days=1))
    printed = door(key)
    with in_db:
        move_event(loaded(key), at(today(), "20:00"), at(today(), "21:00"), "提前")
    assert visitor("hebo").client.get(printed).status_code == 404
    assert visitor("hebo").client.get(door(key)).status_code == 200
    assert "只在活动当天有效" in visitor("hebo").post(door(hold(day=today() - timedelta(days=1))))
