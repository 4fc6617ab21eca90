"""Queries for tasks (任务), and actions on them (docs/rules.md#reviews).

A task can be corrected while its record is open. Afterwards it gets progress notes and is closed. It can be linked
to a target: the matter or project that was started because of it.
"""

import re
from collections.abc import Iterable, Sequence
from datetime import date, datetime
from typing import NamedTuple, Protocol

from sqlalchemy import ColumnElement, Select, or_, select, update
from sqlalchemy.orm import joinedload, selectinload

from xiqiao.accounts.roles import LOCAL, OFFICE, READERS
from xiqiao.audit.changes import changed_values
from xiqiao.audit.record import actor_name, record
from xiqiao.calendar.working_days import Days, working_days_between
from xiqiao.core.authority import Person, holds_any, may, person_here
from xiqiao.core.clock import local
from xiqiao.core.db import Reference, db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.names import split_at_spaces
from xiqiao.core.text import day, shortened
from xiqiao.meetings.models import AgendaItem, Meeting, MeetingState, Task, TaskNote, TaskOwner, refuse_settled
from xiqiao.meetings.policy import is_from_criticism
from xiqiao.meetings.queries import TASK_ORIGIN
from xiqiao.meetings.roll_names import among_members, on_roll_or_beside
from xiqiao.meetings.snapshot import DONE
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import ids_inside
from xiqiao.organisation.unit_hooks import UnitHooks

#: Placeholders in the log for the texts of a task that came from criticism.
WITHHELD_TITLE = "批评与自我批评中交办的任务"
WITHHELD_TEXT = "（只给本支部和党建办查看）"
#: Relations that a list shows.
LISTED_TASK = joinedload(Task.unit), joinedload(Task.meeting).joinedload(Meeting.sitting)
#: Relations that the page of a task and its actions need.
WHOLE_TASK = (
    selectinload(Task.notes),
    joinedload(Task.meeting).options(joinedload(Meeting.unit), selectinload(Meeting.attendance)),
    *TASK_ORIGIN,
)


class TargetKind(Protocol):
    """Kind of record, in another feature, that can be the target of a task."""

    #: `Reference.kind` of its records.
    key: str
    label: str

    def targets_for(self, unit: Unit, person: Person) -> Iterable[Reference]:
        """Return the records that a task of this unit can become and that the person may read."""

    def url(self, target: Reference, person: Person) -> str:
        """Return the address of its page; "" if the person may not read it."""


_target_kinds: dict[str, TargetKind] = {}


def register_task_target(kind: TargetKind) -> None:
    """Register a kind of record that tasks can become."""
    _target_kinds[kind.key] = kind


def target_choices(task: Task, person: Person) -> dict[str, tuple[str, Reference]]:
    """Map the form value (`kind:id`) of each possible target to its label and reference.

    The current target is always included, so that saving the form does not drop it.
    """
    targets = {
        f"{target.kind}:{target.id}": (f"{target_kind.label}：{target.title}", target)
        for target_kind in _target_kinds.values()
        for target in target_kind.targets_for(task.unit, person)
    }
    if task.target:
        targets.setdefault(f"{task.target_kind}:{task.target_id}", (task.target_title, task.target))
    return targets


class TargetLink(NamedTuple):
    kind_label: str
    #: "" if the person may not read the target.
    url: str


def target_link(task: Task, person: Person) -> TargetLink | None:
    if task.target is None or task.target.kind not in _target_kinds:
        return None
    target_kind = _target_kinds[task.target.kind]
    return TargetLink(target_kind.label, url=target_kind.url(task.target, person))


class LoggedTask(NamedTuple):
    """Task as the log names it, without its text if it came from criticism."""

    reference: Reference
    unit_path: str


def _logged_task(task: Task) -> LoggedTask:
    db.session.scalars(select(Task).where(Task.id == task.id).options(*TASK_ORIGIN)).one()  # load missing relations
    reference = task.reference._replace(title=WITHHELD_TITLE) if is_from_criticism(task) else task.reference
    return LoggedTask(reference, task.unit.path)


