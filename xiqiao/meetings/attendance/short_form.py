"""Short form for 到会 on the page of the minutes, where the recorder ticks only the exceptions."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from typing import NamedTuple

from flask import request

from xiqiao.core.http.ids import ticked_ids
from xiqiao.meetings.attendance.actions import (
    AttendanceMark,
    mark_of,
    person_field,
    presence_of_fingerprint,
    read_fingerprints,
)
from xiqiao.meetings.attendance.forms import SheetForm, attendance_state, seen_fingerprints, sheet_for
from xiqiao.meetings.attendance.models import ATTENDED, AbsenceReason, Attendance, Presence, unmarked
from xiqiao.meetings.attendance.rolls import event_list
from xiqiao.meetings.autosave import FormState
from xiqiao.meetings.models import Meeting

#: HTML id of the short form.
ABSENCES_FORM_ID = "absences"


class Tick(NamedTuple):
    """Person on the roll with a box to tick."""

    line: Attendance
    is_ticked: bool
    means_present: bool
    absence: AbsenceReason | None
    note: str


def roll_ticks(meeting: Meeting, form: SheetForm) -> Iterator[Tick]:
    """Yield a tick for each person on the roll. After a refused save, people in the form keep their typed values.

    Unmarked people whom the list of the event has as absent are ticked, so that 其余到会 leaves them out.
    """
    ticked_members = ticked_ids("ticked")
    proposed = {} if form.errors else event_list(meeting).absent
    for line in meeting.attendance:
        is_ticked = line.member_id in proposed or _is_ticked(meeting, line, line.presence)
        absence = line.absence
        note = line.note or proposed.get(line.member_id, "")
        subform_name = person_field(line.member_id)
        if subform_name in form:
            fields = form[subform_name].form
            is_ticked = line.member_id in ticked_members
            absence = fields.absence.data
            note = fields.note.data
        yield Tick(line, is_ticked, means_present=_means_present(meeting, line), absence=absence, note=note)


def suggested_first(ticks: Iterable[Tick], names: Sequence[str]) -> list[Tick]:
    """Sort the people with these names to the front, in the order of the names."""
    return sorted(ticks, key=lambda tick: names.index(tick.line.name) if tick.line.name in names else len(names))


def _means_present(meeting: Meeting, line: Attendance) -> bool:
    """Return whether a tick means 到会, as at a talk and for people outside 应到. Otherwise it means 缺席."""
    return meeting.sitting.is_for_some or not line.is_expected


def _is_ticked(meeting: Meeting, line: Attendance, presence: Presence | None) -> bool:
    """Return whether this presence is shown as a ticked box."""
    return presence in ATTENDED if _means_present(meeting, line) else presence is Presence.ABSENT


def stored_absences_state(meeting: Meeting, *, saved_at: datetime | None = None) -> FormState:
    """Return the state that shows the stored marks. Its form has no people: `roll_ticks` reads them from the roll."""
    marks = map(mark_of, meeting.attendance)
    return attendance_state(meeting, ABSENCES_FORM_ID, sheet_for(meeting, ()), marks=marks, saved_at=saved_at)


def ticked_sheet(meeting: Meeting) -> SheetForm:
    """Return the posted form for the people who are ticked now, or were when the page was rendered."""
    ticked_members = ticked_ids("ticked")
    seen_by_member = read_fingerprints(seen_fingerprints())
    lines = [
        line
        for line in meeting.attendance
        if line.member_id in ticked_members
        or _is_ticked(meeting, line, presence_of_fingerprint(seen_by_member.get(line.member_id, "")))
    ]
    return sheet_for(meeting, lines)


def ticked_marks(meeting: Meeting, form: SheetForm) -> list[AttendanceMark]:
    """Return the posted marks of the people in a `ticked_sheet`, and of those whose box 线上 has changed."""
    ticked_members = ticked_ids("ticked")
    lines = [line for line in meeting.attendance if person_field(line.member_id) in form]
    marks = [_ticked_mark(meeting, line, form, is_ticked=line.member_id in ticked_members) for line in lines]
    online_marks = (mark for mark in _online_marks(meeting) if mark.member_id not in ticked_members)
    return list({mark.member_id: mark for mark in (*marks, *online_marks)}.values())


def _online_marks(meeting: Meeting) -> Iterator[AttendanceMark]:
    """Yield a mark for each person whose checkbox 线上 has changed.

    `replied_online` lists the boxes that a reply preselected. If one is cleared, 其余到会 marks that person as present.
    """
    online_ids = ticked_ids("online")
    overruled_ids = ticked_ids("replied_online") if request.form.get("act", "").startswith("absent") else ()
    seen_by_member = read_fingerprints(seen_fingerprints())
    for line in meeting.attendance:
        is_online = line.member_id in online_ids
        was_online = presence_of_fingerprint(seen_by_member.get(line.member_id, "")) is Presence.ONLINE
        if _means_present(meeting, line) or (is_online == was_online and line.member_id not in overruled_ids):
            continue
        is_open = line.member_id not in overruled_ids and unmarked(meeting.attendance)
        presence = Presence.ONLINE if is_online else None if is_open else Presence.PRESENT
        yield AttendanceMark(line.member_id, presence, note="" if line.presence is Presence.ABSENT else line.note)


def _ticked_mark(meeting: Meeting, line: Attendance, form: SheetForm, *, is_ticked: bool) -> AttendanceMark:
    """Return the mark of one person.

    Removing the tick of an absent person means 到会 if all other expected people are marked. Otherwise the person is
    unmarked again.
    """
    stored_mark = mark_of(line)
    fields = form[person_field(line.member_id)].form
    if _means_present(meeting, line):
        if is_ticked and line.was_there:
            return stored_mark  # keeps 线上, 迟到 and 早退, which this form does not show
        return AttendanceMark(line.member_id, presence=Presence.PRESENT if is_ticked else None)
    if is_ticked:
        return AttendanceMark(
            member_id=line.member_id,
            presence=Presence.ABSENT,
            absence=fields.absence.data,
            note=fields.note.data or "",
            made_up_on=stored_mark.made_up_on,
            made_up_how=stored_mark.made_up_how,
        )
    return AttendanceMark(line.member_id, presence=None if unmarked(meeting.attendance) else Presence.PRESENT)
