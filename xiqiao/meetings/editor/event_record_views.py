"""Buttons that link an event to its record, or undo that."""

from flask import Blueprint, Response, request
from flask_login import current_user

from xiqiao.core.clock import now
from xiqiao.core.pages import flash_message, redirect_to
from xiqiao.meetings.editor.event_records import (
    lacks_record,
    link_event,
    readable_record,
    records_to_choose,
    records_to_unlink,
    unlink_event,
)
from xiqiao.meetings.editor.open_day_offers import open_days_to_choose
from xiqiao.meetings.queries import kept_meeting, recorded_event

bp = Blueprint("event_record", __name__, url_prefix="/meetings")
bp.add_app_template_global(readable_record)
bp.add_app_template_global(records_to_choose)
bp.add_app_template_global(records_to_unlink)
bp.add_app_template_global(lacks_record)
bp.add_app_template_global(open_days_to_choose)


@bp.post("/<int:meeting_id>/event/<int:event_id>")
def choose_event(meeting_id: int, event_id: int) -> Response:
    """Link the record to this event. The field `then` names the page of the record to return to, if any."""
    meeting = kept_meeting(meeting_id)
    event = recorded_event(event_id)
    link_event(meeting, event, by=current_user, at=now())
    flash_message("已记下：这次活动的记录就是这一份。")
    if then := request.form.get("then"):
        return redirect_to("minutes.edit" if then == "editor" else "meeting.show", meeting_id=meeting.id)
    return redirect_to("event.show", event_id=event.id)


@bp.post("/<int:meeting_id>/event/<int:event_id>/withdrawal")
def withdraw_event(meeting_id: int, event_id: int) -> Response:
    """Undo the link between the record and this event."""
    meeting = kept_meeting(meeting_id)
    event = recorded_event(event_id)
    unlink_event(meeting, event, by=current_user, at=now())
    flash_message("已撤回：这份记录不是这次活动的。记录还在。")
    return redirect_to("event.show", event_id=event.id)
