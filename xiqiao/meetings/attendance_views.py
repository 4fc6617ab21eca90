"""到会情况: pages on which the recorder marks who was there."""

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from flask import Blueprint, Response, request
from flask_login import current_user
from wtforms import FormField, RadioField, SelectField
from wtforms.validators import Optional

from xiqiao.core.clock import now
from xiqiao.core.db import Labelled
from xiqiao.core.exceptions import Outdated, RuleBroken
from xiqiao.core.fields import ClockField, DayField, choices, of_enum, text_field
from xiqiao.core.forms import Conflict, EditForm, Form
from xiqiao.core.idempotency import missed_hidden_value, set_hidden_value
from xiqiao.core.ids import id_of, ticked_ids
from xiqiao.core.pages import draft_saved, go, page, say
from xiqiao.meetings.attendance import ATTENDED, AbsenceReason, Attendance, Presence, counts, unmarked
from xiqiao.meetings.attendance_actions import (
    AttendanceMark,
    fingerprint_of,
    fingerprints,
    mark_attendance,
    mark_of,
    mark_others_present,
    presence_of_fingerprint,
    read_fingerprints,
)
from xiqiao.meetings.models import Meeting, refuse_settled
from xiqiao.meetings.queries import kept_meeting
from xiqiao.meetings.rolls import refresh_roll
from xiqiao.meetings.self_saving import FormAnswer, has_resolved_conflict, save_response, saves_itself

#: Beginning of the names of all fields of a person.
PERSON_FIELD = re.compile(r"m(\d+)-")


def _or_none(enum: type[Labelled]) -> Callable[[Any], Any]:
    """Return a function that reads a value of the enum; "" is None."""
    return lambda value: enum(value) if value else None


class AttendanceMarkForm(Form):
    """Fields for the marks of one person."""

    presence = RadioField(
        "到会",
        choices=choices((presence.value, presence.page_label) for presence in Presence),
        coerce=_or_none(Presence),
        validate_choice=False,
    )
    absence = SelectField(
        "缺席原因",
        choices=[*choices([("", "没有说明")]), *of_enum(AbsenceReason)],
        coerce=_or_none(AbsenceReason),
        validate_choice=False,
    )
    note = text_field("说明", 100)
    arrived_minute = ClockField("迟到：到场时间", [Optional()])
    left_minute = ClockField("早退：离开时间", [Optional()])
    made_up_on = DayField("补课日期", [Optional()], is_past=True)
    made_up_how = text_field("补课方式", 60)

    def mark(self, member_id: int) -> AttendanceMark:
        """Return the typed marks; the reason of absence only if the person is absent."""
        return AttendanceMark(
            member_id=member_id,
            presence=self.presence.data,
            absence=self.absence.data if self.presence.data is Presence.ABSENT else None,
            note=self.note.data,
            arrived_minute=self.arrived_minute.data,
            left_minute=self.left_minute.data,
            made_up_on=self.made_up_on.data,
            made_up_how=self.made_up_how.data,
        )


class SheetForm(EditForm):
    """点名册: a subform `m<member_id>` for each person on the roll."""

    def refuse(self, error: RuleBroken) -> None:
        """Show a sentence about one person beside that person's field (`m3.left_minute`)."""
        person_field, _, field_name = (error.field or "").partition(".")
        if field_name and person_field in self._fields:
            field = self._fields[person_field].form[field_name]
            field.errors = [*field.errors, error.sentence]
        else:
            super().refuse(error)

    def show_conflict(self, error: Outdated, record: Any) -> None:
        """List the marks that somebody else changed. `record`: typed and stored mark by member (`save_marks`)."""
        self.refuse(error)
        self.conflicts = []
        for member_id, (typed_mark, stored_mark) in record.items():
            field = self._fields.get(f"m{member_id}")
            if field is not None:
                name = str(field.label.text)
                self.conflicts.append(
                    Conflict(name, typed_mark.summary_text, stored_mark.summary_text, field_id=field.id)
                )


