"""Released list of a year's talks, from before they had destinations. Only names.txt leads here."""

from xiqiao.calendar.lectures.year import Talk, talks_with_destinations
from xiqiao.calendar.models import Event


def talks_of_year(year: int) -> tuple[list[Talk], list[Event]]:
    """Return the result of `talks_with_destinations` without the destinations."""
    talks, left_out = talks_with_destinations(year)
    return [talk for talk, _ in talks], left_out
