"""Selections of the list of tasks that the dashboards count."""

from datetime import date

from sqlalchemy import ColumnElement, and_, select

from xiqiao.accounts.grants.queries import local_units_looked_after
from xiqiao.accounts.models import HERE
from xiqiao.core.authority import Person
from xiqiao.core.dashboard import TOWN_AHEAD
from xiqiao.core.dates import eve
from xiqiao.core.roles import LOCAL
from xiqiao.core.selections import NamedSelection, Selections
from xiqiao.core.storage.statements import Rows
from xiqiao.meetings.models import Task, TaskOwner
from xiqiao.meetings.policy import is_owner, visible_tasks
from xiqiao.meetings.tasks.queries import is_due_by
from xiqiao.members.models import Member
from xiqiao.organisation.queries import ids_inside


def is_orphaned(person: Person) -> ColumnElement[bool]:
    """SQL: the task is of the person's units, and its owners have all died or left the Party or the town."""
    is_still_member = select(Member.id).where(Member.id == TaskOwner.member_id, Member.standing.in_(HERE)).exists()
    # A task whose names matched no member never had owners, and is left out.
    has_lost_owners = Task.owners.any(), ~Task.owners.any(is_still_member)
    return and_(Task.unit_id.in_(ids_inside(person.reach(*LOCAL))), *has_lost_owners)


def _open_tasks(person: Person) -> Rows:
    return visible_tasks(person).where(Task.closed_on.is_(None)).with_only_columns(Task.due_on, Task.text)


def _is_late(on: date) -> ColumnElement[bool]:
    return is_due_by(eve(on))


def _is_due(on: date) -> ColumnElement[bool]:
    return and_(Task.due_on >= on, is_due_by(on + TOWN_AHEAD))


def _is_late_in_own_unit(person: Person, on: date) -> ColumnElement[bool]:
    """SQL: another person's task is late. Most owners have no account; only the unit can close their tasks."""
    has_own_line = is_owner(person) | is_orphaned(person)
    return and_(_is_late(on), Task.unit_id.in_(local_units_looked_after(person, on)), ~has_own_line)


TASK_SELECTIONS = Selections(
    "task.index",
    _open_tasks,
    {
        "late": NamedSelection("逾期的会议任务，不含整改", lambda _, on: (Task.problem == "") & _is_late(on)),
        "due": NamedSelection("一周内到期的会议任务，不含整改", lambda _, on: (Task.problem == "") & _is_due(on)),
        "late_rectifying": NamedSelection("逾期的整改任务", lambda _, on: (Task.problem != "") & _is_late(on)),
        "due_rectifying": NamedSelection("一周内到期的整改任务", lambda _, on: (Task.problem != "") & _is_due(on)),
        "late_here": NamedSelection("本单位别人负责、已经逾期的", _is_late_in_own_unit),
    },
)
