"""Hours that are typed into the form of an event without hours."""

import pytest

from tests.calendar.helpers import at, loaded
from tests.calendar.importing.helpers import YEAR, plan_of_office
from tests.support.batches import confirmed
from tests.support.cast import one
from xiqiao.calendar.models import Event


@pytest.mark.parametrize("time_cell", ["", "晚饭后", "下午"])
def test_typed_hours_replace_the_whole_day_of_an_imported_event(visitor, time_cell):
    confirmed(plan_of_office(f"标题,日期,开始时间,承办单位\n义诊,{YEAR}-3-19,{time_cell},东一"))
    feng, event_id = visitor("feng"), one(Event, title="义诊").id
    path = f"/calendar/events/{event_id}/edit"
    feng.fill_in(path)
    assert loaded(event_id).is_whole_day
    assert "请填写开始时间" in feng.fill_in(path, status=422, ends="21:00")

    feng.fill_in(path, starts="19:30", ends="21:00")
    event = loaded(event_id)
    assert (event.starts_at, event.ends_at) == (at(event.day, "19:30"), at(event.day, "21:00"))

    feng.fill_in(path, is_whole_day="y")
    assert loaded(event_id).is_whole_day
