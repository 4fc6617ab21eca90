"""Which earlier tasks a record may list. Everybody on its roll reads the list, and none may be new to a task."""

from collections.abc import Callable, Collection, Iterable

from sqlalchemy import select

from xiqiao.calendar.models import Kind, Whose
from xiqiao.core.db import db
from xiqiao.meetings.attendance.models import Attendance
from xiqiao.meetings.attendance.rolls import invited_circle
from xiqiao.meetings.models import AgendaItem, Meeting, Task
from xiqiao.meetings.queries import sibling_records
from xiqiao.organisation.models import Unit

#: Key of the kind 季度联席会议. Residents attend it, so its tasks are no secret from the unit's members.
JOINT_MEETING = "joint_meeting"


def is_open_to_roll(task: Task, unit: Unit, kinds: Collection[Kind], member_ids: Callable[[], Iterable[int]]) -> bool:
    """Return whether the task gets no new readers in a meeting of this unit and these kinds.

    Later members of the same body are no new readers. The people at a talk or a training are no body, so only for
    their tasks `member_ids` is called, which gives the roll of the later meeting.
    """
    origin = task.meeting
    if not is_task_of(task, unit) and all(other.unit_id != unit.id for other in sibling_records(origin)):
        return False
    circle = invited_circle(origin.sitting.kinds)
    if circle is Whose.COMMITTEE:
        return invited_circle(kinds) is Whose.COMMITTEE
    keys = {kind.key for kind in origin.sitting.kinds}
    if circle is not Whose.ANYBODY or (JOINT_MEETING in keys and "talk" not in keys):
        return True
    return reader_ids_of(task).issuperset(member_ids())


def is_task_of(task: Task, unit: Unit) -> bool:
    """Return whether the unit gave the task, or inherited it in a merger."""
    return unit.id in (task.unit_id, task.meeting.unit_id)


def reader_ids_of(task: Task) -> set[int]:
    """Return the ids of the members who read the task without a role: its owners, and the roll of its final record."""
    roll = select(Attendance.member_id).where(Attendance.meeting_id == task.meeting_id)
    return {*(owner.member_id for owner in task.owners), *(db.session.scalars(roll) if task.meeting.is_settled else ())}


def may_be_listed(task: Task, meeting: Meeting) -> bool:
    return is_open_to_roll(task, meeting.unit, meeting.sitting.kinds, lambda: (line.member_id for line in meeting.roll))


def tasks_listed_under(item: AgendaItem, meeting: Meeting) -> list[Task]:
    """Return the earlier tasks that this record shows under the item.

    `item.followed` may have more: earlier releases linked all open tasks, and a task's own record can be corrected.
    """
    return [task for task in item.followed if may_be_listed(task, meeting)]
