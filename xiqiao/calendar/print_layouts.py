"""Layouts of the calendar for one sheet of paper: a month in weeks with bars, and a year with a row for each series.

In a full month the letters become smaller. In a full year the events that villages plan themselves share rows.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from math import ceil

from xiqiao.calendar.agenda_lines import AgendaLine
from xiqiao.calendar.date_format import weekday
from xiqiao.calendar.models import Layer
from xiqiao.core.db import grouped_rows

# -- a month
#: CSS class of the sheet, with the letters in a line of a cell and the lines in all weeks for which it has room.
MONTH_SIZES = (("", 10, 34), ("dense", 13, 42), ("denser", 15, 49), ("densest", 17, 65))
#: CSS class for a month on several sheets, as smaller letters would be illegible.
SEVERAL_SHEETS = "several"
#: Most rows on a sheet. With more, events of villages and branches share a row for each theme.
MOST_ROWS = 28
#: Least number of dates with which an event of a village or branch keeps its own row.
OFTEN = 4
#: Most dates of a month that are written; with more there is the rhythm.
MOST_DATES = 3


@dataclass(frozen=True)
class Bar:
    """Part of a line of several days that lies in one week. `span`: number of its days in that week."""

    line: AgendaLine
    span: int
    is_begun: bool


@dataclass(frozen=True)
class DayCell:
    """A day of a month. `lanes`: from the top, the bar that begins here, else whether another one continues."""

    day: date
    lanes: Sequence[Bar | bool]
    lines: Sequence[AgendaLine]

    @property
    def count(self) -> int:
        return len(self.lines) + sum(map(bool, self.lanes))


def month_sheet(weeks: Iterable[Sequence[date]], agenda: Sequence[AgendaLine]) -> list[list[DayCell]]:
    """Lay out a month. Events of several days are bars above the other lines, one for each week.

    Events without a day stand under the last possible one.
    """
    return [_week(week, agenda) for week in weeks]


def _week(week: Sequence[date], agenda: Sequence[AgendaLine]) -> list[DayCell]:
    week_lines = [line for line in agenda if line.day <= week[-1] and line.last_day >= week[0]]
    lanes = _lanes(week, [line for line in week_lines if line.last_day > line.day and not line.has_open_day])
    cells = []
    for number, day in enumerate(week):
        lanes_of_day = [lane[number] for lane in lanes]
        while lanes_of_day and not lanes_of_day[-1]:
            lanes_of_day.pop()
        day_lines = [line for line in week_lines if line.last_day == day and (line.day == day or line.has_open_day)]
        cells.append(DayCell(day, lanes_of_day, day_lines))
    return cells


def _lanes(week: Sequence[date], agenda: Iterable[AgendaLine]) -> list[list[Bar | bool]]:
    """Put the bars of a week into lanes, so that none covers another. A lane has a value for each day (`DayCell`)."""
    first = week[0]
    lanes: list[list[Bar | bool]] = []
    for line in sorted(agenda, key=lambda line: (line.day, line.day - line.last_day)):
        begin = max((line.day - first).days, 0)
        end = min((line.last_day - first).days, 6)
        lane = next((lane for lane in lanes if not any(lane[begin : end + 1])), None)
        if lane is None:
            lane = list[Bar | bool]([False] * 7)
            lanes.append(lane)
        bar = Bar(line, span=end - begin + 1, is_begun=line.day < first)
        lane[begin : end + 1] = [bar, *[True] * (end - begin)]
    return lanes


def month_size(weeks: Sequence[Sequence[DayCell]]) -> str:
    """Return the CSS class with which a month fills its sheet."""
    for name, letters, line_count in MONTH_SIZES:
        if sum(max(_height(cell, letters) for cell in week) for week in weeks) <= line_count:
            return name
    return SEVERAL_SHEETS


def _height(cell: DayCell, letters: int) -> float:
    """Return the height of a day in lines of text. Figures and signs are half as wide as Chinese."""
    texts = (f"{line.hours_text()} {_title(line)}，{line.place_label}" for line in cell.lines)
    widths = (sum(1 if letter > "\u2e7f" else 0.55 for letter in text) for text in texts)
    return 1.5 + 1.3 * len(cell.lanes) + sum(ceil(width / letters) + 0.2 for width in widths)


def _title(line: AgendaLine) -> str:
    """Return the title of a line as it is printed: 每月5日主题党日，302 个单位."""
    return f"{line.title}，{line.units_text}" if line.count > 1 else line.title


# -- a year


@dataclass(frozen=True)
class PlanField:
    """Field of a row for one month, or for several that a line joins. `days`: their texts; or `rhythm`: 每周四."""

    months: int = 1
    days: Sequence[tuple[str, AgendaLine]] = ()
    rhythm: str = ""


@dataclass(frozen=True)
class PlanRow:
    """Row of the plan: a series, or events that are planned once. `line`: one of them, for its theme.

    `facts`: units, hours and place. `fields`: together twelve months.
    """

    line: AgendaLine
    title: str
    facts: Sequence[str]
    fields: Sequence[PlanField]
    is_own: bool
    is_provisional: bool


@dataclass
class _MonthRun:
    """Months from `first` to `last` that share a field."""

    first: int
    last: int
    lines: list[AgendaLine]


def plan_rows(agenda: Iterable[AgendaLine], year: int) -> list[PlanRow]:
    """Return the rows of a plan. Only events with the same units, place and hours share one."""
    groups = grouped_rows((_row_key(line), line) for line in _without_stragglers(list(agenda)))
    if len(groups) > MOST_ROWS:
        small = {key for key, lines in groups.items() if len(lines) < OFTEN and all(map(_is_small, lines))}
        groups = grouped_rows(
            (key[:1] if key in small else key, line) for key, lines in groups.items() for line in lines
        )
    # A key with nothing but the theme gathers different events.
    rows = [_row(lines, year, is_shared=len(key) == 1 and len(lines) > 1) for key, lines in groups.items()]
    return sorted(rows, key=lambda row: (row.line.theme.position, row.line.theme.id, row.line.day, row.title))


def _without_stragglers(agenda: Sequence[AgendaLine]) -> list[AgendaLine]:
    """Drop the dates of a series that have at most a tenth of the events of its main date in that month."""
    largest: Counter[tuple[int | None, int]] = Counter()
    for line in agenda:
        key = line.series_id, line.day.month
        largest[key] = max(largest[key], line.count)
    return [line for line in agenda if not line.series_id or line.count * 10 > largest[line.series_id, line.day.month]]


def _row_key(line: AgendaLine) -> tuple[object, ...]:
    """Return the key by which lines share a row: the theme, and more unless many units plan for themselves."""
    if _is_small(line) and line.title == line.theme.name:
        return (line.theme.id,)
    unit_id = line.event.unit_id if line.event and not line.series_id else None
    return line.theme.id, line.title, unit_id, _hours(line), line.place_label


def _is_small(line: AgendaLine) -> bool:
    return line.series_id is None and (line.event is None or line.event.layer is not Layer.TOWN)


def _hours(line: AgendaLine) -> str:
    """Return the hours of a line, such as 14:30–16:30, without its days: these stand in the fields."""
    if line.has_open_day:
        return "日子待定"
    if line.event and line.event.is_whole_day:
        return "全天"
    ends_at = line.event.ends_at if line.event else line.ends_at
    return replace(line, event=None, ends_at=ends_at, is_provisional=False).hours_text()


def _row(agenda: Sequence[AgendaLine], year: int, *, is_shared: bool) -> PlanRow:
    largest = max(agenda, key=lambda line: line.count)
    if is_shared:
        facts = ["单次活动，时间和地点见各月"]
    else:
        units = largest.event.unit.short_name if largest.event else largest.units.strip()
        facts = [units, _hours(largest), largest.place_label]
    is_provisional = any(line.is_provisional and not line.has_open_day for line in agenda)
    if is_provisional:
        facts.append("（暂定）")
    return PlanRow(
        line=largest,
        title=largest.theme.name if is_shared else largest.title,
        facts=[fact for fact in facts if fact],
        fields=_by_month(agenda, year) if is_shared else _fields(agenda, year),
        is_own=any(line.own_event for line in agenda),
        is_provisional=is_provisional,
    )


def _by_month(agenda: Sequence[AgendaLine], year: int) -> list[PlanField]:
    """Return the days of each month for lines without a common rhythm, or how many activities there are."""
    by_day = sorted(agenda, key=lambda line: line.day)
    months = grouped_rows((line.day.month if line.day.year == year else 1, line) for line in by_day)
    return [
        PlanField(days=[(_days(line, year), line) for line in months[month]])
        if len(months[month]) <= MOST_DATES
        else PlanField(rhythm=f"{sum(line.count for line in months[month])} 次")
        for month in range(1, 13)
    ]


def _fields(agenda: Sequence[AgendaLine], year: int) -> list[PlanField]:
    """Return the fields of a row. Lines that reach into the next month join both."""
    is_often = max(Counter(line.day.month for line in agenda).values()) > MOST_DATES
    longest_gap = 1 if is_often else 0
    runs: list[_MonthRun] = []
    for line in sorted(agenda, key=lambda line: line.day):
        first = line.day.month if line.day.year == year else 1
        last = line.last_day.month if line.last_day.year == year else 12
        if runs and first <= runs[-1].last + longest_gap:
            runs[-1].last = max(runs[-1].last, last)
            runs[-1].lines.append(line)
        else:
            runs.append(_MonthRun(first, last, [line]))
    fields = list[PlanField]()
    month = 1
    for run in runs:
        fields += [PlanField()] * (run.first - month)
        rhythm = _rhythm([line.day for line in run.lines]) if is_often else ""
        days = [(_days(line, year), line) for line in run.lines]
        fields.append(PlanField(months=run.last - run.first + 1, days=days, rhythm=rhythm))
        month = run.last + 1
    return fields + [PlanField()] * (13 - month)


def _days(line: AgendaLine, year: int) -> str:
    """Return the days of a line in its month: 5; 18–4 up to the next month; –11 from the year before; 待定."""
    if line.has_open_day:
        return "待定"
    if line.last_day == line.day:
        return str(line.day.day)
    ends = ((line.day, line.day.year == year), (line.last_day, line.last_day.year == year))
    return "–".join(str(day.day) if is_here else "" for day, is_here in ends)


def _rhythm(days: Sequence[date]) -> str:
    """Return 每周四 if four in five days are Thursdays, since holidays move some; else the number of days."""
    name, count = Counter(map(weekday, days)).most_common(1)[0]
    return f"每{name}" if count * 5 >= len(days) * 4 else f"{len(days)} 次"
