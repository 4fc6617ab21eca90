"""Layout of 年度计划 on one sheet of paper: a row for each series or title, with a cell for each month."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from xiqiao.calendar.agenda.lines import AgendaLine
from xiqiao.calendar.days.texts import weekday
from xiqiao.calendar.models import Layer
from xiqiao.core.text.lists import grouped_rows
from xiqiao.organisation.queries import unit_label

#: With more rows than this, rare events of villages and branches share one row for each theme.
MOST_ROWS = 28
LEAST_DATES_FOR_OWN_ROW = 4
#: With more dates than this in a month, a cell shows their rhythm or number instead.
MOST_DATES = 3
#: A date of a series is minor if the month's main date has at least this many times its events.
MINOR_DATE_FACTOR = 10
#: Percentage of the dates, and of the weeks, that must have one weekday for 每周四.
WEEKLY_PERCENTAGE = 80


@dataclass(frozen=True)
class PlanCell:
    """Cell of a row, spanning `months` columns. It shows its `rhythm`, such as 每周四, if it has one; else `days`."""

    months: int = 1
    days: Sequence[tuple[str, AgendaLine]] = ()
    rhythm: str = ""


@dataclass(frozen=True)
class PlanRow:
    """Row of the plan."""

    #: The line with the most events, which gives the row its theme.
    line: AgendaLine
    title: str
    #: Units, time and place.
    facts: Sequence[str]
    cells: Sequence[PlanCell]
    is_own: bool
    is_provisional: bool

    def cells_by_months(self) -> Iterator[tuple[str, PlanCell]]:
        """Yield each cell with the numbers of its months: 3, or 3–5."""
        first = 1
        for cell in self.cells:
            last = first + cell.months - 1
            yield f"{first}–{last}" if last > first else str(first), cell
            first = last + 1


@dataclass
class _MonthRun:
    """Months from `first` to `last` that share a cell."""

    first: int
    last: int
    lines: list[AgendaLine]


def plan_rows(agenda: Iterable[AgendaLine], year: int) -> list[PlanRow]:
    """Return the rows of a plan.

    Lines with the same title, unit, hours and place share a row. Each theme may also have a shared row, for local
    events that only bear the theme's name and, in a long plan, for rare ones.
    """
    # An event of 31 December that ends after midnight belongs to the old year.
    lines_of_year = [line for line in agenda if line.last_day.year >= year]
    groups = grouped_rows(((line.theme.id, _details(line)), line) for line in _without_minor_dates(lines_of_year))
    if len(groups) > MOST_ROWS:  # rare events lose their details, and so join the shared row of their theme
        groups = grouped_rows(
            ((theme_id, None if _is_rare(lines) else details), line)
            for (theme_id, details), lines in groups.items()
            for line in lines
        )
    rows = [_row(lines, year, is_shared=not details and len(lines) > 1) for (_, details), lines in groups.items()]
    return sorted(rows, key=lambda row: (row.line.theme.position, row.line.theme.id, row.line.day, row.title))


def _without_minor_dates(agenda: Sequence[AgendaLine]) -> list[AgendaLine]:
    """Drop the dates to which a few branches moved their event of a series (see `MINOR_DATE_FACTOR`)."""
    largest: Counter[tuple[int | None, int]] = Counter()
    for line in agenda:
        key = line.series_id, line.day.month
        largest[key] = max(largest[key], line.count)
    return [
        line
        for line in agenda
        if not line.series_id or line.count * MINOR_DATE_FACTOR > largest[line.series_id, line.day.month]
    ]


def _is_rare(agenda: Sequence[AgendaLine]) -> bool:
    return len(agenda) < LEAST_DATES_FOR_OWN_ROW and all(map(_is_local, agenda))


def _details(line: AgendaLine) -> tuple[object, ...] | None:
    """Return the values that the lines of a row have in common; None for the shared row of a theme."""
    if _is_local(line) and line.title == line.theme.name:
        return None
    unit_id = line.event.unit_id if line.event and not line.series_id else None
    return line.title, unit_id, _hours_text(line), line.place_label


def _is_local(line: AgendaLine) -> bool:
    """Return whether villages or branches planned the events of the line by themselves, outside a series."""
    return line.series_id is None and (line.event is None or line.event.layer is not Layer.TOWN)


def _hours_text(line: AgendaLine) -> str:
    """Return the time of a line without its days, such as 14:30–16:30."""
    if line.has_open_day:
        return "日子待定"
    if line.event and line.event.is_whole_day:
        return line.event.whole_day_label
    ends_at = line.event.ends_at if line.event else line.ends_at
    # As a gathered line without （暂定）, it shows clock times only.
    return replace(line, event=None, ends_at=ends_at, is_provisional=False).hours_text()


def _row(agenda: Sequence[AgendaLine], year: int, *, is_shared: bool) -> PlanRow:
    largest = max(agenda, key=lambda line: line.count)
    if is_shared:
        facts = ["单次活动，时间和地点见各月"]
    else:
        units = _usual_holder(agenda) if largest.event else largest.units.strip()
        facts = [units, _hours_text(largest), largest.place_label]
    is_provisional = any(line.is_provisional and not line.has_open_day for line in agenda)
    if is_provisional:
        facts.append("（暂定）")
    return PlanRow(
        line=largest,
        title=largest.theme.name if is_shared else largest.title,
        facts=[fact for fact in facts if fact],
        cells=_cells_of_shared_row(agenda, year) if is_shared else _cells(agenda, year),
        is_own=any(line.own_event for line in agenda),
        is_provisional=is_provisional,
    )


def _usual_holder(agenda: Sequence[AgendaLine]) -> str:
    """Name the unit that holds most of the events. A branch's row may begin with a day at which it is a guest."""
    names = [unit_label(line.event.unit) for line in agenda if line.event]
    return max(names, key=names.count)


