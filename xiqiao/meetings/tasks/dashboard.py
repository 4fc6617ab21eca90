"""Lines of the dashboard (工作台) about tasks, each with its query."""

from collections.abc import Iterator
from datetime import date

from flask import url_for
from sqlalchemy import Select, select

from xiqiao.accounts.models import Account
from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.dashboard import TodoItem, TodoSource, folded, meeting_todo
from xiqiao.core.db import db
from xiqiao.core.roles import LOCAL
from xiqiao.core.storage.statements import Rows, built_once
from xiqiao.meetings.models import Task
from xiqiao.meetings.policy import is_owner
from xiqiao.meetings.settings import TASKS_AHEAD
from xiqiao.meetings.tasks.queries import is_due_by
from xiqiao.meetings.tasks.selections import TASK_SELECTIONS, is_orphaned
from xiqiao.meetings.tasks.targets import has_finished_target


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
    tasks = select(Task).where(is_due_by(on + TASKS_AHEAD), is_owner(account)).order_by(Task.due_on, Task.id)
    return tasks.with_only_columns(Task.id, Task.text, Task.due_on)


@built_once
def _orphaned_tasks(account: Person) -> Select[Task]:
    is_open = Task.closed_on.is_(None), ~has_finished_target()
    return select(Task).where(is_orphaned(account), *is_open).order_by(Task.due_on, Task.id)


def _orphaned_task_lines(account: Account) -> Iterator[TodoItem]:
    for task in db.session.scalars(_orphaned_tasks(account)):
        title = f"会议任务的责任人{task.owner_name}已不在"
        url = url_for("task.hand_on", task_id=task.id)
        yield meeting_todo(title=title, detail="请变更责任人", action="办理", url=url, due=task.due_on)


def _late_task_lines(account: Account) -> Iterator[TodoItem]:
    """Make one line without the texts of the tasks, which may quote criticism."""
    for _, tasks, url in TASK_SELECTIONS.counted(account, "late_here"):
        item = meeting_todo(f"{len(tasks)} 项会议任务未办结", "办好的请办结", action="查看任务", url=url)
        yield item.with_deadlines([task.due_on for task in tasks])


TASK_SOURCES = (
    TodoSource(_task_lines, query=_tasks_due),
    TodoSource(_late_task_lines, roles=LOCAL, query=lambda account, _: TASK_SELECTIONS.query(account, "late_here")),
    TodoSource(_orphaned_task_lines, roles=LOCAL, query=lambda account, _: _orphaned_tasks(account)),
)
