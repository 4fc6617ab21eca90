"""年度情况: the figures of a year for a branch, a village or the town. Only final records count.

One row of figures for each unit feeds the page, the workbook and the paragraph (docs/rules.md#the-year).
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, and_, case, extract, func, select

from xiqiao.calendar.models import Kind
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day as day_text
from xiqiao.core.text.lists import grouped_rows
from xiqiao.meetings.attendance.models import Attendance
from xiqiao.meetings.duties.counted_records import kinds_with_too_few
from xiqiao.meetings.duties.kind_table import kind_names
from xiqiao.meetings.duties.queries import PARTY_DAY, THREE_AND_ONE, board_of, in_use_since, year_of
from xiqiao.meetings.duties.rules import Duty, DutyState
from xiqiao.meetings.models import OPEN, SETTLED, Meeting, Sitting, Task
from xiqiao.meetings.policy import CRITICISM_KINDS
from xiqiao.meetings.queries import is_in_year
from xiqiao.meetings.votes.models import Assessment, Grade
from xiqiao.meetings.yearbook.member_figures import member_figures
from xiqiao.members.rolls import RollStanding
from xiqiao.organisation.models import BRANCH_FORMS, Unit, UnitKind, UnitState, path_order
from xiqiao.organisation.queries import ids_inside, is_inside, states_on

#: Kinds of meeting that every table shows, even without a record.
MAIN_KINDS = (*THREE_AND_ONE, *PARTY_DAY, "life_meeting")
#: Kind of meeting whose attendance is counted.
ATTENDED_KIND = "members_meeting"


@dataclass
class UnitFigures:
    """Figures of one unit with its 党小组, or their sum for several units."""

    #: Final records by the key of their kind. A record of two kinds counts for both.
    meetings: Counter[str] = field(default_factory=Counter)
    grades: Counter[Grade] = field(default_factory=Counter)
    #: The other figures, by the names in `year_texts.COUNT_HEADS`.
    counts: Counter[str] = field(default_factory=Counter)

    @property
    def three_and_one(self) -> int:
        """Return the number of 三会一课."""
        return sum(self.meetings[key] for key in THREE_AND_ONE)


def sum_of(rows: Iterable["UnitRow"]) -> UnitFigures:
    total = UnitFigures()
    for row in rows:
        total.meetings.update(row.figures.meetings)
        total.grades.update(row.figures.grades)
        total.counts.update(row.figures.counts)
    return total


class UnitRow(NamedTuple):
    unit: Unit
    figures: UnitFigures


class YearFigures:
    """Figures of a unit and of the units that are below it today, ended ones too, in the order of the register."""

    def __init__(self, unit: Unit, year: int, today: date) -> None:
        self.unit = unit
        self.year = year
        #: Members and branches are counted on this day.
        self.last_day = min(date(year, 12, 31), today)
        self.kind_names = kind_names()
        units = db.session.scalars(select(Unit).where(is_inside([unit.path]))).all()
        self.units = {below.id: below for below in units}
        #: Records with a kind for which too few people came. They count here as little as for duties.
        self.too_few = kinds_with_too_few([unit.path], year_of(date(year, 1, 1)))
        figures = self._read_figures()
        #: A row for each branch, and for each other unit that has figures of its own.
        self.rows = [UnitRow(self.units[key], row) for key, row in figures.items()]
        self.rows.sort(key=lambda row: path_order(row.unit.path))
        self.total = sum_of(self.rows)

    @property
    def kind_keys(self) -> list[str]:
        """Return the main kinds and all others that have a record, in the office's order."""
        return [key for key in self.kind_names if key in MAIN_KINDS or self.total.meetings[key]]

    def child_of(self, below: Unit) -> Unit:
        """Return the unit directly below this one that is or contains `below`; for this unit, itself."""
        return self.units[int(below.path.removeprefix(self.unit.path).partition("/")[0] or self.unit.id)]

    @property
    def child_rows(self) -> list[UnitRow]:
        """Return the sums of the units directly below, after the unit's own row if it has one."""
        rows_by_child = grouped_rows((self.child_of(row.unit), row) for row in self.rows)
        return [UnitRow(child, sum_of(rows)) for child, rows in rows_by_child.items()]

    @property
    def branches_by_child(self) -> Mapping[Unit, list[Unit]]:
        """Return the branches below this unit, which each have a 工作手册, by the unit directly below."""
        branches = (unit for unit, figures in self.rows if unit.form in BRANCH_FORMS or figures.counts["branches"])
        return grouped_rows((self.child_of(branch), branch) for branch in branches if branch is not self.unit)

    def _read_figures(self) -> Mapping[int, UnitFigures]:
        figures = defaultdict[int, UnitFigures](UnitFigures)

        def row_of(unit_id: int) -> UnitFigures:
            below = self.units[unit_id]
            is_group_of_row = below.kind is UnitKind.PARTY_GROUP and below.parent_id in self.units
            return figures[below.parent_id if is_group_of_row and below.parent_id else unit_id]

        is_own = Meeting.unit_id.in_(ids_inside([self.unit.path]))
        is_final = and_(is_own, Meeting.state.in_(SETTLED))
        for unit_id, key, count, expected, present in _meetings(is_final, self.year):
            row_of(unit_id).meetings[key] += count
            if key == ATTENDED_KIND:
                row_of(unit_id).counts.update(expected=expected or 0, present=present or 0)
        for record, key in self.too_few:
            row_of(record.unit_id).meetings[key] -= 1
        for (unit_id, _), grade in _grades(is_final, self.year).items():
            row_of(unit_id).grades[grade] += 1
        tasks = select(Meeting.unit_id, func.count(Task.id), func.count(Task.closed_on)).join(Meeting.tasks)
        tasks = tasks.where(is_final, is_in_year(self.year)).group_by(Meeting.unit_id)
        for unit_id, count, closed_count in db.session.execute(tasks):
            row_of(unit_id).counts.update(tasks=count, closed_tasks=closed_count)
        waiting = select(Meeting.unit_id, func.count()).join(Meeting.sitting).where(is_own, Meeting.state.in_(OPEN))
        waiting = waiting.where(is_in_year(self.year) | (Sitting.year == self.year))
        for unit_id, count in db.session.execute(waiting.group_by(Meeting.unit_id)):
            row_of(unit_id).counts["waiting"] += count
        for state in db.session.scalars(states_on(self.last_day).where(UnitState.form.in_(BRANCH_FORMS))):
            if state.unit_id in self.units:
                row_of(state.unit_id).counts["branches"] = 0 if state.is_functional else 1
        for (branch_id, name), count in member_figures(self.unit.path, date(self.year, 1, 1), self.last_day).items():
            if branch_id is not None and branch_id in self.units:
                row_of(branch_id).counts[name] += count
        return figures


