"""Notes that say which member was taken for a name that somebody else in the town has too."""

from collections.abc import Sequence

from sqlalchemy import Select, bindparam, exists, select
from sqlalchemy.orm import aliased, joinedload

from xiqiao.accounts.models import Account
from xiqiao.core.db import db
from xiqiao.core.storage.statements import built_once
from xiqiao.core.text.characters import unspaced
from xiqiao.meetings.attendance.models import Attendance
from xiqiao.meetings.models import Meeting, Task
from xiqiao.members.models import PRESENT, Member, PostKind
from xiqiao.members.posts.holders import in_office
from xiqiao.organisation.queries import unit_label

_ADVICE = "在姓名后加括号，写上那一位的出生年月或单位"


def with_namesakes(member_ids: Sequence[int]) -> Sequence[Member]:
    """Return those of these members who share their name with another member, or with an account of no member."""
    return db.session.scalars(_members_with_namesakes(), {"members": member_ids}).all() if member_ids else []


@built_once
def _members_with_namesakes() -> Select[Member]:
    other = aliased(Member)
    members = exists().where(other.name_key == Member.name_key, other.id != Member.id, other.standing.in_(PRESENT))
    accounts = exists().where(
        Account.member_id.is_(None), Account.name == Member.name, Account.disabled_at.is_(None), ~Account.is_guest
    )
    chosen = select(Member).where(Member.id.in_(bindparam("members", expanding=True)), members | accounts)
    return chosen.options(joinedload(Member.branch)).order_by(Member.id)


def records_with_namesake(records: Sequence[Meeting], member_id: int) -> list[Meeting]:
    """Return those of these records whose roll has somebody else with this member's name."""
    other = aliased(Member)
    namesakes = select(other.id).join(Member, Member.name_key == other.name_key)
    namesakes = namesakes.where(Member.id == member_id, other.id != member_id)
    rolls = select(Attendance.meeting_id).where(Attendance.meeting_id.in_([record.id for record in records]))
    found_ids = set(db.session.scalars(rolls.where(Attendance.member_id.in_(namesakes))))
    return [record for record in records if record.id in found_ids]


def member_text(member: Member) -> str:
    return f"{unit_label(member.branch)}的{member.display_name}" if member.branch else member.display_name


def _is_spelt_out(member: Member, typed_names: str) -> bool:
    return member.birth is not None and unspaced(member.display_name) in unspaced(typed_names)


def record_notes(meeting: Meeting) -> tuple[str, str]:
    """Return the note on the chair, and that on the owners whom the meeting gave tasks. Either may be ""."""
    tasks = [task for task in meeting.tasks if not task.owners_before]
    owner_ids = [owner.member_id for task in tasks for owner in task.owners]
    members = with_namesakes([meeting.chair_id, *owner_ids] if meeting.chair_id else owner_ids)
    return _chair_note(meeting, members), _owners_note(tasks, members, "更正")


def task_note(task: Task) -> str:
    members = with_namesakes([owner.member_id for owner in task.owners])
    return _owners_note([task], members, "变更责任人" if task.owners_before else "更正")


def _chair_note(meeting: Meeting, members: Sequence[Member]) -> str:
    """Return no note for the unit's own leader, who chairs its meetings every month."""
    name = meeting.chair_name
    if name and meeting.chair_id is None:
        spellings = [line.name for line in meeting.attendance if line.name.startswith(f"{name}（")]
        return f"主持人{name}没有对上名册，本人不能确认。请写成{'或'.join(spellings)}。" if spellings else ""
    chair = next((member for member in members if member.id == meeting.chair_id), None)
    if chair is None or _is_spelt_out(chair, name):
        return ""
    posts = {post.kind for post in in_office(meeting.unit, meeting.day) if post.member_id == chair.id}
    if posts & {PostKind.SECRETARY, PostKind.GROUP_LEADER}:
        return ""
    return (
        f"主持人记的是{member_text(chair)}，本人看得到全文，也能定稿。"
        f"另有同名的人；不是这位的，请修改主持人，{_ADVICE}。"
    )


def _owners_note(tasks: Sequence[Task], members: Sequence[Member], button: str) -> str:
    owners = "、".join(
        member_text(member)
        for member in members
        if any(task.is_owned_by(member.id) and not _is_spelt_out(member, task.owner_name) for task in tasks)
    )
    return owners and f"任务交给了{owners}，本人看得到。另有同名的人；不是这位的，请点任务的“{button}”，{_ADVICE}。"
