"""Begin a record, from an event or without one, with the roll of the day and an agenda.

Attendance is filled in only from 签到 and 请假 at the event. The roll can be read anew; marks of the recorder are kept.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import NamedTuple

from sqlalchemy import and_, or_, select
from sqlalchemy.orm import aliased

from xiqiao.audit.record import actor_name, record
from xiqiao.calendar.models import Answer, Arrival, Event, EventState, Kind, Reply, Whose
from xiqiao.core.authority import Person, verdict
from xiqiao.core.clock import local
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text import day, shortened
from xiqiao.meetings.attendance import Attendance, Presence
from xiqiao.meetings.models import FOLLOW_UP, MINUTES, AgendaItem, Meeting, MeetingState, Sitting, Task, refuse_settled
from xiqiao.meetings.policy import CRITICISM_KINDS, is_for_criticism
from xiqiao.meetings.settings import OLDEST_MEETING
from xiqiao.members.models import Post, PostKind
from xiqiao.members.post_queries import committee_of, in_office
from xiqiao.members.queries import groups_of
from xiqiao.members.roll_queries import distinguish_namesakes, roll
from xiqiao.members.rolls import RollLine, RollStanding
from xiqiao.organisation.models import Unit

#: Kinds of meetings that follow up earlier tasks. One of the second group prevents it.
FOLLOWING_UP = ("members_meeting", "committee_meeting")
NOT_FOLLOWING_UP = ("committee_election", *CRITICISM_KINDS)
#: Most people on a roll. Larger units record by branch.
LONGEST_ROLL = 500


@dataclass(frozen=True)
class Outline:
    """Facts of a sitting, to begin its record or to correct it.

    Several `units` share the agenda; each has its own roll. `expected`, `present` and `kept_at` are only for records
    that are kept elsewhere.
    """

    title: str
    kinds: Sequence[Kind]
    units: Sequence[Unit]
    starts_at: datetime
    ends_at: datetime | None = None
    place: str = ""
    online: str = ""
    headings: Sequence[str] = ()
    observers: str = ""
    chair_name: str = ""
    recorder_name: str = ""
    expected: int | None = None
    present: int | None = None
    kept_at: str = ""

    @property
    def day(self) -> date:
        return local(self.starts_at).date()


def outline_of(event: Event, units: Sequence[Unit]) -> Outline:
    """Return the outline that an event gives, with its planned times."""
    return Outline(
        title=event.title,
        kinds=event.kinds,
        units=units,
        starts_at=event.starts_at,
        ends_at=event.ends_at,
        place=event.place_label,
        online=event.online,
        headings=[MINUTES],
    )


def start_record(outline: Outline, *, event: Event | None = None, by: Person | None, at: datetime) -> list[Meeting]:
    """Begin a record, with one Meeting for each unit. Raises RuleBroken for impossible facts.

    `by` is the recorder only of units for which they may record.
    """
    refuse_outline(outline, at)
    if event is not None:
        refuse_event(event, outline.units)
    sitting = sitting_from(outline)
    sitting.event_id = event.id if event else None
    sitting.items = list(_agenda(outline, by=by, at=at))
    meetings = [_new_meeting(sitting, unit, outline, by=by, at=at) for unit in outline.units]
    db.session.add_all(meetings)
    db.session.flush()
    for meeting in meetings:
        record("meeting.started", by=by, about=meeting, on=day(meeting.day))
    return meetings


def sitting_from(outline: Outline) -> Sitting:
    sitting = Sitting()
    write_shared_facts(sitting, outline)
    return sitting


def write_shared_facts(sitting: Sitting, outline: Outline) -> None:
    """Store the facts that the records of all units share."""
    sitting.kinds = list(outline.kinds)
    sitting.title = outline.title
    sitting.day = outline.day
    sitting.starts_at = outline.starts_at
    sitting.ends_at = outline.ends_at
    sitting.place = outline.place
    sitting.online = outline.online
    sitting.observers = outline.observers


def refuse_outline(outline: Outline, at: datetime) -> None:
    """Raise RuleBroken for impossible facts: no kind or unit, a day in the future or too long ago, or wrong figures."""
    if not outline.kinds:
        raise RuleBroken("请选择会议类别。", "kinds")
    if not outline.units:
        raise RuleBroken("请选择单位。", "units")
    if outline.starts_at > at + timedelta(hours=1):
        raise RuleBroken("会议还没有开，不能记录。要安排以后的会议，请用日历。", "day")
    if at - outline.starts_at > OLDEST_MEETING:
        raise RuleBroken("只能补录十年以内的会议。", "day")
    if outline.ends_at is not None and outline.ends_at <= outline.starts_at:
        raise RuleBroken("结束时间要在开始时间以后。", "ends")
    if outline.expected is not None and outline.present is not None and outline.present > outline.expected:
        raise RuleBroken("实到人数不能多于应到人数。", "present")
    for unit in outline.units:
        if unit.ended_on is not None and outline.day > unit.ended_on:
            raise RuleBroken(f"{unit.short_name}{day(unit.ended_on)}后已经不在。", "day")


def refuse_event(event: Event, units: Sequence[Unit]) -> None:
    """Raise RuleBroken if these units cannot begin a record of the event."""
    if event.state in (EventState.DRAFT, EventState.CANCELLED):
        raise RuleBroken(f"这次活动是“{event.state.label}”，不能开始记录。")
    refuse_second_record(event.id, units)


def refuse_second_record(event_id: int, units: Sequence[Unit]) -> None:
    """Raise RuleBroken if one of the units already has a valid record of this event."""
    records = select(Unit.short_name).join(Meeting, Meeting.unit_id == Unit.id).join(Meeting.sitting)
    records = records.where(Sitting.event_id == event_id, Meeting.state != MeetingState.VOID)
    if names := list(db.session.scalars(records.where(Unit.id.in_([unit.id for unit in units])))):
        raise RuleBroken(f"{'、'.join(names)}已经有这次活动的记录。")


def _new_meeting(sitting: Sitting, unit: Unit, outline: Outline, *, by: Person | None, at: datetime) -> Meeting:
    chair = usual_chair(unit, outline)
    recorder = by if by is not None and verdict("record_meeting_at", by, unit) else None
    meeting = Meeting(
        sitting=sitting,
        unit=unit,
        day=outline.day,
        chair_id=chair.member_id if chair else None,
        chair_name=chair.member.name if chair else "",
        recorder_id=recorder.member_id if recorder else None,
        recorder_name=recorder.name if recorder else "",
        created_at=at,
        created_by_name=actor_name(by),
        attendance=_attendance_lines(call_roll(unit, outline.kinds, outline.day), {}),
    )
    mark_from_event(meeting)
    return meeting


def usual_chair(unit: Unit, outline: Outline) -> Post | None:
    """Return the post of the usual chair: 书记, in a group its leader. On the day of 换届 it is the old 书记."""
    is_committee = invited_circle(outline.kinds) is Whose.COMMITTEE
    posts = committee_of(unit, outline.day) if is_committee else in_office(unit, outline.day)
    leaders = [post for post in posts if post.kind in (PostKind.SECRETARY, PostKind.GROUP_LEADER)]
    return min(leaders, key=lambda post: post.since, default=None)


def new_item(
    position: int, title: str, kinds: Collection[Kind], followed: list[Task], *, by: Person | None, at: datetime
) -> AgendaItem:
    return AgendaItem(
        position=position,
        title=shortened(title, 100),
        followed=followed,
        is_criticism=is_for_criticism(kinds),
        changed_at=at,
        changed_by_name=actor_name(by),
    )


def _agenda(outline: Outline, *, by: Person | None, at: datetime) -> Iterator[AgendaItem]:
    """Yield the items: one for open tasks of earlier meetings, unfinished items, then the headings of the outline."""
    open_tasks = open_tasks_of(outline)
    tasks_by_title = {FOLLOW_UP: open_tasks} if open_tasks else {}
    for title in (*unfinished_titles(outline), *outline.headings):
        tasks_by_title.setdefault(title, [])
    for position, (title, tasks) in enumerate(tasks_by_title.items(), 1):
        yield new_item(position=position, title=title, kinds=outline.kinds, followed=tasks, by=by, at=at)


def open_tasks_of(outline: Outline, sitting_id: int | None = None) -> list[Task]:
    """Return the open tasks that this meeting has to follow up; some kinds of meetings follow up none.

    Tasks of a merged unit belong to its successor. `sitting_id`: this sitting, whose own tasks are left out.
    """
    kinds = {kind.key for kind in outline.kinds}
    if kinds.isdisjoint(FOLLOWING_UP) or not kinds.isdisjoint(NOT_FOLLOWING_UP):
        return []
    unit_ids = [unit.id for unit in outline.units]
    giver = aliased(Unit)
    tasks_with_meeting = select(Task).join(Task.meeting).join(Meeting.sitting).join(giver, Meeting.unit_id == giver.id)
    tasks = tasks_with_meeting.where(
        or_(Meeting.unit_id.in_(unit_ids), and_(Task.unit_id.in_(unit_ids), giver.ended_on < outline.day)),
        Meeting.state != MeetingState.VOID,
        Sitting.starts_at <= outline.starts_at,
        Sitting.id != (sitting_id or 0),
        or_(Task.closed_on.is_(None), Task.closed_on >= outline.day),
    )
    return list(db.session.scalars(tasks.order_by(Task.due_on, Task.id)))


def renew_follow_up(sitting: Sitting, units: Sequence[Unit], *, by: Person | None, at: datetime) -> None:
    """Replace the earlier tasks on the agenda after day, kinds or unit of the meeting changed."""
    tasks = open_tasks_of(
        Outline(title=sitting.title, kinds=sitting.kinds, units=units, starts_at=sitting.starts_at), sitting.id
    )
    item = next((item for item in sitting.items if item.is_follow_up), None)
    if item is not None:
        item.followed = tasks
        if not tasks and item.is_follow_up and not item.is_written:  # a renamed item stays
            sitting.items.remove(item)
    elif tasks:
        for later_item in sitting.items:
            later_item.position += 1
        sitting.items.insert(
            0, new_item(position=1, title=FOLLOW_UP, kinds=sitting.kinds, followed=tasks, by=by, at=at)
        )


def unfinished_titles(outline: Outline) -> Sequence[str]:
    """Return the titles marked 未完 when the first unit last had a meeting of one of these kinds."""
    last_sitting = (
        select(Sitting.id)
        .join(Meeting, Meeting.sitting_id == Sitting.id)
        .where(
            Meeting.unit_id == outline.units[0].id,
            Meeting.state != MeetingState.VOID,
            Sitting.starts_at < outline.starts_at,
            Sitting.kinds.any(Kind.id.in_([kind.id for kind in outline.kinds])),
        )
        .order_by(Sitting.starts_at.desc())
        .limit(1)
    )
    titles = select(AgendaItem.title).where(
        AgendaItem.sitting_id == last_sitting.scalar_subquery(), AgendaItem.is_unfinished
    )
    return db.session.scalars(titles.order_by(AgendaItem.position)).all()


def invited_circle(kinds: Collection[Kind]) -> Whose:
    """Return the people invited to a meeting of these kinds: all members if one kind invites them."""
    return widest_circle([kind.whose for kind in kinds])


def widest_circle(circles: Collection[Whose]) -> Whose:
    """Return the circle that contains the others; ANYBODY for an event without a kind."""
    return next(
        (circle for circle in (Whose.MEMBERS, Whose.GROUP, Whose.COMMITTEE) if circle in circles), Whose.ANYBODY
    )


def groups_that_meet(units: Sequence[Unit], kinds: Collection[Kind]) -> list[Unit]:
    """Return the 党小组 of these branches, if only groups hold meetings of these kinds."""
    if invited_circle(kinds) is not Whose.GROUP:
        return []
    return [group for unit in units if unit.is_branch for group in groups_of(unit.id)]


def call_roll(unit: Unit, kinds: Collection[Kind], on: date) -> list[RollLine]:
    """Return the roll of the day by name; of a committee with the secretary first.

    Raises RuleBroken if it is empty or too long for one room.
    """
    lines = [line for line in _roll_lines(unit, kinds, on) if line.standing is not RollStanding.GONE]
    if not lines:
        raise RuleBroken(f"{unit.short_name}{day(on)}没有在册的人员，请先登记党员（支委会先登记职务）。")
    if len(lines) > LONGEST_ROLL:
        raise RuleBroken(f"{unit.short_name}在册 {len(lines)} 人，请由各支部分别记录。")
    return distinguish_namesakes(lines)


def expected_by_roll(unit: Unit, kinds: Collection[Kind], on: date) -> int:
    """Return 应到 by the register; 0 if nobody is registered there on that day."""
    return sum(line.is_expected for line in _roll_lines(unit, kinds, on))


def _roll_lines(unit: Unit, kinds: Collection[Kind], on: date) -> list[RollLine]:
    """Return the roll; of a committee one line a member, whatever posts they hold (《支部工作条例》第十二条)."""
    if invited_circle(kinds) is not Whose.COMMITTEE:
        return roll(unit, on, at_meeting=True)
    post_by_member: dict[int, Post] = {}
    for post in committee_of(unit, on):
        post_by_member.setdefault(post.member_id, post)
    return [
        RollLine(
            member_id=post.member_id,
            name=post.member.name,
            standing=RollStanding.FULL,
            belongs=True,
            is_expected=True,
            votes=True,
            is_entitled=True,
            is_entitled_to_elect=True,
            reasons=(post.kind.label,),
        )
        for post in post_by_member.values()
    ]


class RollChanges(NamedTuple):
    """Names that a new roll adds and removes, and a phrase for each sort of change."""

    added: str
    removed: str
    phrases: list[str]


def roll_changes(meeting: Meeting, new_roll: Sequence[RollLine]) -> RollChanges:
    """Compare the roll of a record with a new one."""
    old_lines = {line.member_id: line for line in meeting.attendance}
    new_lines = {line.member_id: line for line in new_roll}
    added = "、".join(line.name for key, line in new_lines.items() if key not in old_lines)
    removed = "、".join(line.name for key, line in old_lines.items() if key not in new_lines)
    changed = "、".join(
        line.name for key, line in new_lines.items() if key in old_lines and _rights(line) != _rights(old_lines[key])
    )
    names_by_label = {"加入": added, "去掉": removed, "应到或表决资格有变化的：": changed}
    return RollChanges(added, removed, [f"{label}{names}" for label, names in names_by_label.items() if names])


def _rights(line: RollLine | Attendance) -> tuple[bool, ...]:
    return line.is_expected, line.is_entitled, line.is_entitled_to_elect, line.is_left_out_of_admissions


def outdated_roll(meeting: Meeting) -> list[str]:
    """Describe the changes that 重新核对名册 would make; a talk among a few has none."""
    if not meeting.is_kept_here or meeting.sitting.is_for_some:
        return []
    try:
        return roll_changes(meeting, call_roll(meeting.unit, meeting.sitting.kinds, meeting.day)).phrases
    except RuleBroken:  # the unit has no members any more
        return []


def refresh_roll(meeting: Meeting, *, by: Person | None) -> list[str]:
    """Read the roll of the day anew, after the register or the date was corrected. Return the changes in words.

    People keep their marks, also if they left the roll and return. New 签到 and 请假 are filled in.
    """
    refuse_settled(meeting)
    new_roll = call_roll(meeting.unit, meeting.sitting.kinds, meeting.day)
    changes = roll_changes(meeting, new_roll)
    marks = dict(meeting.marks_before or ()) | {row.member_id: row.marks for row in meeting.attendance if row.marks}
    meeting.attendance = _attendance_lines(new_roll, {row.member_id: row for row in meeting.attendance})
    for row in meeting.attendance:
        row.restore_marks(marks.pop(row.member_id, {}))
    meeting.marks_before = list(marks.items()) or None
    meeting.bump()
    record("meeting.roll_refreshed", by=by, about=meeting, added=changes.added or "无", removed=changes.removed or "无")
    return changes.phrases + mark_from_event(meeting)


def _attendance_lines(new_roll: Sequence[RollLine], old_lines: Mapping[int, Attendance]) -> list[Attendance]:
    """Return the lines of the roll. `old_lines`: by member, with the marks that people keep."""
    rows = [old_lines.get(line.member_id) or Attendance(member_id=line.member_id) for line in new_roll]
    for position, (row, line) in enumerate(zip(rows, new_roll, strict=True), 1):
        row.position = position
        row.reasons = "\n".join(line.reasons)
        row.name = line.name
        row.standing = line.standing
        row.is_expected = line.is_expected
        row.is_entitled = line.is_entitled
        row.is_entitled_to_elect = line.is_entitled_to_elect
        row.is_left_out_of_admissions = line.is_left_out_of_admissions
    return rows


def _event_answers(event_id: int) -> dict[int, tuple[Presence, str]]:
    """Map members to presence and note by their 签到 or 请假 at an event. 签到 counts if there are both."""
    event = db.session.get_one(Event, event_id)
    replies = db.session.scalars(select(Reply).where(Reply.event_id == event_id, Reply.answer == Answer.EXCUSED))
    excused = {reply.member_id: (Presence.ABSENT, reply.reason) for reply in replies if event.is_answered_by(reply)}
    arrived_ids = db.session.scalars(select(Arrival.member_id).where(Arrival.event_id == event_id))
    return excused | dict.fromkeys(arrived_ids, (Presence.PRESENT, ""))


def mark_from_event(meeting: Meeting) -> list[str]:
    """Mark people without a mark from 签到 and 请假 at the event. Return a phrase with their number, if any."""
    answers = _event_answers(meeting.sitting.event_id) if meeting.sitting.event_id else {}
    answered_lines = [line for line in meeting.attendance if line.presence is None and line.member_id in answers]
    for line in answered_lines:
        line.presence, note = answers[line.member_id]
        line.note = line.note or note
    return [f"按活动的签到和请假登记 {len(answered_lines)} 人"] if answered_lines else []