def _kinds_counted_in(year: int) -> Select[str, date]:
    """Select key and day for each kind of each record that counts in that year.

    A 组织生活会 or 民主评议 may be held for the year before; the other kinds of its record count by their day.
    """
    stated_year = case((Kind.key.in_(CRITICISM_KINDS), Sitting.year))
    return (
        select(Kind.key, Meeting.day)
        .join_from(Meeting, Sitting, Meeting.sitting)
        .join(Sitting.kinds)
        .where(Meeting.day.between(date(year, 1, 1), date(year + 1, 12, 31)))
        .where(func.coalesce(stated_year, extract("year", Meeting.day)) == year)
    )


def _meetings(is_counted: ColumnElement[bool], year: int) -> Sequence[Any]:
    """Return unit id, key of the kind, number of records, and the sums of 应到 and 实到."""
    query = _kinds_counted_in(year).with_only_columns(
        Meeting.unit_id, Kind.key, func.count(), func.sum(Meeting.expected), func.sum(Meeting.present)
    )
    return db.session.execute(query.where(is_counted).group_by(Meeting.unit_id, Kind.key)).all()


def _grades(is_counted: ColumnElement[bool], year: int) -> dict[tuple[int, int], Grade]:
    """Return the last grade that each unit gave each member, by unit id and member id."""
    query = select(Meeting.unit_id, Assessment.member_id, Assessment.grade).join(Meeting.assessments)
    is_graded = and_(Attendance.member_id == Assessment.member_id, Attendance.standing == RollStanding.FULL)
    # A record also keeps the grades of people who have left its roll.
    query = query.where(Meeting.attendance.any(is_graded) | ~Meeting.attendance.any())
    query = query.join(Meeting.sitting).where(func.coalesce(Sitting.year, extract("year", Meeting.day)) == year)
    rows = db.session.execute(query.where(is_counted).order_by(Meeting.day, Meeting.id))
    return {(unit_id, member_id): grade for unit_id, member_id, grade in rows if grade}


