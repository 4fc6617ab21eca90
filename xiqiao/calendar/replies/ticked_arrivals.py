"""Entering and removing the arrivals (到场) that an organiser ticked in the list."""

from collections.abc import Sequence

from flask import request
from flask_login import current_user

from xiqiao.calendar.lookups import ticked_members
from xiqiao.calendar.models import Event
from xiqiao.calendar.replies import actions as replies
from xiqiao.calendar.replies.arrivals import after_arrivals, arrive, ids_of_arrived, undo_arrival
from xiqiao.calendar.replies.attendance_list import AttendanceList, own_attendance_list
from xiqiao.core.authority import require_user
from xiqiao.core.clock import now
from xiqiao.core.display.formatting import first_five
from xiqiao.members.models import Member


def enter_ticked_arrivals(event: Event) -> str:
    """Store the arrivals of the ticked members. Return how many were added, and what follows for the record."""
    attendance = own_attendance_list(event)
    arrived_ids = ids_of_arrived(event)
    ticked = ticked_members(attendance.people)
    absent = _recorded_as_absent(attendance, ticked, arrived_ids)
    on_leave = [member for member in _on_unseen_leave(event, ticked) if member not in absent]
    left_out = {*absent, *on_leave}
    members = [member for member in ticked if member not in left_out]
    arrive(event, *members, by=require_user(), at=now())
    count = sum(member.id not in arrived_ids or member.id not in attendance.arrived_ids for member in members)
    message = f"已登记 {count} 人到场。"
    if on_leave:
        message += f"{first_five(member.name for member in on_leave)}刚请了假，不在其内；来了的请点名字。"
    if absent:
        message += f"{first_five(member.name for member in absent)}在会议记录里是缺席，不在其内；来了的请在记录里改。"
    # A tick also confirms a scan at the door, which by itself changes no mark of a record.
    return message + "".join(after_arrivals(event, [member.id for member in members], current_user, now()))


def remove_ticked_arrivals(event: Event) -> str:
    """Undo the arrivals of the ticked members. Return how many were removed, and what follows for the record."""
    attendance = own_attendance_list(event)
    arrived_ids = ids_of_arrived(event) | (attendance.arrived_ids - attendance.recorded_ids)
    members = [member for member in ticked_members(attendance.people) if member.id in arrived_ids]
    undo_arrival(event, *members, by=current_user)
    consequences = after_arrivals(event, [member.id for member in members], current_user, now())
    return f"已撤销 {len(members)} 人的到场。{''.join(consequences)}"


def _on_unseen_leave(event: Event, members: Sequence[Member]) -> list[Member]:
    """Return the members who asked for leave after the page was rendered, so that 全选 could not leave them out."""
    rendered_at = request.form.get("seen", "")
    return [row.member for row in replies.summary_of(event, members).excused if row.at.isoformat() > rendered_at]


def _recorded_as_absent(attendance: AttendanceList, members: Sequence[Member], arrived_ids: set[int]) -> list[Member]:
    """Return the ticked members whose absence in a record stays. Only a press for one person changes it.

    A complete record does not even follow that, if the list had the arrival before.
    """
    return [
        member
        for member in members
        if member.id in attendance.absent_ids
        and (len(members) > 1 or (member.id in attendance.recorded_ids and member.id in arrived_ids))
    ]
