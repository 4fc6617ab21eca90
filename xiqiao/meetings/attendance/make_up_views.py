"""Page on which a 补课 is noted beside a final record, or withdrawn."""

from flask import Blueprint, Response, abort, url_for
from flask_login import current_user

from xiqiao.core.clock import now
from xiqiao.core.fields import DayField, TicksField, choices, not_blank, text_field
from xiqiao.core.forms import Form, form_view, refuse_unseen
from xiqiao.core.pages import flash_message, redirect_to
from xiqiao.meetings.attendance.actions import fingerprint_of, mark_of
from xiqiao.meetings.attendance.make_ups import absentees, note_make_up, refuse_unsettled, withdraw_make_up
from xiqiao.meetings.queries import kept_meeting


class MakeUpForm(Form):
    members = TicksField(
        "谁补了课",
        [not_blank("请勾选补了课的人。")],
        coerce=int,
        invalid_choice_message="有人刚刚登记过补课，请看过再勾选。",
    )
    made_up_on = DayField("补课日期", [not_blank("请填写补课的日期。")], is_past=True)
    made_up_how = text_field("补课方式", 60, hint="例如：上门送学。看得到这份记录的人都看得到")


bp = Blueprint("make_up", __name__, url_prefix="/meetings/<int:meeting_id>/make-ups")


@bp.route("", methods=["GET", "POST"])
def note(meeting_id: int) -> Response:
    meeting = kept_meeting(meeting_id)
    refuse_unsettled(meeting)
    absent = absentees(meeting.attendance)
    waiting = {line.member_id: line for line in absent if not line.made_up_on}
    form = MakeUpForm()
    form.members.choices = choices((member_id, line.name) for member_id, line in waiting.items())

    def action() -> None:
        lines = [waiting[member_id] for member_id in set(form.members.data or ())]
        note_make_up(meeting, lines, form.made_up_on.data, form.made_up_how.data, by=current_user, at=now())

    return form_view(
        form,
        action,
        done="已登记补课。",
        back=(url_for("meeting.show", meeting_id=meeting_id), meeting.sitting.title),
        template="meetings/attendance/make_ups.html",
        meeting_id=meeting_id,
        made_up=[(line, fingerprint_of(mark_of(line))) for line in absent if line.made_up_on],
        nothing=None if waiting else ("没有还要补课的人。",),
    )


@bp.post("/<int:member_id>/withdrawal")
def withdraw(meeting_id: int, member_id: int) -> Response:
    meeting = kept_meeting(meeting_id)
    refuse_unsettled(meeting)
    line = next((line for line in meeting.attendance if line.member_id == member_id), None) or abort(404)
    refuse_unseen(fingerprint_of(mark_of(line)), url_for("make_up.note", meeting_id=meeting_id))
    withdraw_make_up(meeting, line, by=current_user)
    flash_message(f"已撤销{line.name}的补课。")
    return redirect_to("make_up.note", meeting_id=meeting_id)
