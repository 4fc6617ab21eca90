"""Queries for tasks (任务): which ones a person sees, how much of each, and how late they are."""

from datetime import date

from sqlalchemy import ColumnElement, Select, and_, select
from sqlalchemy.orm import joinedload, selectinload

from xiqiao.calendar.days.working_days import Days, working_days_between
from xiqiao.core.authority import Person, may, require_user
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.meetings.models import Meeting, Task, TaskOwner
from xiqiao.meetings.policy import is_from_criticism, is_insider, is_owner, visible_tasks
from xiqiao.meetings.queries import TASK_ORIGIN
from xiqiao.meetings.records.snapshot import DONE
from xiqiao.meetings.tasks.targets import has_finished_target
from xiqiao.members.models import Member
from xiqiao.members.register.queries import is_at, listed_members

#: Relations that a list shows.
LISTED_TASK = joinedload(Task.unit), joinedload(Task.meeting).joinedload(Meeting.sitting)
#: Relations that the page of a task and its actions need.
WHOLE_TASK = (
    selectinload(Task.notes),
    joinedload(Task.meeting).options(joinedload(Meeting.unit), selectinload(Meeting.attendance)),
    *TASK_ORIGIN,
)


def listed_tasks(person: Person, *, is_closed: bool | None, only_own: bool, only_rectifying: bool) -> Select[Task]:
    """Select the visible tasks for a list; with `only_rectifying` those of the 整改清单.

    If `is_closed` is None, open and closed tasks are both listed, and so are those that ended with a void record.
    """
    tasks = visible_tasks(person).options(*LISTED_TASK)
    if is_closed is not None:
        tasks = tasks.where(Task.closed_on.is_not(None) if is_closed else Task.closed_on.is_(None), ~Task.is_void)
    if only_own:
        tasks = tasks.where(is_owner(person))
    return tasks.where(Task.problem != "") if only_rectifying else tasks


def is_due_by(until: date) -> ColumnElement[bool]:
    """SQL: the task is open and due by that day, and its matter is not finished."""
    return and_(Task.closed_on.is_(None), Task.due_on <= until, ~has_finished_target())


def owners_elsewhere(task: Task) -> list[Member]:
    """Return the owners who belong to a branch outside the unit of the task."""
    owner_ids = select(TaskOwner.member_id).where(TaskOwner.task_id == task.id)
    return list(db.session.scalars(listed_members().where(Member.id.in_(owner_ids), ~is_at(task.unit))))


def working_days_late(task: Task, today: date, calendar: Days) -> int:
    """Count working days since the due date of an open task; 0 if it is not late."""
    if task.closed_on is not None or task.due_on is None:
        return 0
    return max(working_days_between(task.due_on, today, calendar), 0)


def outcome_text(task: Task, meeting: Meeting) -> str:
    """Describe the outcome of a task on the day of the meeting, or its due date while it was open; "" without either.

    Outcomes of criticism are shown only in the record of their branch, to people who may read them.
    """
    outcome = task.outcome_on(meeting.day)
    if not outcome:
        return f"{day(task.due_on)}前" if task.due_on else ""
    is_shown = not is_from_criticism(task) or (task.unit_id == meeting.unit_id and is_insider(require_user(), meeting))
    return f"{DONE}：{outcome}" if is_shown else DONE


def is_withheld(task: Task) -> bool:
    """Return whether the task came from criticism that this person may not read. Owners may read their own tasks."""
    may_read = task.is_owned_by(require_user().member_id) or may("read_criticism", task.meeting)
    return is_from_criticism(task) and not may_read