def _logged_text(task: Task, text: str) -> str:
    return WITHHELD_TEXT if is_from_criticism(task) else text


def set_task_target(task: Task, target: Reference | None, *, drawn_from: int | None, by: Person) -> None:
    """Link the task to a target, or unlink it. The task stays open. Raises Outdated."""
    task.check_version(drawn_from)
    kind, target_id = (target.kind, target.id) if target else (None, None)
    if (kind, target_id) == (task.target_kind, task.target_id):
        return
    task.target_kind = kind
    task.target_id = target_id
    task.target_title = shortened(target.title, 100) if target else ""
    task.bump()
    record("task.pointed", by=by, about=_logged_task(task), target=task.target_title or "无")


def is_owner(person: Person) -> ColumnElement[bool]:
    """SQL: the person has to do the task."""
    return Task.owners.any(TaskOwner.member_id == (person.member_id or 0))


def visible_tasks(person: Person) -> Select[Task]:
    """Select the tasks that the person sees, by due date; tasks without one and closed tasks are last."""
    tasks = select(Task).order_by(Task.closed_on.is_not(None), Task.due_on.is_(None), Task.due_on, Task.id)
    if holds_any(person, (*OFFICE, *READERS)):
        return tasks
    return tasks.where(or_(is_owner(person), Task.unit_id.in_(ids_inside(person.reach(*LOCAL)))))


def listed_tasks(person: Person, *, is_closed: bool | None, only_own: bool, only_rectifying: bool) -> Select[Task]:
    """Select the visible tasks for a list. If `is_closed` is None, open and closed tasks are both listed."""
    tasks = visible_tasks(person).options(*LISTED_TASK)
    if is_closed is not None:
        tasks = tasks.where(Task.closed_on.is_not(None) if is_closed else Task.closed_on.is_(None))
    if only_own:
        tasks = tasks.where(is_owner(person))
    return tasks.where(Task.problem != "") if only_rectifying else tasks


def open_tasks(until: date) -> Select[Task]:
    """Select open tasks that are due by that day."""
    return select(Task).where(Task.closed_on.is_(None), Task.due_on <= until)


def working_days_late(task: Task, today: date, days: Days) -> int:
    """Count working days since the due date of an open task; 0 if it is not late."""
    if task.closed_on is not None or task.due_on is None:
        return 0
    return max(working_days_between(task.due_on, today, days), 0)


def give_task(meeting: Meeting, item: AgendaItem | None, task: Task, *, by: Person | None, at: datetime) -> Task:
    """Store a new task (交办). Owners on the roll get it on their desks. Raises RuleBroken."""
    refuse_settled(meeting)
    _refuse_due_before_meeting(meeting, task.due_on)
    task.owners = _owners(meeting, task.owner_name)  # query first: setting `task.meeting` would autoflush
    task.created_at = at
    task.unit = meeting.unit
    task.meeting = meeting
    task.item_id = item.id if item else None
    task.notes = []
    db.session.add(task)
    db.session.flush()
    record("task.given", by=by, about=_logged_task(task), owner=task.owner_name, due=due_text(task))
    return task


def correct_task(task: Task, entered_task: Task, *, drawn_from: int | None, by: Person) -> None:
    """Copy the values of the unsaved `entered_task` to a task whose record is still open. Raises Outdated."""
    refuse_settled(task.meeting)
    task.check_version(drawn_from)
    _refuse_due_before_meeting(task.meeting, entered_task.due_on)
    changes = changed_values(_logged_values(task), _logged_values(entered_task))
    if not changes:
        return
    if not task.owners_before:
        task.owners = _owners(task.meeting, entered_task.owner_name, task.owners)
    elif entered_task.owner_name != task.owner_name:
        raise RuleBroken("这项任务换过人，再换请用“改由别人办理”。", "owner_name")
    task.text = entered_task.text
    task.owner_name = entered_task.owner_name
    task.due_on = entered_task.due_on
    task.problem = entered_task.problem
    task.bump()
    if is_from_criticism(task):
        changes |= dict.fromkeys(changes.keys() & {"任务", "问题"}, (WITHHELD_TEXT, WITHHELD_TEXT))
    record("task.corrected", by=by, about=_logged_task(task), changes=changes)


