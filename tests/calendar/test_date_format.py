"""Days and times of events in words."""

from datetime import date, timedelta

from tests.calendar.conftest import at
from xiqiao.calendar.date_format import (
    date_badge_label,
    event_time_text,
    near_day_text,
    short_day,
    time_text,
    time_text_on,
)
from xiqiao.calendar.event_plan import set_times
from xiqiao.calendar.models import Event
from xiqiao.core.clock import today
from xiqiao.core.dates import later


def test_a_day_of_another_year_says_so_unless_it_comes_soon(context):
    soon, past = today() + timedelta(days=20), later(today(), years=-1)
    assert "年" not in short_day(soon)
    assert (date_badge_label(today())[0], date_badge_label(past)) == ("周", f"{past.month}月")
    assert short_day(past).startswith(f"{past.year}年{past.month}月{past.day}日 周")


def test_the_last_day_of_an_event_leaves_the_year_to_the_first(publish):
    past = later(today(), years=-1)
    event = publish("东一", past, ends="40:00")
    assert near_day_text(event).count("年") == 1
    assert "年" not in time_text(event)
    assert time_text_on(event, event.last_day).startswith(f"{short_day(past)}开始，到")
    until_midnight = publish("东一", past, ends="48:00")
    assert time_text(until_midnight)[-5:] == time_text_on(until_midnight, event.last_day)[-5:] == "24:00"


def test_an_open_day_is_told_by_the_time_in_which_it_can_be():
    for first, last, words in [
        ((1, 1), (1, 31), "1月"),
        ((1, 1), (3, 31), "1月至3月"),
        ((4, 1), (4, 7), "4月1日至7日"),
        ((6, 21), (7, 10), "6月21日至7月10日"),
    ]:
        event = Event(is_provisional=True)
        set_times(event, at(date(2027, *first), "0:00"), at(date(2027, *last), "24:00"), is_whole_day=True)
        assert (near_day_text(event), event_time_text(event)) == (f"{words}，日子待定", f"2027年{words}（日子待定）")