def sheet_for(lines: Sequence[Attendance], version: int) -> SheetForm:
    """Return the form for these people, filled with their stored marks, or after a POST from the request alone."""
    parts = {f"m{line.member_id}": FormField(AttendanceMarkForm, line.name) for line in lines}
    sheet_class = type("Sheet", (SheetForm,), parts)
    # An empty group of radio buttons is not posted, and must not take the mark that somebody else stored meanwhile.
    marks = {} if request.method == "POST" else {f"m{line.member_id}": vars(mark_of(line)) for line in lines}
    sheet: SheetForm = sheet_class(data={"version": version, **marks})
    return sheet


class Tick(NamedTuple):
    """Person on the roll with a box to tick. `means_present`: a tick means that the person came, not 缺席."""

    line: Attendance
    is_ticked: bool
    means_present: bool
    absence: AbsenceReason | None
    note: str


def roll_ticks(meeting: Meeting, form: SheetForm) -> Iterator[Tick]:
    """Yield a tick for each person on the roll. People in the `form`, which was refused, keep the typed values."""
    ticked = ticked_ids("ticked")
    for line in meeting.attendance:
        is_ticked = _is_tick(meeting, line, line.presence)
        absence = line.absence
        note = line.note
        person_field = f"m{line.member_id}"
        if person_field in form:
            fields = form[person_field].form
            is_ticked = line.member_id in ticked
            absence = fields.absence.data
            note = fields.note.data
        yield Tick(line, is_ticked, means_present=tick_means_present(meeting, line), absence=absence, note=note)


def tick_means_present(meeting: Meeting, line: Attendance) -> bool:
    """Return whether a tick means that the person came: at a talk, and for people outside 应到. Else it means 缺席."""
    return meeting.sitting.is_for_some or not line.is_expected


def _is_tick(meeting: Meeting, line: Attendance, presence: Presence | None) -> bool:
    """Return whether a person with this mark is ticked."""
    return presence in ATTENDED if tick_means_present(meeting, line) else presence is Presence.ABSENT


def drawn_fingerprints() -> str:
    """Return the fingerprints in the form, or newer ones from an answer that its page did not receive."""
    return missed_hidden_value("shown") or request.form.get("shown", "")


def absences_answer(meeting: Meeting, saved_at: datetime | None = None) -> FormAnswer:
    marks = map(mark_of, meeting.attendance)
    return attendance_answer(meeting, "absences", sheet_for((), meeting.version), marks=marks, saved_at=saved_at)


def ticked_sheet(meeting: Meeting, ticked: Collection[int]) -> tuple[SheetForm, Callable[[], list[AttendanceMark]]]:
    """Return the form for people who are ticked now or were when it was drawn, and a function for their marks."""
    drawn_hashes = read_fingerprints(drawn_fingerprints())

    def was_ticked(line: Attendance) -> bool:
        return _is_tick(meeting, line, presence_of_fingerprint(drawn_hashes.get(line.member_id, "")))

    lines = [line for line in meeting.attendance if line.member_id in ticked or was_ticked(line)]
    form = sheet_for(lines, meeting.version)

    def read_marks() -> list[AttendanceMark]:
        refuse_strangers(meeting, ticked)
        return [_ticked_mark(meeting, line, form, is_ticked=line.member_id in ticked) for line in lines]

    return form, read_marks


def _ticked_mark(meeting: Meeting, line: Attendance, form: SheetForm, *, is_ticked: bool) -> AttendanceMark:
    """Return the mark of one person. Without a tick it is 到会 once everybody is marked, and empty before."""
    stored_mark = mark_of(line)
    fields = form[f"m{line.member_id}"].form
    if tick_means_present(meeting, line):
        if is_ticked and line.was_there:
            return stored_mark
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


bp = Blueprint("attendance", __name__, url_prefix="/meetings/<int:meeting_id>")
bp.add_app_template_filter(counts)
bp.add_app_template_filter(unmarked)


def sheet_page(meeting: Meeting, form: SheetForm, answer: FormAnswer | None = None) -> Response:
    return page(
        "meetings/attendance.html",
        form.status,
        meeting=meeting,
        form=form,
        answer=answer or attendance_answer(meeting, "sheet", form, marks=map(mark_of, meeting.attendance)),
    )


