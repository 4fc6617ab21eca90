"""In how many working days a record is finalised."""

from datetime import date, timedelta

from xiqiao.calendar.holidays import known_days
from xiqiao.calendar.working_days import working_days_between
from xiqiao.meetings.readiness import is_late


def test_a_record_is_late_when_more_than_three_working_days_went_by(context):
    for number in range(40):
        on = date(2026, 9, 25) + timedelta(days=number)
        for back in range(20):
            held = on - timedelta(days=back)
            assert (working_days_between(held, on, known_days()) > 3) is is_late(held, on), (held, on)