def _logged_values(task: Task) -> dict[str, object]:
    return {"任务": task.text, "责任人": task.owner_name, "期限": task.due_on, "问题": task.problem}


def hand_on_task(
    task: Task, owner_name: str, reason: str, *, since: date | None = None, by: Person | None, at: datetime
) -> list[str]:
    """Give a task to other people (改由别人办理), and return the names that match no member, or several.

    Papers of earlier days keep the old name. Raises RuleBroken.
    """
    _refuse_closed(task)
    since = since or local(at).date()
    old_name = task.owner_name
    if not task.meeting.day <= since <= local(at).date():
        raise RuleBroken("日期应在交办任务的会议以后、今天以前。", "since")
    if owner_name == old_name:
        raise RuleBroken(f"本来就由{old_name}办理。", "owner_name")
    former_owners = task.owners_before or []
    if former_owners and since.isoformat() < former_owners[-1][0]:
        last_change = day(date.fromisoformat(former_owners[-1][0]))
        raise RuleBroken(f"上一次改由别人办理是{last_change}，日期不能更早。", "since")
    task.owners_before = [*former_owners, (since.isoformat(), old_name)]
    task.owner_name = owner_name
    names = names_in(owner_name)
    member_ids = among_members(task.unit, names)
    task.owners = _owner_rows(member_ids, task.owners)
    _add_note(task, f"{day(since)}起由{owner_name}办理，原来是{old_name}。原因：{reason}", by=by, at=at)
    task.bump()
    record(
        "task.handed_on",
        by=by,
        about=_logged_task(task),
        old=old_name,
        new=owner_name,
        since=day(since),
        reason=_logged_text(task, reason),
    )
    return [name for name, member_id in zip(names, member_ids, strict=True) if member_id is None]


def withdraw_task(task: Task, *, by: Person) -> None:
    """Delete a task that was entered by mistake. Raises RuleBroken if a later record follows it up."""
    refuse_settled(task.meeting)
    if db.session.scalar(select(AgendaItem.id).where(AgendaItem.followed.contains(task)).limit(1)):
        raise RuleBroken("后来的会议已经跟进了这项任务，不能撤销。不再办理的，请写明情况办结。")
    record("task.withdrawn", by=by, about=_logged_task(task))
    db.session.delete(task)


def names_in(owner_name: str) -> list[str]:
    """Split a list of names, such as 罗耀祥、冯月好. Spaces divide names too, but 李　明 is one person.

    A title after a space counts as a name, and `unknown_names` reports it.
    """
    return [name for part in re.split(r"[、，,;；/]", owner_name) for name in split_at_spaces(part)]


def unknown_names(task: Task) -> list[str]:
    """Return the owners' names that match nobody on the roll, or several people."""
    return [name for name in names_in(task.owner_name) if on_roll_or_beside(task.meeting, name) is None]


def _owners(meeting: Meeting, owner_name: str, old_owners: Sequence[TaskOwner] = ()) -> list[TaskOwner]:
    return _owner_rows([on_roll_or_beside(meeting, name) for name in names_in(owner_name)], old_owners)


def _owner_rows(member_ids: Sequence[int | None], old_owners: Sequence[TaskOwner]) -> list[TaskOwner]:
    """Return a row for each member, reusing existing rows. None is a name that matched nobody."""
    owner_by_member = {owner.member_id: owner for owner in old_owners}
    known_ids = dict.fromkeys(filter(None, member_ids))
    return [owner_by_member.get(member_id) or TaskOwner(member_id=member_id) for member_id in known_ids]


def _refuse_due_before_meeting(meeting: Meeting, due_on: date | None) -> None:
    if due_on is not None and due_on < meeting.day:
        raise RuleBroken("期限不能早于会议的日期。", "due_on")


