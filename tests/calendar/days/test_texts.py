"""Days and times of events in words."""

from datetime import date

from tests.calendar.helpers import at
from tests.support.days import soon
from tests.support.helpers import cases
from xiqiao.calendar.days import texts as date_format
from xiqiao.calendar.events.plan import set_times
from xiqiao.calendar.models import Event
from xiqiao.core.clock import today
from xiqiao.core.dates import later

SATURDAY = date(2020, 12, 5)
#: Start, end in hours of the first day; the time; in a list of the first day; the last day in lists.
TIMES = """
14:30 | 16:00 | 14:30–16:00 | 14:30 | 5
4:00 | 5:00 | 04:00–05:00 | 04:00 | 5
0:00 | 24:00 | 全天 | 全天 | 5
0:00 | 72:00 | 至12月7日 周一，全天 | 至12月7日 周一，全天 | 7
20:00 | 29:59 | 20:00至12月6日 周日 05:59 | 20:00 | 5
20:00 | 30:00 | 20:00至12月6日 周日 06:00 | 20:00至12月6日 周日 06:00 | 6
9:00 | 48:00 | 09:00至12月6日 周日 24:00 | 09:00至12月6日 周日 24:00 | 6
"""
#: First day, last day; the period.
PERIODS = """
01-01 | 01-31 | 1月
01-01 | 03-31 | 1月至3月
04-01 | 04-07 | 4月1日至7日
04-21 | 04-30 | 4月21日至30日
06-21 | 07-10 | 6月21日至7月10日
"""


def event_at(starts, ends, first=SATURDAY, last=SATURDAY, **more):
    event = Event(**more)
    set_times(event, at(first, starts), at(last, ends), is_whole_day=starts == "0:00")
    return event


def test_date_badge_shows_the_weekday_for_this_month_and_otherwise_the_month():
    assert date_format.date_badge_label(today()) == date_format.weekday(today())
    for day in (later(today(), years=-1), date(today().year, 13 - today().month, 1)):
        assert date_format.date_badge_label(day) == f"{day.month}月"
    assert "年" not in date_format.short_day(soon(20))


def test_event_time_includes_the_end_day_unless_the_event_ends_in_the_small_hours():
    for starts, ends, time, start, last in cases(TIMES):
        event = event_at(starts, ends)
        assert date_format.time_text_on(event, SATURDAY) == time
        assert date_format.event_time_text(event) == f"2020年12月5日（周六）{time}"
        assert date_format.near_day_text(event) == f"2020年12月5日 周六 {time}"
        assert date_format.start_text_on(event, SATURDAY) == start
        assert date_format.last_evening(event).day == int(last)


def test_multi_day_event_shows_its_start_date_when_listed_on_a_later_day():
    for starts, ends, first_day, until in cases("""
        9:00 | 47:00 | 09:00至12月6日 周日 23:00 | 12月6日 周日 23:00
        0:00 | 48:00 | 至12月6日 周日，全天 | 12月6日 周日
        20:00 | 25:00 | 20:00 | 12月6日 周日 01:00
    """):
        event = event_at(starts, ends, is_provisional=True, series_id=1)
        texts = [date_format.start_text_on(event, day) for day in (SATURDAY, event.last_day)]
        assert texts == [f"{first_day}（暂定）", f"2020年12月5日 周六开始，到{until}（暂定）"]


def test_midnight_end_is_shown_as_24_00_of_the_last_day():
    event = event_at("9:00", "48:00")
    assert date_format.time_text(event) == "09:00至12月6日 周日 24:00"
    assert date_format.time_text_on(event, event.last_day).endswith("到12月6日 周日 24:00")
    assert date_format.last_day_until(event.ends_at) == date(2020, 12, 6)


def test_undated_event_is_described_by_its_possible_period():
    for *ends, words in cases(PERIODS):
        event = event_at("0:00", "24:00", *(date.fromisoformat(f"2020-{day}") for day in ends), is_provisional=True)
        assert (
            date_format.near_day_text(event) == date_format.time_text_on(event, event.last_day) == f"{words}，日子待定"
        )
        assert date_format.event_time_text(event) == f"2020年{words}（日子待定）"
