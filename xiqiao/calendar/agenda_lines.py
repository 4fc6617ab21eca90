"""Lines of the calendar, for one event or for many of one series or theme, and their order by days."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from enum import Enum

from xiqiao.calendar.date_format import (
    clock_words,
    last_evening,
    leaf_word,
    mark_provisional,
    start_on,
    time_on,
    weekday,
)
from xiqiao.calendar.models import Event, Theme
from xiqiao.calendar.working_days import days_between
from xiqiao.core.db import grouped_rows


class Circle(Enum):
    """People who may know that an event takes place. All events of a line have the same circle."""

    ALL = "all"
    #: Everybody may know when and where 直联 is, though only the teams are invited.
    OUTREACH = "outreach"
    INVITED = "invited"


@dataclass(frozen=True)
class AgendaLine:
    """Line of the calendar on one day: an event, or `count` events of one series or theme.

    `event_id` is the id of the first event, and `event` is set if the line has only one. `own_event` is an event of the
    line in which the person takes part. `place` and `ends_at` are set if all events agree in them. `units` and
    `cancelled_units` are texts for display.
    """

    day: date
    starts_at: datetime
    title: str
    theme: Theme
    event_id: int
    event: Event | None = None
    count: int = 1
    series_id: int | None = None
    cancelled: int = 0
    is_provisional: bool = False
    has_open_day: bool = False
    ends_at: datetime | None = None
    place: str = ""
    own_event: Event | None = None
    circle: Circle = Circle.ALL
    units: str = ""
    cancelled_units: str = ""

    @property
    def is_cancelled(self) -> bool:
        """Return whether all events of the line are cancelled."""
        return self.cancelled == self.count

    @property
    def last_day(self) -> date:
        """Return the last day under which the line is listed."""
        return last_evening(self.event) if self.event else self.day

    @property
    def place_label(self) -> str:
        return self.event.place_label if self.event else self.place or "地点各自定"

    @property
    def like(self) -> int | None:
        """Return the id of an event with the title of the line, for its address; None if a series or theme names it."""
        return None if self.series_id or self.title == self.theme.name else self.event_id

    def time_text(self, on: date | None = None) -> str:
        """Return the time of the line under one of its days; for several events, the first start."""
        if self.event is not None:
            return start_on(self.event, on or self.day)
        if self.has_open_day:
            return self.hours_text()
        return mark_provisional(clock_words(self.starts_at), self.is_provisional)

    def details(self, on: date) -> str:
        """Return the words below the title of a line under one of its days: 14:30　东一　祠堂."""
        weekday_text = "" if self.has_open_day or leaf_word(on) == weekday(on) else f"{weekday(on)} "
        unit = self.event.unit.short_name if self.event else ""
        unit_text = "" if self.place_label.startswith(unit) else unit
        return "　".join(filter(None, (weekday_text + self.time_text(on), unit_text, self.place_label)))

    def hours_text(self) -> str:
        """Return start and end for print and text: 14:30–16:30, or 14:30起 if several events differ."""
        if self.event is not None:
            return time_on(self.event, self.day)
        if self.has_open_day:
            return "日子待定"
        until = f"–{clock_words(self.ends_at)}" if self.ends_at else "起"
        return mark_provisional(f"{clock_words(self.starts_at)}{until}", self.is_provisional)

    @property
    def units_text(self) -> str:
        """Return the units in words: 302 个单位，其中樵东村的 8 个单位已取消."""
        exception = f"，其中{self.cancelled_units}已取消" if self.cancelled and not self.is_cancelled else ""
        return f"{self.units}{exception}".strip()


def week_of(day: date) -> tuple[date, ...]:
    monday = day - timedelta(days=day.weekday())
    return tuple(days_between(monday, monday + timedelta(days=6)))


def by_first_day(lines: Iterable[AgendaLine], since: date) -> list[tuple[date, list[AgendaLine]]]:
    """Group the lines of a list: each once, under its first day from `since` on."""
    return sorted(grouped_rows((max(line.day, since), line) for line in lines).items())


def by_day(lines: Iterable[AgendaLine], since: date, until: date) -> dict[date, list[AgendaLine]]:
    """Return the lines under each of their days."""
    days: dict[date, list[AgendaLine]] = defaultdict(list)
    for line in lines:
        for day in days_between(max(line.day, since), min(line.last_day, until)):
            days[day].append(line)
    return days


def year_plan(lines: Iterable[AgendaLine], year: int) -> list[tuple[int, list[list[AgendaLine]]]]:
    """Return the entries of each month. Lines that differ only by their day are one entry."""

    def key(line: AgendaLine) -> tuple[object, ...]:
        return line.title, line.theme.id, line.count, line.cancelled, line.hours_text(), line.place_label

    months = grouped_rows((line.day.month, line) for line in lines if line.day.year == year)
    return [(month, list(grouped_rows((key(line), line) for line in months[month]).values())) for month in range(1, 13)]
