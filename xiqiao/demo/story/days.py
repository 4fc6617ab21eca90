"""Days of the story."""

from datetime import date, timedelta

from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.working_days import Shift, shifted, working_days_before
from xiqiao.core.dates import ONE_DAY, later

#: Days of the month that towns choose for their 主题党日.
USUAL_PARTY_DAYS = (5, 10, 15, 20, 25)
#: Least time to the next party day, so that there is time to reply.
TIME_TO_REPLY = timedelta(days=3)
#: Least number of past months with records.
MONTHS_OF_RECORDS = 6


def working_day(day: date, shift: Shift = Shift.LATER) -> date:
    """Return the day if people work on it, else the nearest working day in the direction of `shift`."""
    return shifted(day, shift, known_days()).day


def working_days_ago(count: int, today: date) -> date:
    return working_days_before(today, count, known_days())


def next_party_day(today: date) -> date:
    """Return the first usual day that leaves time to reply. Its day of the month becomes the town's rule."""
    day = today + TIME_TO_REPLY
    while day.day not in USUAL_PARTY_DAYS:
        day += ONE_DAY
    return day


def first_recorded_day(today: date) -> date:
    """Return the day from which the branches keep their calendar and records here: 1 January, so years are whole."""
    return date(later(today, months=-MONTHS_OF_RECORDS).year, 1, 1)
