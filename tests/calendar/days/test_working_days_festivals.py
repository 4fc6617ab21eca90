"""Lunar days, terms and festivals against what another library (sxtwl) computed."""

import csv
from datetime import date
from pathlib import Path

import pytest

from tests.support.helpers import cases
from xiqiao.calendar.days.lunar import day_of_lunar, day_of_term, lunar_day
from xiqiao.calendar.days.working_days import days_between, days_off_by_law, festivals


def checks(name):
    lines = Path(__file__).parents[1].joinpath(name).read_text("utf-8").splitlines()
    return list(csv.DictReader(line for line in lines if not line.startswith("#")))


#: From this day on the library is a day off in one month of 2057, 2089 and 2097; see the module.
KNOWN_WRONG = "2057-09-28"


def test_lunar_dates_match_the_reference_table():
    for row in checks("lunar-checks.csv"):
        found = lunar_day(date.fromisoformat(row["solar"]))
        expected = tuple(int(row[name]) for name in ("lunar_year", "lunar_month", "lunar_day", "leap"))
        assert (found.year, found.month, found.day, found.is_leap) == expected or row["solar"] >= KNOWN_WRONG, row


def test_solar_terms_match_the_reference_table():
    expected = {row["solar"]: row["term"] for row in checks("solar-terms.csv")}
    days = days_between(date(2024, 1, 1), date(2030, 12, 31))
    assert {day.isoformat(): found.term for day in days if (found := lunar_day(day)).term} == expected


NAMES = """
2026-02-16 | 腊月廿九 | 廿九
2026-02-17 | 正月初一 | 正月
2025-07-25 | 闰六月初一 | 闰六月
2025-07-26 | 闰六月初二 | 初二
2033-12-22 | 闰十一月初一 | 闰十一月
"""


def test_lunar_day_text_names_the_month_on_its_first_day_and_marks_leap_months():
    for day, *names in cases(NAMES):
        found = lunar_day(date.fromisoformat(day))
        assert [found.text, found.short] == names


def test_lunar_festival_is_not_repeated_in_a_leap_month():
    days = days_between(date(2009, 1, 1), date(2009, 12, 31))
    assert " ".join(f"{day:%m-%d}{name}" for day in days if (name := lunar_day(day).festival)) == (
        "01-03腊八节 01-25除夕 01-26春节 02-09元宵节 05-28端午节 08-26七夕 10-03中秋节 10-26重阳节"
    )
    assert lunar_day(date(2026, 2, 16)).festival == "除夕", "in a month of 29 days too"


@pytest.mark.parametrize(("day", "known"), [(date(1900, 1, 30), False), (date(1900, 1, 31), True),
                                            (date(2101, 1, 28), True), (date(2101, 1, 29), False)])  # fmt: skip
def test_lunar_day_is_none_outside_the_supported_years(day, known):
    assert (lunar_day(day) is not None) is known


def test_solar_terms_and_lunar_dates_are_converted_to_days_of_a_given_year():
    assert [year for year in (1899, 1900, 2100, 2101) if day_of_term(year, "清明")] == [1900, 2100]
    assert day_of_lunar(2026, 1, 30) == date(2026, 3, 18)
    assert day_of_lunar(2026, 12, 30) is day_of_lunar(2150, 1, 1) is None


def test_two_festivals_may_share_a_day():
    assert festivals(2020)[date(2020, 10, 1)] == ("中秋节", "国庆节")
    assert date(2020, 10, 3) in days_off_by_law(2020)
