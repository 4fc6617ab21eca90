"""Working days by the real notices of three years, by what is known of a year without one, and by their arithmetic."""

from datetime import date

import pytest

from tests.calendar.notice_texts import days_by_notices
from tests.support.helpers import cases
from xiqiao.calendar.days.working_days import (
    Arranged,
    Days,
    Deadline,
    Shift,
    add_working_days,
    days_between,
    is_holiday,
    is_working_day,
    previous_working_day,
    shifted,
    shifted_in_month,
    state_of_year,
    working_days_between,
)

DAYS = days_by_notices(2024, 2025, 2026)


def test_year_without_a_holiday_notice_has_only_weekends_and_statutory_days_off():
    year = [*days_between(date(2027, 1, 1), date(2027, 12, 31))]
    holidays = " ".join(f"{day:%m-%d}" for day in year if is_holiday(day, DAYS))
    assert holidays == "01-01 02-05 02-06 02-07 02-08 04-05 05-01 05-02 06-09 09-15 10-01 10-02 10-03"
    assert sum(is_working_day(day, DAYS) for day in year) == 261 - 7, "seven of them are weekdays"


def test_holiday_notice_alone_determines_the_holidays_of_its_year():
    """The eve of 春节 2024 was worked, and so was Sunday 18 February."""
    assert [day for day in (9, 10, 17, 18, 24) if is_holiday(date(2024, 2, day), DAYS)] == [10, 17]


@pytest.mark.parametrize(("year", "count"), [(2024, 251), (2025, 248), (2026, 248)])
def test_yearly_count_of_working_days_matches_the_official_notices(year, count):
    """Weekdays less the days of the law (11 until 2024, 13 since): all that is moved comes back."""
    start, end = date(year - 1, 12, 31), date(year, 12, 31)
    assert working_days_between(start, end, DAYS) == -working_days_between(end, start, DAYS) == count


#: Start, working days; deadline, why it is provisional. 元旦 of the next year may reach back to 25 December.
DEADLINES = """
2026-11-25 | 0 | 2026-11-25 |
2026-11-25 | 5 | 2026-12-02 |
2026-11-28 | 1 | 2026-11-30 |
2026-02-13 | 6 | 2026-02-28 |
2026-09-30 | 3 | 2026-10-10 |
2026-12-20 | 4 | 2026-12-24 |
2026-12-20 | 5 | 2026-12-25 | 2027年放假安排没有录入。
2027-02-04 | 1 | 2027-02-09 | 2027年放假安排没有录入。
2027-12-30 | 2 | 2028-01-03 | 2027年放假安排没有录入；2028年放假安排没有录入。
2023-12-29 | 1 | 2024-01-02 | 2023年放假安排没有录入。
"""
#: Day, rule; the day it is moved to, and that within its month.
SHIFTS = """
2026-10-05 | later | 2026-10-08 | 2026-10-08
2026-10-05 | earlier | 2026-09-30 | 2026-10-08
2026-05-30 | later | 2026-06-01 | 2026-05-29
2026-09-20 | later | 2026-09-20 | 2026-09-20
2026-09-05 | earlier | 2026-09-04 | 2026-09-04
2027-02-06 | later | 2027-02-09 | 2027-02-09
2027-02-07 | earlier | 2027-02-04 | 2027-02-04
2027-02-09 | earlier | 2027-02-09 | 2027-02-09
2027-02-06 | keep | 2027-02-06 | 2027-02-06
"""


def test_add_working_days_gives_the_deadline_and_its_provisional_flag():
    for start, count, day, reason in cases(DEADLINES):
        assert add_working_days(date.fromisoformat(start), int(count), DAYS) == Deadline(
            date.fromisoformat(day), bool(reason), reason
        )
    assert previous_working_day(date(2024, 1, 2), DAYS).reason == "2023年放假安排没有录入。"
    assert previous_working_day(date(2026, 12, 25), DAYS).is_provisional


def test_holiday_notice_of_a_year_is_reported_as_missing_partial_or_complete():
    arranged = dict.fromkeys([date(2027, 12, 24), date(2028, 12, 25)], Arranged(is_work=False, name="放假"))
    days = Days(arranged, frozenset({2024, 2026}))
    states = [state_of_year(year, days).partition("安排")[2] for year in range(2025, 2029)]
    assert states == ["没有录入", "已公布", "没有录全", "没有录入"]


def test_date_on_a_day_off_is_shifted_by_the_series_rule():
    for day, rule, held, in_month in cases(SHIFTS):
        found = shifted(date.fromisoformat(day), Shift(rule), DAYS)
        assert (found.day, found.is_provisional) == (date.fromisoformat(held), day > "2027" and rule != "keep"), day
        assert shifted_in_month(date.fromisoformat(day), Shift(rule), DAYS).day == date.fromisoformat(in_month), day


@pytest.mark.parametrize("count", [-1, 10_001])
def test_negative_or_huge_working_day_count_is_an_error(count):
    with pytest.raises(ValueError, match="working days"):
        add_working_days(date(2026, 11, 25), count, DAYS)