def attendance_answer(
    meeting: Meeting,
    name: str,
    form: SheetForm,
    marks: Iterable[AttendanceMark] = (),
    saved_at: datetime | None = None,
) -> FormAnswer:
    """Make the answer to a save. `marks`: the marks in the form; the next save is compared with them."""
    hashes = fingerprints(marks, drawn_fingerprints())
    return FormAnswer(
        id=name,
        draft=f"meeting:{meeting.id}:{name}",
        form=form,
        drawn_from=meeting.version,
        saved_at=saved_at,
        mark_hashes=hashes,
    )


@bp.route("/attendance", methods=["GET", "POST"])
def sheet(meeting_id: int) -> Response:
    """Save the attendance; `act=rest` also marks all expected people without a mark as present."""
    meeting = kept_meeting(meeting_id)
    form = sheet_for(meeting.attendance, meeting.version)
    if request.method != "POST":
        refuse_settled(meeting)
        return sheet_page(meeting, form)
    if not save_marks(meeting, form, read_marks=lambda: _typed_marks(meeting, form)):
        answer = attendance_answer(kept_meeting(meeting_id), "sheet", form)
        return save_response(answer, lambda: sheet_page(kept_meeting(meeting_id), form, answer))
    if saves_itself():
        answer = attendance_answer(meeting, "sheet", form, marks=_typed_marks(meeting, form), saved_at=now())
        return save_response(answer, lambda: go("attendance.sheet", meeting_id=meeting_id), meeting)
    draft_saved(attendance_answer(meeting, "sheet", form).draft)
    say("已保存。")
    return go("minutes.edit", meeting_id=meeting_id, _anchor="attendance")


def refuse_strangers(meeting: Meeting, member_ids: Iterable[int | None]) -> None:
    """Raise RuleBroken if a marked person is not on the roll."""
    if not {line.member_id for line in meeting.attendance}.issuperset(member_ids):
        raise RuleBroken("有人不在这次会议的名册上，没有保存。请刷新页面；名册有变化的，先按“重新核对名册”。")


def _typed_marks(meeting: Meeting, form: SheetForm) -> list[AttendanceMark]:
    posted_people = filter(None, map(PERSON_FIELD.match, request.form))
    refuse_strangers(meeting, (id_of(match[1]) for match in posted_people))
    return [form[f"m{line.member_id}"].form.mark(line.member_id) for line in meeting.attendance]


def save_marks(meeting: Meeting, form: SheetForm, read_marks: Callable[[], Sequence[AttendanceMark]]) -> bool:
    """Save the marks that this recorder changed; marks that others changed meanwhile are kept.

    If both changed the same person, the form shows both marks.
    """
    stored_marks = {line.member_id: mark_of(line) for line in meeting.attendance}
    drawn_hashes = read_fingerprints(drawn_fingerprints())
    in_dispute = dict[int, tuple[AttendanceMark, AttendanceMark]]()

    def action() -> None:
        refuse_settled(meeting)
        if "shown" not in request.form:  # an old page without fingerprints: compare the version of the whole record
            meeting.check_version(form.version.data)
            drawn_hashes.update({member_id: fingerprint_of(mark) for member_id, mark in stored_marks.items()})
        marks = []
        for mark in read_marks():
            stored_mark = stored_marks[mark.member_id]
            drawn_hash = drawn_hashes.get(mark.member_id, "")
            if mark != stored_mark and fingerprint_of(mark) != drawn_hash:
                marks.append(mark)
                if fingerprint_of(stored_mark) != drawn_hash:  # changed by somebody else
                    in_dispute[mark.member_id] = mark, stored_mark
        if in_dispute and not has_resolved_conflict(form):
            raise Outdated
        if request.form.get("act") == "rest":
            marks = mark_others_present(meeting.attendance, marks)
        mark_attendance(meeting, marks, by=current_user, at=now())

    if not form.accepts(action, in_dispute):
        return False
    set_hidden_value("shown", fingerprints(read_marks(), drawn_fingerprints()))
    return True


@bp.post("/arrivals")
@bp.post("/roll")
def refresh(meeting_id: int) -> Response:
    """Read the roll again after the register was corrected, with new 签到 and 请假 (重新核对名册)."""
    meeting = kept_meeting(meeting_id)
    say("名册已重新核对，" + ("；".join(refresh_roll(meeting, by=current_user)) or "没有变化") + "。")
    return go("attendance.sheet", meeting_id=meeting.id)
