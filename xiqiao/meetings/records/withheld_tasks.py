"""Removal of earlier tasks from a frozen content, for readers without a right to them. Stored versions never change."""

from collections.abc import Sequence

from sqlalchemy import or_, select

from xiqiao.core.authority import Person, holds_any, verdict
from xiqiao.core.db import db
from xiqiao.core.roles import OFFICE, READERS
from xiqiao.meetings.models import Meeting, Task
from xiqiao.meetings.queries import TASK_ORIGIN
from xiqiao.meetings.records.followed_tasks import is_task_of, may_be_listed, reader_ids_of
from xiqiao.meetings.records.snapshot import Content
from xiqiao.organisation.models import Unit

WITHHELD_TASKS = "（以前会议的任务，有的只给交办单位的干部、上级和原会议的人查看，这里不列出）"
_PLACEHOLDER: Content = {"text": WITHHELD_TASKS, "owner": "", "state": "", "is_criticism": False}


def with_readable_tasks(content: Content, meeting: Meeting, reader: Person | None) -> Content:
    """Return the content with a placeholder for the earlier tasks that the reader may not read.

    Without a reader, the content is for the staff of the record's own unit.
    """
    lines = [line for item in content["agenda"] for line in item["followed"]]
    if not lines or (reader and holds_any(reader, (*OFFICE, *READERS))):
        return content
    records = select(Unit).join(Meeting, Meeting.unit_id == Unit.id).where(Meeting.sitting_id == meeting.sitting_id)
    units = db.session.scalars(records).all()
    if all(verdict("record_meeting_at", reader, unit) if reader else unit.id == meeting.unit_id for unit in units):
        return content
    rights = {task: _may_read(task, meeting, reader) for task in _possible_tasks(lines, units)}
    agenda = [{**item, "followed": _readable_lines(item["followed"], rights)} for item in content["agenda"]]
    return {**content, "agenda": agenda}


def _possible_tasks(lines: Sequence[Content], units: Sequence[Unit]) -> Sequence[Task]:
    """Return the tasks that the lines may stand for. Lines of earlier releases have no id, and are found by text."""
    unit_ids = [unit.id for unit in units]
    is_of_units = or_(Task.unit_id.in_(unit_ids), Task.meeting.has(Meeting.unit_id.in_(unit_ids)))
    has_text = Task.text.in_([line["text"] for line in lines if "id" not in line])
    has_id = Task.id.in_([line["id"] for line in lines if "id" in line])
    return db.session.scalars(select(Task).where(has_id | (has_text & is_of_units)).options(*TASK_ORIGIN)).all()


def _may_read(task: Task, meeting: Meeting, reader: Person | None) -> bool:
    # The present kinds of the record decide, and not the frozen ones: its present roll reads all its versions.
    if may_be_listed(task, meeting):
        return True
    if reader is None:
        return is_task_of(task, meeting.unit)
    return bool(verdict("read_task", reader, task)) or reader.member_id in reader_ids_of(task)


def _readable_lines(lines: list[Content], rights: dict[Task, bool]) -> list[Content]:
    """Return the lines whose tasks are readable. If a line's task is in doubt, the whole list is withheld."""
    readable = []
    for line in lines:
        key = "id" if "id" in line else "text"
        answers = {is_readable for task, is_readable in rights.items() if getattr(task, key) == line[key]}
        if len(answers) != 1:
            return [_PLACEHOLDER]
        if all(answers):
            readable.append(line)
    return lines if readable == lines else [*readable, _PLACEHOLDER]
