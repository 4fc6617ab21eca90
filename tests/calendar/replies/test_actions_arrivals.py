"""到场: a tick by the recorder or the code at the on the day itself; nobody is obliged to either."""

from functools import partial

from tests.actions import cancel_event, plan_event
from tests.calendar.answers import member
from tests.calendar.helpers import at, drawn_up, pictures_on, published, put_off, qr_code
from tests.days import soon
from tests.log import logged
from xiqiao.calendar.days.texts import long_day_text
from xiqiao.calendar.models import EventState
from xiqiao.calendar.replies.arrivals import arrive, arrive_at_door, door_code
from xiqiao.core.clock import today
from xiqiao.core.exceptions import refusal_of


def test_arrivals_are_ticked_from_the_first_day_on_and_scanned_until_the_last(context):
    event, cancelled, held = published(ends="40:00"), published(), published()
    cancel_event(cancelled, "台风")
    held.state = EventState.HELD
    for act, of, clock, why in (
        (arrive, event, "-1:59", "还没到活动当天，不能登记到场。"),
        (arrive, held, "0:00", ""),
        (arrive, cancelled, "9:00", "活动已取消，不能登记到场。"),
        (arrive, plan_event(drawn_up()), "9:00", "活动草稿，不能登记到场。"),
        (arrive_at_door, event, "47:59", ""),
        (arrive_at_door, event, "48:00", "二维码只在活动当天有效。"),
    ):
        assert refusal_of(partial(act, of, member("罗耀祥"), by=None, at=at(event.day, clock))) == why


# -- the code at the door


def door(event):
    return f"/calendar/events/{event.id}/door/{door_code(event)}"


def test_the_code_says_who_came_on_the_day(visitor):
    event = published(day=today())
    hebo, path = visitor("hebo"), door(event)
    page = hebo.open(path)
    assert f"{long_day_text(today())}14:30–16:00，东一党群服务站。" in page
    for _ in range(2):
        assert hebo.submit(page, path, status=303).location == f"/calendar/events/{event.id}"
    assert logged(about=event)[2:] == ["何炳坤活动 十二月主题党日：何炳坤 到场（何炳坤）"]
    page = visitor("feng").open(f"/calendar/events/{event.id}/arrivals")
    assert qr_code(f"http://localhost{path}") in pictures_on(page)


def test_a_wrong_code_that_of_another_event_or_of_another_day_is_not_found(visitor):
    hebo, event = visitor("hebo"), published(day=soon(1))
    old_code = door_code(event)
    put_off(event, today())
    path, _, code = door(event).rpartition("/")
    for wrong in (old_code, door_code(published(day=today())), "门" * 30, code.upper(), f"{code}%00", f"{code}0"):
        hebo.open(f"{path}/{wrong}", status=404)
        hebo.post(f"{path}/{wrong}", status=404)
    assert "只在活动当天有效" in hebo.post(door(published(day=soon(-1))))
