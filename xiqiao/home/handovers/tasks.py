"""Tasks in a handover: who may hand them on, and who has them afterwards. People are passed on by id."""

from datetime import date, datetime

from sqlalchemy import or_, select

from xiqiao.accounts.models import Account
from xiqiao.core.authority import Person, verdict
from xiqiao.core.db import db, has_row
from xiqiao.core.display.formatting import shortened
from xiqiao.core.text.names import registered_name
from xiqiao.meetings.attendance.roll_names import names_in
from xiqiao.meetings.models import Task
from xiqiao.meetings.policy import is_from_criticism
from xiqiao.meetings.proposals.actions import LONGEST_OWNERS
from xiqiao.meetings.tasks.actions import hand_on_task
from xiqiao.meetings.tasks.queries import WHOLE_TASK
from xiqiao.members.models import Member
from xiqiao.members.register.name_conditions import has_name
from xiqiao.members.register.queries import is_eligible
from xiqiao.members.register.typed_names import ids_by_birth


def may_hand_on(sender: Person, task: Task) -> bool:
    """Return whether the sender reads all of the task, as its next owner will."""
    if task.is_owned_by(sender.member_id):
        return True
    if not verdict("read_task", sender, task):
        return False
    if not is_from_criticism(task):
        return True
    _load_relations(task)
    return bool(verdict("read_criticism", sender, task.meeting))


def _load_relations(task: Task) -> None:
    """Load the notes and the record's roll, which a list of tasks does not need."""
    db.session.scalars(select(Task).where(Task.id == task.id).options(*WHOLE_TASK)).one()


def next_owner_id(task: Task, successor: Account) -> int | None:
    """Return the successor's id as a member; None for a non-member, or for criticism that would leave its unit."""
    if not is_from_criticism(task):
        return successor.member_id
    return db.session.scalar(select(Member.id).where(Member.id == successor.member_id, is_eligible(task.unit)))


def replace_owner(task: Task, leaver: Member, successor: Account, *, since: date, by: Person, at: datetime) -> None:
    """Give the leaver's share to the successor. The reason stays “交接”: readers need not learn of an illness."""
    _load_relations(task)
    other_ids = [owner.member_id for owner in task.owners if owner.member_id != leaver.id]
    successor_id = next_owner_id(task, successor)
    names = names_in(task.owner_name)
    old_name = _spelling_in(names, leaver) or (names[0] if len(names) == 1 and not other_ids else "")
    new_name = "" if successor_id in other_ids else _successor_name(task, successor)
    new_names = dict.fromkeys([*(new_name if name == old_name else name for name in names), new_name])
    owner_name = shortened("、".join(filter(None, new_names)), LONGEST_OWNERS)
    # A task cannot change hands before its meeting, nor before an earlier change.
    change_days = [date.fromisoformat(changed_on) for changed_on, _ in task.owners_before or ()]
    since = max(since, task.meeting.day, *change_days)
    owner_ids = [*other_ids, successor_id] if successor_id else other_ids
    hand_on_task(task, owner_name, "交接", since=since, by=by, at=at, owner_ids=owner_ids)


def _spelling_in(names: list[str], member: Member) -> str:
    """Return the name that most surely means the member and not a namesake; "" if none does."""
    with_birth = [name for name in names if ids_by_birth(registered_name(name), [member.id])]
    bare = [name for name in names if registered_name(name) == member.name]
    with_note = [name for name in names if registered_name(name).startswith(f"{member.name}（")]
    return next(iter(with_birth + bare + with_note), "")


def _successor_name(task: Task, successor: Account) -> str:
    """Return the name, with a note if a member of the task's unit or one of its owners has it too."""
    is_near = or_(is_eligible(task.unit), Member.id.in_([owner.member_id for owner in task.owners]))
    if not has_row(select(Member.id).where(has_name(successor.name), Member.id != successor.member_id, is_near)):
        return successor.name
    if successor.member_id is None:
        return f"{successor.name}（不在名册）"
    return db.session.get_one(Member, successor.member_id).display_name
