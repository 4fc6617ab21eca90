"""到会情况: pages on which the recorder marks who was there."""

import re

from flask import Blueprint, Response, request
from flask_login import current_user

from xiqiao.core.clock import now
from xiqiao.core.ids import id_of
from xiqiao.core.pages import draft_saved, go, page, say
from xiqiao.meetings.attendance import counts, unmarked
from xiqiao.meetings.attendance_actions import AttendanceMark, mark_of, refuse_unknown_people
from xiqiao.meetings.attendance_forms import SheetForm, attendance_answer, save_marks, sheet_for
from xiqiao.meetings.models import Meeting, refuse_settled
from xiqiao.meetings.queries import kept_meeting
from xiqiao.meetings.rolls import refresh_roll
from xiqiao.meetings.self_saving import FormAnswer, save_response, saves_itself

#: The fields of a person begin with this prefix, which contains the id of the member.
PERSON_FIELD = re.compile(r"m(\d+)-")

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


@bp.post("/arrivals")
@bp.post("/roll")
def refresh(meeting_id: int) -> Response:
    """Read the roll again after the register was corrected, with new 签到 and 请假 (重新核对名册)."""
    meeting = kept_meeting(meeting_id)
    say("名册已重新核对，" + ("；".join(refresh_roll(meeting, by=current_user)) or "没有变化") + "。")
    return go("attendance.sheet", meeting_id=meeting.id)
