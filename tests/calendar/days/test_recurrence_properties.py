"""Properties of the dates of a series."""

from calendar import monthrange
from datetime import date, timedelta
from itertools import pairwise

from hypothesis import given
from hypothesis import strategies as st

from xiqiao.calendar.days.recurrence import LAST_WEEK, Repeat, RepeatRule, last_day_of

days = st.dates(date(1990, 1, 1), date(2100, 12, 31))
spans = st.tuples(days, st.integers(0, 1500)).map(lambda pair: (pair[0], pair[0] + timedelta(days=pair[1])))
numbers, weekdays = st.integers(1, 31), st.integers(0, 6)
rules = st.one_of(
    st.builds(RepeatRule, st.just(Repeat.WEEKLY), weekday=weekdays),
    st.builds(RepeatRule, st.just(Repeat.MONTHLY_DAY), day=numbers),
    st.builds(RepeatRule, st.just(Repeat.MONTHLY_WEEKDAY), week=st.integers(1, 5), weekday=weekdays),
    st.builds(RepeatRule, st.just(Repeat.QUARTERLY), day=numbers, month=st.integers(1, 3)),
    st.builds(RepeatRule, st.just(Repeat.YEARLY), day=numbers, month=st.integers(1, 12)),
)


@given(rules, spans)
def test_recurrence_dates_are_sorted_unique_and_within_the_requested_range(rule, span):
    dates = list(rule.dates(*span))
    assert all(earlier < later for earlier, later in pairwise(dates))
    assert all(span[0] <= day <= span[1] for day in dates)


@given(rules, spans, st.integers(0, 1500))
def test_recurrence_gives_the_same_dates_if_its_range_is_split_in_two(rule, span, number):
    since, until = span
    cut = min(since + timedelta(days=number), until)
    parts = [*rule.dates(since, cut), *rule.dates(cut + timedelta(days=1), until)]
    assert parts == list(rule.dates(since, until))


@given(numbers, st.integers(1990, 2100))
def test_monthly_day_rule_gives_twelve_dates_clamped_to_month_length(number, year):
    dates = list(RepeatRule(Repeat.MONTHLY_DAY, day=number).dates(date(year, 1, 1), date(year, 12, 31)))
    assert [day.month for day in dates] == list(range(1, 13))
    assert all(day.day == min(number, monthrange(year, day.month)[1]) for day in dates)


@given(st.integers(1, 5), weekdays, st.integers(1990, 2100))
def test_monthly_weekday_rule_gives_the_right_weekday_and_week(week, weekday, year):
    dates = list(
        RepeatRule(Repeat.MONTHLY_WEEKDAY, week=week, weekday=weekday).dates(date(year, 1, 1), date(year, 12, 31))
    )
    assert [day.month for day in dates] == list(range(1, 13))
    for day in dates:
        assert day.weekday() == weekday
        is_last = (day + timedelta(days=7)).month != day.month
        assert is_last if week == LAST_WEEK else (day.day - 1) // 7 + 1 == week


@given(days)
def test_computed_last_day_of_a_month_is_followed_by_the_first_of_the_next(day):
    last = last_day_of(day.year, day.month)
    assert (last.year, last.month) == (day.year, day.month)
    assert (last + timedelta(days=1)).day == 1