def _add_note(task: Task, text: str, *, by: Person | None, at: datetime) -> None:
    task.notes.append(TaskNote(text=text, at=at, by_name=actor_name(by)))


def note_progress(task: Task, text: str, *, by: Person, at: datetime) -> None:
    _refuse_closed(task)
    _add_note(task, text, by=by, at=at)
    record("task.noted", by=by, about=_logged_task(task))


def close_task(task: Task, note: str, *, done_on: date | None = None, by: Person, at: datetime) -> None:
    """Close a task (办结) with its outcome, today unless `done_on` is given. Later meetings do not follow it up."""
    _refuse_closed(task)
    if done_on is not None and not task.meeting.day <= done_on <= local(at).date():
        raise RuleBroken("办结的日期应在交办任务的会议以后、今天以前。", "done_on")
    end_task(task, note, done_on=done_on, by=by, at=at)


def end_task(task: Task, note: str, *, done_on: date | None = None, by: Person | None, at: datetime) -> None:
    """Close a task without the checks of `close_task`."""
    task.closed_on = done_on or local(at).date()
    task.closing_note = note
    task.bump()
    record("task.closed", by=by, about=_logged_task(task), note=_logged_text(task, note))


def reopen_task(task: Task, reason: str, *, by: Person | None, at: datetime) -> None:
    """Reopen a closed task; a note keeps its outcome and the reason."""
    if task.closed_on is None:
        raise RuleBroken("任务还没有办结。")
    if task.meeting.state is MeetingState.VOID:
        raise RuleBroken("会议记录已经作废，任务不能重开。")
    _add_note(task, f"办结结果：{task.closing_note}\n重开：{reason}", by=by, at=at)
    task.closed_on = None
    task.closing_note = ""
    task.bump()
    record("task.reopened", by=by, about=_logged_task(task), reason=_logged_text(task, reason))


def put_off_task(task: Task, due_on: date, reason: str, *, by: Person | None, at: datetime) -> None:
    """Change the due date (延期), also when the record is final. Raises RuleBroken."""
    _refuse_closed(task)
    _refuse_due_before_meeting(task.meeting, due_on)
    old_text = due_text(task)
    task.due_on = due_on
    new_text = due_text(task)
    _add_note(task, f"期限从{old_text}改为{new_text}：{reason}", by=by, at=at)
    task.bump()
    record("task.corrected", by=by, about=_logged_task(task), changes={"期限": (old_text, new_text)})


def due_text(task: Task) -> str:
    return day(task.due_on) if task.due_on else "没有定"


def _refuse_closed(task: Task) -> None:
    if task.closed_on is not None:
        raise RuleBroken(f"任务{day(task.closed_on)}已经办结。")


def outcome_text(task: Task, meeting: Meeting) -> str:
    """Describe the outcome of a task on the day of the meeting, or its due date while it was open; "" without either.

    Outcomes of criticism are shown only in the record of their branch, to people who may read them.
    """
    outcome = task.outcome_on(meeting.day)
    if not outcome:
        return f"{day(task.due_on)}前" if task.due_on else ""
    is_shown = not is_from_criticism(task) or (task.unit_id == meeting.unit_id and may("read_criticism", meeting))
    return f"{DONE}：{outcome}" if is_shown else DONE


class TasksOnUnits(UnitHooks):
    """Merger hook: the open tasks of a unit go to its successor."""

    def hand_on(self, unit: Unit, successor: Unit, on: date, basis: str, by: Person) -> None:
        statement = update(Task).where(Task.unit_id == unit.id, Task.closed_on.is_(None))
        db.session.execute(statement.values(unit_id=successor.id))


def is_withheld(task: Task) -> bool:
    """Return whether the task came from criticism that this person may not read. Owners may read their own tasks."""
    may_read = task.is_owned_by(person_here().member_id) or may("read_criticism", task.meeting)
    return is_from_criticism(task) and not may_read
