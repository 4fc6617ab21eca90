"""Duties of the units for which a person works, and the selections of them that the dashboard counts and lists."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import Select, select

from xiqiao.accounts.grants.queries import local_units_looked_after
from xiqiao.accounts.models import Account
from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.roles import LOCAL
from xiqiao.core.storage.statements import built_once
from xiqiao.core.text.lists import grouped_rows
from xiqiao.meetings.duties.models import DutyReminder
from xiqiao.meetings.duties.periods import Period
from xiqiao.meetings.duties.queries import asked_period, board_of, board_omissions_text, recent_period
from xiqiao.meetings.duties.rules import Duty, DutyBoard, DutyKey
from xiqiao.meetings.unit_queries import is_branch_or_group, served_paths

DUTY_SELECTION_LABELS = {"pressing": "逾期或有提醒、还没有记录的", "grace": "去年待开、还可以计入的"}


class ServedDuties(NamedTuple):
    #: Duties on the person's board.
    own: Sequence[Duty]
    #: Other duties of a village whose 审核人 also works for a branch, and so has only that on her board.
    others: Sequence[Duty]
    boards: Sequence[DutyBoard]

    def draft_id(self, duty: Duty) -> int | None:
        """Return the id of a record that will meet the duty once it is final."""
        return next((record.meeting_id for board in self.boards for record in board.open_records(duty)), None)


def owed_meetings(account: Account) -> DutyBoard | None:
    """Return the duties of the units for which the person works; None without such units."""
    paths = served_paths(account)
    return board_of(paths, _reminded_period(account, paths)) if paths else None


def owed_meetings_omissions(account: Account) -> str:
    """Say which meetings `owed_meetings` leaves out, and in which period; "" if it leaves out none."""
    paths = served_paths(account)
    period = _reminded_period(account, paths)
    omissions = board_omissions_text(paths, period)
    return omissions and f"{period.since.year}年{period.since.month}月至本季度，{omissions}"


def _reminded_period(account: Account, paths: Collection[str]) -> Period:
    """Return all years for a branch's own people, and only about a year for those of a unit above branches."""
    is_for_branches = all(is_branch_or_group(grant.unit) for grant in account.effective if grant.unit.path in paths)
    return (asked_period if is_for_branches else recent_period)(paths, today())


def omitted_months_note(account: Account) -> str:
    """Return the note that the count of missed meetings leaves out earlier months; "" if it is complete."""
    paths = served_paths(account)
    since = _reminded_period(account, paths).since
    return f"{since.year}年{since.month}月以来，不含更早的" if since > asked_period(paths, today()).since else ""


def served_duties(account: Account) -> ServedDuties:
    board = owed_meetings(account)
    own_paths = tuple(served_paths(account))
    paths = [path for path in account.reach(*LOCAL) if not path.startswith(own_paths)]
    beside = board_of(paths, recent_period(paths, today())) if paths else None
    others = [duty for duty in beside.duties if not duty.debtor.path.startswith(own_paths)] if beside else []
    return ServedDuties(board.duties if board else (), others, [each for each in (board, beside) if each])


def pressing_duties(account: Account, served: ServedDuties) -> tuple[Mapping[str, list[Duty]], Mapping[DutyKey, str]]:
    """Return the duties of each selection that has any, and who sent each reminder.

    Selected are the lacking duties that are reminded, and those of the person's board whose period is over.
    """
    on = today()
    own, others = ([duty for duty in duties if duty.lacking] for duties in (served.own, served.others))
    reminders = db.session.scalars(_reminders(account, on)) if own or others else ()
    reminded_by = {reminder.key: reminder.by_name for reminder in reminders}
    duties = [duty for duty in own if duty.period.until < on or duty.key in reminded_by]
    duties += [duty for duty in others if duty.key in reminded_by]
    return grouped_rows(("grace" if duty.is_in_grace(on) else "pressing", duty) for duty in duties), reminded_by


@built_once
def _reminders(account: Person, on: date) -> Select[DutyReminder]:
    return select(DutyReminder).where(DutyReminder.unit_id.in_(local_units_looked_after(account, on)))
