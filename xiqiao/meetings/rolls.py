"""The roll of a record: the people who were invited on its day, as the register has them.

Attendance is filled in only from 签到 and 请假 at the event. The roll can be read anew; marks of the recorder are kept.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import select

from xiqiao.audit.record import record
from xiqiao.calendar.models import Answer, Arrival, Event, Kind, Reply, Whose
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text import day
from xiqiao.meetings.attendance import Attendance, Presence
from xiqiao.meetings.models import Meeting, refuse_settled
from xiqiao.members.models import Post
from xiqiao.members.post_queries import committee_of
from xiqiao.members.queries import groups_of
from xiqiao.members.roll_queries import distinguish_namesakes, roll
from xiqiao.members.rolls import RollLine, RollStanding
from xiqiao.organisation.models import Unit

#: Most people on a roll. Larger units record by branch.
LONGEST_ROLL = 500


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
    meeting.attendance = attendance_lines(new_roll, {row.member_id: row for row in meeting.attendance})
    for row in meeting.attendance:
        row.restore_marks(marks.pop(row.member_id, {}))
    meeting.marks_before = list(marks.items()) or None
    meeting.bump()
    record("meeting.roll_refreshed", by=by, about=meeting, added=changes.added or "无", removed=changes.removed or "无")
    return changes.phrases + mark_from_event(meeting)


def attendance_lines(new_roll: Sequence[RollLine], old_lines: Mapping[int, Attendance]) -> list[Attendance]:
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
