"""Properties of counting working days, with and without the notices of the years."""

from datetime import date, timedelta

from hypothesis import given
from hypothesis import strategies as st

from tests.calendar.notice_texts import days_by_notices
from xiqiao.calendar.days.working_days import (
    Shift,
    add_working_days,
    is_working_day,
    next_working_day,
    previous_working_day,
    shifted,
    working_days_between,
)

DAYS = days_by_notices(2024, 2025, 2026)
#: Half of the days lie in the years with notices.
any_day = st.dates(date(2023, 1, 1), date(2026, 12, 31)) | st.dates(date(2027, 1, 1), date(2101, 6, 1))
calendars = st.sampled_from([DAYS, days_by_notices(), days_by_notices(2024), days_by_notices(2026)])
counts = st.integers(0, 40)


@given(any_day, counts, calendars)
def test_working_days_between_inverts_add_working_days(start, count, days):
    assert working_days_between(start, add_working_days(start, count, days).day, days) == count


@given(any_day, counts.filter(bool), calendars)
def test_a_deadline_is_a_working_day(start, count, days):
    assert is_working_day(add_working_days(start, count, days).day, days)


@given(any_day, counts, counts, calendars)
def test_adding_working_days_is_monotonic_and_additive(start, one, two, days):
    first, both = add_working_days(start, one, days).day, add_working_days(start, one + two, days).day
    assert first <= both
    assert add_working_days(first, two, days).day == both


@given(any_day, st.integers(0, 60), counts, calendars)
def test_later_start_never_gives_an_earlier_deadline(start, later, count, days):
    other = start + timedelta(days=later)
    assert add_working_days(start, count, days).day <= add_working_days(other, count, days).day or count == 0


@given(any_day, st.integers(0, 200), st.integers(0, 200), calendars)
def test_working_day_counts_of_adjacent_periods_add_up(one, more, still_more, days):
    two = one + timedelta(days=more)
    three = two + timedelta(days=still_more)
    whole = working_days_between(one, three, days)
    assert working_days_between(one, two, days) + working_days_between(two, three, days) == whole


@given(any_day, st.sampled_from([Shift.EARLIER, Shift.LATER]), calendars)
def test_shifted_date_is_the_nearest_working_day_in_the_chosen_direction(day, shift, days):
    held = shifted(day, shift, days).day
    assert is_working_day(held, days)
    assert (held >= day) if shift is Shift.LATER else (held <= day)
    first, last = sorted((day, held))
    inner = [first + timedelta(days=n) for n in range((last - first).days + 1)]
    assert [other for other in inner if is_working_day(other, days)] == [held]
    assert shifted(held, shift, days).day == held


@given(any_day, calendars)
def test_next_and_previous_working_day_skip_no_working_day(day, days):
    after, before = next_working_day(day, days).day, previous_working_day(day, days).day
    assert before < day < after
    assert working_days_between(before, after, days) == 1 + is_working_day(day, days)


@given(any_day, counts)
def test_deadline_is_provisional_unless_all_its_years_have_a_notice(start, count):
    deadline = add_working_days(start, count, DAYS)
    years = {start.year, deadline.day.year, (deadline.day + timedelta(days=7)).year}
    assert deadline.is_provisional is not (years <= DAYS.official)
    assert bool(deadline.reason) is deadline.is_provisional
