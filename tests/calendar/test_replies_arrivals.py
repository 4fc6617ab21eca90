"""到场: a tick by the recorder or the code at the door, on the day itself; nobody is obliged to either."""

from functools import partial

import pytest
import segno

from tests.actions import cancel_event, move_event, plan_event
from tests.calendar.answers import logged, member
from tests.calendar.conftest import at, loaded, soon
from tests.calendar.test_photographs import pictures_on
from xiqiao.calendar.arrivals import arrive, arrive_at_door, door_code
from xiqiao.calendar.date_format import long_day_text
from xiqiao.calendar.models import EventState
from xiqiao.core.clock import today
from xiqiao.core.exceptions import refusal_of


def test_arrivals_are_ticked_from_the_first_day_on_and_scanned_until_the_last(publish, draw_up):
    event, cancelled, held = publish(ends="40:00"), publish(), publish()
    cancel_event(cancelled, "台风")
    held.state = EventState.HELD
    for act, of, clock, why in (
        (arrive, event, "-1:59", "还没到活动当天，不能登记到场。"),
        (arrive, held, "0:00", ""),
        (arrive, cancelled, "9:00", "活动已取消，不能登记到场。"),
        (arrive, plan_event(draw_up()), "9:00", "活动草稿，不能登记到场。"),
        (arrive_at_door, event, "47:59", ""),
        (arrive_at_door, event, "48:00", "二维码只在活动当天有效。"),
    ):
        assert refusal_of(partial(act, of, member("罗耀祥"), by=None, at=at(event.day, clock))) == why


# -- the code at the door


@pytest.fixture
def door(in_db):
    """The address at the door of this event."""
    return lambda key: f"/calendar/events/{key}/door/{in_db(lambda: door_code(loaded(key)))}"


def test_the_code_says_who_came_on_the_day(hold, door, visitor, in_db):
    key = hold(day=today())
    hebo, path = visitor("hebo"), door(key)
    page = hebo.open(path)
    assert f"{long_day_text(today())}14:30–16:00，东一党群服务站。" in page
    for _ in range(2):
        assert hebo.submit(page, path, status=303).location == f"/calendar/events/{key}"
    assert in_db(lambda: logged(key)) == ["何炳坤：活动 十二月主题党日：何炳坤 到场（何炳坤）"]
    page = visitor("feng").open(f"/calendar/events/{key}/arrivals")
    assert segno.make(f"http://localhost{path}", micro=False).svg_data_uri(scale=3, light="#fff") in pictures_on(page)


def test_a_wrong_code_or_that_of_another_event_is_not_found(hold, door, visitor):
    key = hold(day=today())
    path, _, code = door(key).rpartition("/")
    other = door(hold(day=today())).rpartition("/")[2]
    altered = code[:-1] + ("0" if code[-1] != "0" else "1")
    hebo = visitor("hebo")
    for wrong in (altered, other, "x", "门" * 30, code.upper(), f"{code}%00", f"{code}0"):
        assert hebo.client.get(f"{path}/{wrong}").status_code == 404, wrong
        assert hebo.post(f"{path}/{wrong}").status == 404, wrong


def test_a_code_that_was_printed_before_the_event_moved_opens_nothing(hold, door, visitor, in_db):
    key = hold(day=soon(1))
    printed = door(key)
    with in_db:
        move_event(loaded(key), at(today(), "20:00"), at(today(), "21:00"), "提前")
    assert visitor("hebo").client.get(printed).status_code == 404
    assert visitor("hebo").client.get(door(key)).status_code == 200
    assert "只在活动当天有效" in visitor("hebo").post(door(hold(day=soon(-1))))
