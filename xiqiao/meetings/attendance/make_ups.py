"""补课 of absent members. After 定稿 it is a note beside the record, which changes no version."""

from collections.abc import Sequence
from datetime import date, datetime

from sqlalchemy import Select, select

from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.clock import local_day
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.attendance.models import Attendance, Presence
from xiqiao.meetings.models import SETTLED, Meeting


def select_make_ups() -> Select[Meeting, Attendance]:
    """Select each 补课 of a final record, be it part of the record or noted beside it, in the order of the meetings."""
    rows = select(Meeting, Attendance).join(Meeting.attendance)
    rows = rows.where(Meeting.state.in_(SETTLED), Attendance.is_expected, Attendance.made_up_on.is_not(None))
    return rows.order_by(Meeting.day, Meeting.id, Attendance.position)


def absentees(lines: Sequence[Attendance]) -> list[Attendance]:
    """Return the people of 应到 who are marked as absent."""
    return [line for line in lines if line.is_expected and line.presence is Presence.ABSENT]


def refuse_unsettled(meeting: Meeting) -> None:
    if not meeting.is_settled:
        raise RuleBroken(f"这份记录是“{meeting.state.label}”。没有定稿的记录，补课在“出席情况”里登记。")


def note_make_up(
    meeting: Meeting, lines: Sequence[Attendance], on: date, how: str, *, by: Person, at: datetime
) -> None:
    """Note that these absentees of a final record caught up. Raises RuleBroken for an impossible day."""
    if not meeting.day <= on <= local_day(at):
        raise RuleBroken("补课的日期不能早于开会那天，也不能晚于今天。", "made_up_on")
    for line in lines:
        line.made_up_on = on
        line.made_up_how = how
        line.made_up_noted_by = by.name
    audit_log("meeting.make_up_noted", by=by, about=meeting, count=len(lines))


def withdraw_make_up(meeting: Meeting, line: Attendance, *, by: Person) -> None:
    """Remove a note. Raises RuleBroken if the person has none, as when her 补课 is part of the record."""
    if not line.made_up_noted_by:
        raise RuleBroken(f"{line.name}没有定稿以后登记的补课。写在记录里的，要重新打开才能改。")
    line.made_up_on = None
    line.made_up_how = ""
    line.made_up_noted_by = ""
    audit_log("meeting.make_up_withdrawn", by=by, about=meeting)
