"""年度计划 has every month of a running series, or says how far series are planned."""

from datetime import date

import pytest
from sqlalchemy import update

from tests.calendar.helpers import at, events_of
from tests.support.days import stop_clock
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.series.jobs import due_series, keep_up
from xiqiao.core.db import db

PLANNED_ON = date(2026, 12, 3)
NOTE = "以后的还不全"


@pytest.fixture
def series(repeat):
    """Return the only running series: 每月5日, planned until 3 December 2027."""
    db.session.execute(update(Series).values(until=Series.planned_until))
    return repeat(since=PLANNED_ON, on=PLANNED_ON)


def test_series_is_due_on_the_eve_of_a_year_that_it_does_not_fill(series):
    days = (date(2026, 12, 30), date(2026, 12, 31), date(2027, 1, 1))
    assert [series.id in due_series(day) for day in days] == [False, True, True]


def test_plan_of_early_january_has_december_after_the_night(series, visitor, monkeypatch):
    stop_clock(monkeypatch, at(date(2027, 1, 2)))
    feng = visitor("feng")
    assert f"2027年12月3日{NOTE}" in feng.open("/calendar/year/2027")
    keep_up()
    page = feng.open("/calendar/year/2027")
    december = events_of(series)[-1]
    assert (december.nominal, NOTE in page) == (date(2027, 12, 5), False)
    assert f"/calendar/events/{december.id}" in page.html


def test_plans_of_later_years_name_the_last_planned_day(series, visitor):
    feng = visitor("feng")
    pages = [feng.open(f"/calendar/year/{year}") for year in (2026, 2027, 2028)]
    assert [f"2027年12月3日{NOTE}" in page for page in pages] == [False, True, True]


def test_plan_has_no_note_for_a_series_that_ends_or_has_another_theme(series, visitor):
    feng = visitor("feng")
    assert NOTE not in feng.open(f"/calendar/year/2027?theme={series.theme_id + 1}")
    series.theme.until_year = 2027
    db.session.commit()
    assert [NOTE in feng.open(f"/calendar/year/{year}") for year in (2027, 2028)] == [True, False]
    series.theme.until_year = None
    for until, year in ((date(2027, 12, 31), 2028), (series.planned_until, 2027)):
        series.until = until
        db.session.commit()
        assert NOTE not in feng.open(f"/calendar/year/{year}"), until
