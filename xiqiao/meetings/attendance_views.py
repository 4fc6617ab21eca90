"""到会情况: pages on which the recorder marks who was there."""

import re
from collections.abc import Callable, Iterable, Sequence
from datetime import datetime
from typing import Any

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
from xiqiao.core.ids import id_of
from xiqiao.core.pages import draft_saved, go, page, say
from xiqiao.meetings.attendance import AbsenceReason, Attendance, Presence, counts, unmarked
from xiqiao.meetings.attendance_actions import (
    AttendanceMark,
    MarkConflict,
    changed_marks,
    fingerprint_of,
    fingerprints,
    mark_attendance,
    mark_of,
    mark_others_present,
    read_fingerprints,
    refuse_unknown_people,
)
from xiqiao.meetings.models import Meeting, refuse_settled
from xiqiao.meetings.queries import kept_meeting
from xiqiao.meetings.rolls import refresh_roll
from xiqiao.meetings.self_saving import FormAnswer, has_resolved_conflict, save_response, saves_itself

#: The fields of a person begin with this prefix, which contains the id of the member.
PERSON_FIELD = re.compile(r"m(\d+)-")
FINGERPRINTS_FIELD = "shown"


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
        """List the marks that somebody else changed. `save_marks` passes a list of `MarkConflict` as the record."""
        self.refuse(error)
        self.conflicts = []
        for typed_mark, stored_mark in record:
            field = self[f"m{typed_mark.member_id}"]
            name = str(field.label.text)
            self.conflicts.append(Conflict(name, typed_mark.summary_text, stored_mark.summary_text, field_id=field.id))


def sheet_for(lines: Sequence[Attendance], version: int) -> SheetForm:
    """Return the form for these people, filled with their stored marks, or after a POST from the request alone."""
    parts = {f"m{line.member_id}": FormField(AttendanceMarkForm, line.name) for line in lines}
    sheet_class = type("Sheet", (SheetForm,), parts)
    # Browsers post nothing for unticked radio buttons. A default would then copy a mark that somebody else just stored.
    marks = {} if request.method == "POST" else {f"m{line.member_id}": vars(mark_of(line)) for line in lines}
    sheet: SheetForm = sheet_class(data={"version": version, **marks})
    return sheet


def drawn_fingerprints() -> str:
    """Return the fingerprints that the form sent, or newer ones if the page missed the answer to its last save."""
    return missed_hidden_value(FINGERPRINTS_FIELD) or request.form.get(FINGERPRINTS_FIELD, "")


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
    """Make the answer to a save. The next save is compared with the `marks` that the form now shows."""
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


def _typed_marks(meeting: Meeting, form: SheetForm) -> list[AttendanceMark]:
    posted_people = filter(None, map(PERSON_FIELD.match, request.form))
    refuse_unknown_people(meeting, (id_of(match[1]) for match in posted_people))
    return [form[f"m{line.member_id}"].form.mark(line.member_id) for line in meeting.attendance]


def save_marks(meeting: Meeting, form: SheetForm, read_marks: Callable[[], Sequence[AttendanceMark]]) -> bool:
    """Save the marks that this recorder changed, and return whether that succeeded.

    Changes by others are kept. If both changed the same person, the form shows both marks.
    """
    conflicts = list[MarkConflict]()

    def action() -> None:
        refuse_settled(meeting)
        drawn_hashes = read_fingerprints(drawn_fingerprints())
        if FINGERPRINTS_FIELD not in request.form:  # a page of an older release has no fingerprints, only the version
            meeting.check_version(form.version.data)
            drawn_hashes = {line.member_id: fingerprint_of(mark_of(line)) for line in meeting.attendance}
        marks, new_conflicts = changed_marks(meeting, read_marks(), drawn_hashes)
        if new_conflicts and not has_resolved_conflict(form):
            conflicts.extend(new_conflicts)
            raise Outdated
        if request.form.get("act") == "rest":
            marks = mark_others_present(meeting.attendance, marks)
        mark_attendance(meeting, marks, by=current_user, at=now())

    if not form.accepts(action, conflicts):
        return False
    set_hidden_value(FINGERPRINTS_FIELD, fingerprints(read_marks(), drawn_fingerprints()))
    return True


@bp.post("/arrivals")
@bp.post("/roll")
def refresh(meeting_id: int) -> Response:
    """Read the roll again after the register was corrected, with new 签到 and 请假 (重新核对名册)."""
    meeting = kept_meeting(meeting_id)
    say("名册已重新核对，" + ("；".join(refresh_roll(meeting, by=current_user)) or "没有变化") + "。")
    return go("attendance.sheet", meeting_id=meeting.id)