class KindLine(NamedTuple):
    """Meetings of one kind in the year of a branch."""

    name: str
    #: Final records in each of the twelve months.
    months: Sequence[int]
    held: int
    #: Number that the rules ask for in the whole year.
    owed: int
    #: Duties whose time is over, and that no record meets.
    late: Sequence[Duty]
    #: Names of the units that owe such meetings.
    debtors: Sequence[str] = ()


def kind_lines(figures: YearFigures, today: date) -> Iterator[KindLine]:
    """Yield the kinds that a branch and its 党小组 held or owed."""
    branch = figures.unit
    own_ids = {branch.id} | {
        key
        for key, below in figures.units.items()
        if below.kind is UnitKind.PARTY_GROUP and below.parent_id == branch.id
    }
    records = _kinds_counted_in(figures.year).where(Meeting.unit_id.in_(own_ids), Meeting.state.in_(SETTLED))
    days = grouped_rows(db.session.execute(records))
    for record, key in figures.too_few:
        if record.unit_id in own_ids:
            days[key].remove(record.day)
    board = board_of([branch.path], year_of(figures.last_day))
    duties = grouped_rows(
        (duty.rule.kind_key, duty) for duty in board.duties if not duty.why_not and duty.debtor.unit_id in own_ids
    )
    for key, name in figures.kind_names.items():
        if key in MAIN_KINDS or days[key] or duties[key]:
            months = Counter(day.month for day in days[key] if day.year == figures.year)
            yield KindLine(
                name,
                months=[months[month] for month in range(1, 13)],
                held=len(days[key]),
                owed=sum(duty.owed for duty in duties[key]),
                late=[duty for duty in duties[key] if duty.state(today) is DutyState.LATE],
                debtors=list(dict.fromkeys(duty.debtor.name for duty in duties[key])),
            )


def too_few_text(figures: YearFigures) -> str:
    """Name the meetings that do not count because too few people came; "" if there are none."""
    counts = Counter(figures.kind_names.get(key, key) for _, key in figures.too_few)
    meetings = "、".join(f"{name} {count} 次" for name, count in counts.items())
    return meetings and f"另有{meetings}到会人数不够，没有计入。"


def late_start_text(branch: Unit, year: int) -> str:
    """Say why a branch owed no meetings in that year or its first months; "" if the whole year counts."""
    if branch.enabled_on is None:
        reason = "本支部还没有启用日期，不计应开次数"
    elif branch.enabled_on > date(year, 1, 1):
        reason = f"本支部的启用日期是{day_text(branch.enabled_on)}，启用满一个整月才计应开次数，此前的不计"
    elif in_use_since() > date(year, 1, 31):
        reason = f"{day_text(in_use_since())}开始使用本系统，此前没有记录的不计应开次数"
    else:
        return ""
    return f"{reason}；补录的会议照样计入已开。"
