"""Hours that are typed into the form of an event without hours."""

import pytest

from tests.calendar.helpers import at, loaded, published, week_without_holiday
from tests.calendar.importing.helpers import YEAR, plan_of_office
from tests.support.batches import confirmed
from tests.support.cast import one
from xiqiao.calendar.announcements.card_texts import card_entry
from xiqiao.calendar.guides.local_facts import local_facts_of
from xiqiao.calendar.models import Event
from xiqiao.core.clock import start_of_day
from xiqiao.core.dates import ONE_DAY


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


def test_former_whole_day_is_not_announced_as_midnight(visitor):
    day = week_without_holiday(10)
    event_id = published(starts_at=start_of_day(day), ends_at=start_of_day(day + ONE_DAY), is_whole_day=True).id
    feng, path = visitor("feng"), f"/calendar/events/{event_id}"
    feng.fill_in(f"{path}/edit", starts="19:30", ends="21:00", reason="时间定了")
    event = loaded(event_id)
    for text in (feng.open(f"{path}/text").words, card_entry(event, local_facts_of(event), [], None).note):
        assert ("原定" in text, "00:00" in text) == (True, False)


def test_edit_form_shows_the_last_day_that_it_would_keep(visitor):
    feng, day = visitor("feng"), week_without_holiday(10)
    night, trip = (published(day=day, starts="21:00", ends=ends).id for ends in ("24:30", "36:00"))
    assert "最后一天" in feng.open(f"/calendar/events/{trip}/edit").words.partition("参加人员、回复和承办")[0]
    feng.fill_in(f"/calendar/events/{night}/edit", starts="19:00", ends="21:00", reason="提前")
    assert loaded(night).ends_at == at(day, "21:00")
