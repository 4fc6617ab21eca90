"""Released figures that 全镇概览 no longer shows. Only names.txt leads here."""

from calendar import Calendar
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from sqlalchemy import extract, func, select

from xiqiao.calendar.agenda.criteria import AgendaCriteria, Scope
from xiqiao.calendar.agenda.lines import AgendaLine
from xiqiao.calendar.agenda.queries import lines
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.meetings.duties.periods import Period
from xiqiao.meetings.duties.rules import DutyBoard
from xiqiao.meetings.models import SETTLED, Meeting


def records_by_month(month: Period) -> list[tuple[int, int]]:
    """Return the number of each month of that year up to this one, with its count of final records."""
    new_year = month.since.replace(month=1)
    held_in = extract("month", Meeting.day)
    is_final = Meeting.state.in_(SETTLED)
    records = (
        select(held_in, func.count()).where(Meeting.day.between(new_year, month.until), is_final).group_by(held_in)
    )
    counts = {int(number): count for number, count in db.session.execute(records)}
    return [(number, counts.get(number, 0)) for number in range(1, month.since.month + 1)]


class DutyCount(NamedTuple):
    """Number of meetings of one duty that were held, and that were owed."""

    name: str
    held: int
    owed: int


def duties_due(month: Period, board: DutyBoard) -> list[DutyCount]:
    """Return the duties (应开会议) whose period ends with the month."""
    return [
        DutyCount(board.name(line.rule), held=line.counted - line.lacking, owed=line.counted)
        for line in board.lines(today())
        if line.period.until == month.until
    ]


@dataclass(frozen=True)
class Week:
    """The part of a week that lies in the month, and its events one by one."""

    since: date
    until: date
    events: Sequence[AgendaLine]


def weeks_of(month: Period, person: Person) -> list[Week]:
    """Return the weeks of a month with the events of the whole town."""
    events = lines(AgendaCriteria(viewer_of(person), Scope.TOWN, since=month.since, until=month.until))
    whole_weeks = Calendar().monthdatescalendar(month.since.year, month.since.month)
    weeks = ([day for day in week if day in month] for week in whole_weeks)
    return [Week(days[0], days[-1], [line for line in events if line.day in days]) for days in weeks]