def _cells_of_shared_row(agenda: Sequence[AgendaLine], year: int) -> list[PlanCell]:
    """Return twelve cells, each with the days of its month or, if they are many, the number of events."""
    by_day = sorted(agenda, key=lambda line: line.day)
    months = grouped_rows((line.day.month if line.day.year == year else 1, line) for line in by_day)
    return [
        PlanCell(days=[(_days_text(line, year), line) for line in months[month]])
        if len(months[month]) <= MOST_DATES
        else PlanCell(rhythm=f"{sum(line.count for line in months[month])} 次")
        for month in range(1, 13)
    ]


def _cells(agenda: Sequence[AgendaLine], year: int) -> list[PlanCell]:
    """Return the cells of a row. An event that reaches into the next month merges the cells of both months."""
    is_frequent = max(Counter(line.day.month for line in agenda).values()) > MOST_DATES
    longest_gap = 1 if is_frequent else 0  # a frequent event also merges consecutive months
    runs: list[_MonthRun] = []
    for line in sorted(agenda, key=lambda line: line.day):
        first = line.day.month if line.day.year == year else 1
        last = line.last_day.month if line.last_day.year == year else 12
        if runs and first <= runs[-1].last + longest_gap:
            runs[-1].last = max(runs[-1].last, last)
            runs[-1].lines.append(line)
        else:
            runs.append(_MonthRun(first, last, [line]))
    cells = list[PlanCell]()
    month = 1
    for run in runs:
        cells += [PlanCell()] * (run.first - month)
        rhythm = _rhythm_text(run.lines) if is_frequent and len(run.lines) > 1 else ""
        days = [(_days_text(line, year), line) for line in run.lines]
        cells.append(PlanCell(months=run.last - run.first + 1, days=days, rhythm=rhythm))
        month = run.last + 1
    return cells + [PlanCell()] * (13 - month)


def _days_text(line: AgendaLine, year: int) -> str:
    """Return the day numbers of a line: 5, or 18–4 across months, or –11 if it began in the previous year."""
    if line.has_open_day:
        return "待定"
    if line.last_day == line.day:
        return str(line.day.day)
    ends = ((line.day, line.day.year == year), (line.last_day, line.last_day.year == year))
    return "–".join(str(day.day) if is_in_year else "" for day, is_in_year in ends)


def _rhythm_text(lines: Sequence[AgendaLine]) -> str:
    """Return the weekday (每周四) if nearly all dates and weeks have it, else the number of dates.

    The lines are sorted by day. Cancelled dates do not count.
    """
    days = [line.day for line in lines if not line.is_cancelled]
    if not days:
        return "已取消"
    weeks = (lines[-1].day - lines[0].day).days // 7 + 1
    name, count = Counter(map(weekday, days)).most_common(1)[0]
    is_weekly = count * 100 >= max(len(days), weeks) * WEEKLY_PERCENTAGE
    return f"每{name}" if is_weekly else f"{len(days)} 次"
