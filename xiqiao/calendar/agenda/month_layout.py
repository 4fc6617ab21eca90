"""Layout of a month on one sheet of paper. A full month is printed in a smaller font."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from math import ceil

from xiqiao.calendar.agenda.lines import AgendaLine

#: Font sizes, largest first: CSS class, characters that fit in a line of a cell, and lines that fit on the sheet.
MONTH_SIZES = (("", 10, 34), ("dense", 13, 42), ("denser", 15, 49), ("densest", 17, 65))
#: CSS class for a month that does not fit on one sheet even in the smallest font.
SEVERAL_SHEETS = "several"
#: Estimated heights in lines of text.
DAY_NUMBER_HEIGHT = 1.5
LANE_HEIGHT = 1.3
GAP_HEIGHT = 0.2
#: Width of Latin letters and digits, as a part of the width of a Chinese character.
NARROW_WIDTH = 0.55
FIRST_WIDE_CHARACTER = "\u2e80"


@dataclass(frozen=True)
class Bar:
    """Part of a multi-day event within one week. It covers `span` days; `is_continued` means that it began earlier."""

    line: AgendaLine
    span: int
    is_continued: bool


@dataclass(frozen=True)
class DayCell:
    """Day of a month.

    `lanes` has a value for each row of bars, from the top: the Bar that begins on this day, True if a bar passes
    through the day, or False if the row is empty here.
    """

    day: date
    lanes: Sequence[Bar | bool]
    lines: Sequence[AgendaLine]

    @property
    def count(self) -> int:
        """Return the number of lines and bars on the day."""
        return len(self.lines) + sum(map(bool, self.lanes))


def month_sheet(weeks: Iterable[Sequence[date]], agenda: Sequence[AgendaLine]) -> list[list[DayCell]]:
    """Lay out a month. Events of several days are rendered as bars above the other lines.

    An event without a fixed day is listed on the last possible day.
    """
    return [_week(week, agenda) for week in weeks]


def _week(week: Sequence[date], agenda: Sequence[AgendaLine]) -> list[DayCell]:
    week_lines = [line for line in agenda if line.day <= week[-1] and line.last_day >= week[0]]
    lanes = _lanes(week, [line for line in week_lines if line.last_day > line.day and not line.has_open_day])
    cells = []
    for number, day in enumerate(week):
        lanes_of_day = [lane[number] for lane in lanes]
        while lanes_of_day and not lanes_of_day[-1]:  # empty rows at the bottom need no space
            lanes_of_day.pop()
        # Lines of one day, and lines without a fixed day on the last possible one.
        day_lines = [line for line in week_lines if line.last_day == day and (line.day == day or line.has_open_day)]
        cells.append(DayCell(day, lanes_of_day, day_lines))
    return cells


def _lanes(week: Sequence[date], agenda: Iterable[AgendaLine]) -> list[list[Bar | bool]]:
    """Arrange the bars of a week in rows that do not overlap. Each row has seven values, as in `DayCell.lanes`."""
    first = week[0]
    lanes: list[list[Bar | bool]] = []
    for line in sorted(agenda, key=lambda line: (line.day, line.day - line.last_day)):  # earliest, then longest
        begin = max((line.day - first).days, 0)
        end = min((line.last_day - first).days, 6)
        lane = next((lane for lane in lanes if not any(lane[begin : end + 1])), None)
        if lane is None:
            lane = list[Bar | bool]([False] * 7)
            lanes.append(lane)
        bar = Bar(line, span=end - begin + 1, is_continued=line.day < first)
        lane[begin : end + 1] = [bar, *[True] * (end - begin)]
    return lanes


def month_size(weeks: Sequence[Sequence[DayCell]]) -> str:
    """Return the CSS class of the largest font in which the month fits on one sheet, else `SEVERAL_SHEETS`."""
    for name, line_length, line_count in MONTH_SIZES:
        if sum(max(_height(cell, line_length) for cell in week) for week in weeks) <= line_count:
            return name
    return SEVERAL_SHEETS


def _height(cell: DayCell, line_length: int) -> float:
    """Estimate the height of a cell in lines of text."""
    texts = (f"{line.hours_text()} {_title(line)}，{line.place_label}" for line in cell.lines)
    widths = (sum(1 if letter >= FIRST_WIDE_CHARACTER else NARROW_WIDTH for letter in text) for text in texts)
    return (
        DAY_NUMBER_HEIGHT
        + LANE_HEIGHT * len(cell.lanes)
        + sum(ceil(width / line_length) + GAP_HEIGHT for width in widths)
    )


def _title(line: AgendaLine) -> str:
    """Return the title of a line as it is printed: 每月5日主题党日，302 个单位."""
    return f"{line.title}，{line.units_text}" if line.count > 1 else line.full_title
