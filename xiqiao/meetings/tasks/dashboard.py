"""Lines of the dashboard (工作台) about tasks, each with its query."""

from collections.abc import Iterator
from datetime import date

from flask import url_for
from sqlalchemy import Select, select

from xiqiao.accounts.grants.queries import local_units_looked_after
from xiqiao.accounts.models import HERE, Account
from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.dashboard import TodoItem, TodoSource, folded, meeting_todo
from xiqiao.core.dates import eve
from xiqiao.core.db import db
from xiqiao.core.roles import LOCAL
from xiqiao.core.storage.statements import Rows, built_once
from xiqiao.meetings.models import Task, TaskOwner
from xiqiao.meetings.settings import TASKS_AHEAD
from xiqiao.meetings.tasks.queries import is_owner, open_tasks
from xiqiao.meetings.tasks.targets import has_finished_target
from xiqiao.members.models import Member
from xiqiao.organisation.queries import ids_inside


def _task_lines(account: Account) -> Iterator[TodoItem]:
    """List the tasks of the person that are late or due within `TASKS_AHEAD`. The old ones share a line."""
    lines = [
        meeting_todo(
            title=task.text,
            detail="会议任务",
            action="查看任务",
            url=url_for("task.show", task_id=task.id),
            due=task.due_on,
        )
        for task in db.session.execute(_tasks_due(account, today()))
    ]
    yield from (line for line in lines if not line.is_old)
    yield from folded([line for line in lines if line.is_old], "您的 {} 项会议任务未办结", "")


@built_once
def _tasks_due(account: Person, on: date) -> Rows:
    tasks = open_tasks(until=on + TASKS_AHEAD).where(is_owner(account)).order_by(Task.due_on, Task.id)
    return tasks.with_only_columns(Task.id, Task.text, Task.due_on)


@built_once
def _orphaned_tasks(account: Person) -> Select[Task]:
    """Select open tasks of the person's units whose owners have all died or left the Party or the town."""
    is_open_here = Task.closed_on.is_(None), Task.unit_id.in_(ids_inside(account.reach(*LOCAL)))
    is_still_member = select(Member.id).where(Member.id == TaskOwner.member_id, Member.standing.in_(HERE)).exists()
    # A task whose names matched no member never had owners, and is left out.
    has_lost_owners = Task.owners.any(), ~Task.owners.any(is_still_member)
    return select(Task).where(*is_open_here, *has_lost_owners, ~has_finished_target()).order_by(Task.due_on, Task.id)


def _orphaned_task_lines(account: Account) -> Iterator[TodoItem]:
    for task in db.session.scalars(_orphaned_tasks(account)):
        title = f"会议任务的责任人{task.owner_name}已不在"
        url = url_for("task.hand_on", task_id=task.id)
        yield meeting_todo(title=title, detail="请变更责任人", action="办理", url=url, due=task.due_on)


@built_once
def _late_tasks(account: Person, on: date) -> Rows:
    """Select the due days of other people's late tasks. Most owners have no account; only the unit can close one."""
    has_own_line = is_owner(account) | Task.id.in_(_orphaned_tasks(account).with_only_columns(Task.id).correlate(None))
    is_served = Task.unit_id.in_(local_units_looked_after(account, on))
    return open_tasks(until=eve(on)).where(is_served, ~has_own_line).with_only_columns(Task.due_on)


def _late_task_lines(account: Account) -> Iterator[TodoItem]:
    """Make one line without the texts of the tasks, which may quote criticism."""
    if days := db.session.scalars(_late_tasks(account, today())).all():
        title = f"{len(days)} 项会议任务未办结"
        yield meeting_todo(title, "办好的请办结", action="查看任务", url=url_for("task.index")).with_deadlines(days)


TASK_SOURCES = (
    TodoSource(_task_lines, query=_tasks_due),
    TodoSource(_late_task_lines, roles=LOCAL, query=_late_tasks),
    TodoSource(_orphaned_task_lines, roles=LOCAL, query=lambda account, _: _orphaned_tasks(account)),
)
