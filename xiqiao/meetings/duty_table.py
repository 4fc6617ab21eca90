"""Tables of 应开会议: for one branch a row for each kind, for several a row for each branch."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from flask import url_for

from xiqiao.core.dates import later
from xiqiao.core.lists import grouped_rows
from xiqiao.meetings.duties import Duty, DutyBoard, DutyKey, DutyState, Period, by_quarter
from xiqiao.meetings.duty_queries import reminded_duties
from xiqiao.meetings.kind_table import Rhythm
from xiqiao.meetings.policy import parent_path
from xiqiao.meetings.settings import MOST_NAMED
from xiqiao.organisation.models import Unit


@dataclass(frozen=True)
class BoardField:
    """Cell of the board of a branch. Its state decides the colour, and its months decide the width."""

    state: DutyState
    words: str
    url: str
    months: int
    is_reminded: bool = False


@dataclass(frozen=True)
class BranchBoard:
    """Board of a branch with a row for each kind of meeting. A branch in its first month of use has no rows."""

    unit: Unit
    quarter: Period
    rows: list[tuple[str, list[BoardField]]]

    @property
    def is_lacking(self) -> bool:
        return any(field.state.is_lacking for _, fields in self.rows for field in fields)


def branch_board(unit: Unit, board: DutyBoard, quarter: Period, today: date) -> BranchBoard:
    """Arrange the duties of this unit and its groups in one quarter."""
    duties = sorted(board.within(quarter), key=lambda duty: duty.period.months)
    is_new = unit.enabled_on is None or unit.enabled_on > later(today, months=-1)
    if is_new and all(duty.why_not for duty in duties):
        return BranchBoard(unit, quarter=quarter, rows=[])
    reminded = reminded_duties(unit)
    duties_by_kind = grouped_rows((board.name(duty.rule), duty) for duty in duties)
    rows = [
        (name, list(_fields(board, kind_duties, reminded=reminded, today=today)))
        for name, kind_duties in duties_by_kind.items()
    ]
    return BranchBoard(unit, quarter=quarter, rows=rows)


def _fields(
    board: DutyBoard, duties: Sequence[Duty], reminded: Collection[DutyKey], today: date
) -> Iterator[BoardField]:
    """Yield a field for each period. For 党小组会 it shows the first group that lacks the meeting."""
    for period, period_duties in grouped_rows((duty.period, duty) for duty in duties).items():
        counted = [duty for duty in period_duties if not duty.why_not] or period_duties
        duty = next((duty for duty in counted if not duty.is_met), counted[0])
        state = duty.state(today)
        months = min(period.months, Rhythm.QUARTER.months)
        if state is DutyState.MET:
            last_record = max(
                (record for duty in period_duties for record in duty.met_by), key=lambda record: record.day
            )
            yield BoardField(
                state=state,
                words=_day_text(last_record.day, months),
                url=url_for("meeting.show", meeting_id=last_record.meeting_id),
                months=months,
            )
        elif state.is_lacking:
            is_late = state is DutyState.LATE
            if drafts := board.open_records(duty):
                label = "草稿"
                url = url_for("meeting.show", meeting_id=drafts[0].meeting_id)
            else:
                label = "补录" if is_late else f"{_day_text(period.until, months)}前"
                since = period.since if is_late else None
                url = url_for("meeting.new", unit=duty.debtor.unit_id, kind=duty.rule.kind_key, since=since)
            yield BoardField(state=state, words=label, url=url, months=months, is_reminded=duty.key in reminded)
        else:
            yield BoardField(state=state, words=state.label, url="", months=months)


def _day_text(day: date, months: int) -> str:
    """Return the day, with its month if the column spans several."""
    return f"{day.day}日" if months == 1 else f"{day.month}月{day.day}日"


def duty_sections(board: DutyBoard, period: Period, today: date) -> list[tuple[Period, dict[DutyState, list[Duty]]]]:
    """Group the duties of a period by quarter, and those of each quarter by state."""
    sections = []
    for section_period, duties in by_quarter(board.within(period), period):
        duties_by_state = grouped_rows((duty.state(today), duty) for duty in duties)
        sections.append((section_period, {state: duties_by_state[state] for state in DutyState}))
    return sections


class MissingPeriods(NamedTuple):
    late_text: str
    due_text: str


@dataclass(frozen=True)
class BranchRow:
    """Missing meetings of a branch and its groups."""

    unit_id: int
    name: str
    parent_path: str
    fields: dict[str, MissingPeriods]
    is_reminded: bool


def branch_rows(
    board: DutyBoard, duties: Sequence[Duty], today: date, reminded: Collection[DutyKey] = ()
) -> list[BranchRow]:
    """Group these duties by branch, in the order of the tree."""
    kinds = dict.fromkeys(board.name(duty.rule) for duty in duties)
    branches = {duty.debtor.path: duty.debtor for duty in board.duties if not duty.debtor.is_group}
    duties_by_branch = grouped_rows(
        (parent_path(duty.debtor.path) if duty.debtor.is_group else duty.debtor.path, duty) for duty in duties
    )
    rows = []
    for path, branch_duties in sorted(duties_by_branch.items()):
        duties_by_kind = grouped_rows((board.name(duty.rule), duty) for duty in branch_duties)
        fields = {kind: _missing_periods(duties_by_kind[kind], today) for kind in kinds}
        branch = branches.get(path, branch_duties[0].debtor)
        rows.append(
            BranchRow(
                unit_id=branch.unit_id,
                name=branch.name,
                parent_path=parent_path(path),
                fields=fields,
                is_reminded=all(duty.key in reminded for duty in branch_duties),
            )
        )
    return rows


def _missing_periods(duties: Sequence[Duty], today: date) -> MissingPeriods:
    periods = dict.fromkeys(duty.period for duty in duties)
    return MissingPeriods(
        late_text=_periods_text([period for period in periods if period.until < today]),
        due_text=_periods_text([period for period in periods if period.until >= today]),
    )


def _periods_text(periods: Sequence[Period]) -> str:
    """Name the periods without their year; if there are many, return their number."""
    return "、".join(period.label_in_year for period in periods) if len(periods) <= MOST_NAMED else f"{len(periods)} 次"
