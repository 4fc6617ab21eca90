"""A hall or a lecturer that is taken at the time is a warning, to each as far as they may read."""

import pytest

from tests.actions import plan_event
from tests.calendar.conftest import unit_named
from tests.calendar.pages.conftest import SOON
from xiqiao.core.db import db
from xiqiao.resources.models import Lecturer, Place, PlaceAccess, PlaceKind


@pytest.fixture
def hall(context):
    new_place = Place(
        name="村史馆",
        search_key="",
        kind=PlaceKind.RED_SITE,
        unit_id=unit_named("樵东村").id,
        access=PlaceAccess.OPEN,
        version=1,
    )
    db.session.add(new_place)
    db.session.flush()
    return new_place


@pytest.fixture
def teacher(context):
    new_lecturer = Lecturer(
        name="关老师", name_pinyin="", name_strokes="", search_key="", unit_id=unit_named("樵东村").id, version=1
    )
    db.session.add(new_lecturer)
    db.session.flush()
    return new_lecturer


def test_a_hall_that_is_taken_is_a_warning_and_names_the_other_event_to_those_who_may_read_it(
    visitor, publish, draw_up, hall
):
    own_event = publish("东一", SOON, place=hall, starts="14:30", ends="16:00").id
    draft = plan_event(draw_up("东二", SOON, place=hall, starts="15:59", ends="17:00", title="未定的事"))
    path = f"/calendar/events/{draft.id}"
    db.session.commit()
    feng, wen = (visitor(login).open(f"/calendar/events/{own_event}") for login in ("feng", "wen"))
    assert "村史馆这个时间已有其他活动" in feng
    assert "15:59–17:00" in feng
    assert ("未定的事" in feng, "东二" in feng, path in feng.html) == (False, False, False)
    assert f'村史馆这个时间已有其他活动：<a href="{path}">东二《未定的事》</a>' in wen
    assert "未定的事" in visitor("wen").open(path)


def test_a_lecturer_who_is_taken_is_a_warning_and_one_who_has_just_ended_is_none(visitor, publish, teacher, hall):
    publish("西一", SOON, lecturer=teacher, starts="14:30", ends="16:00", title="西一的党课")
    booked_event = publish("东一", SOON, lecturer=teacher, place=hall, starts="15:59", ends="16:30").id
    free = publish("东一", SOON, lecturer=teacher, starts="16:30", ends="17:30").id
    feng = visitor("feng")
    warned = feng.open(f"/calendar/events/{booked_event}")
    assert (">关老师这个时间已有其他活动" in warned, "西一《西一的党课》" in warned) == (True, True)
    assert "已有其他活动" not in feng.open(f"/calendar/events/{free}")
