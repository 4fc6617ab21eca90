"""Pages of 提醒: list the notices, mark them as seen, and choose their kinds."""

from contextlib import suppress
from datetime import datetime

from flask import Blueprint, Response, request
from flask_login import current_user

from xiqiao.calendar.models import NoticeKind
from xiqiao.calendar.reminders.queries import notices_for
from xiqiao.calendar.reminders.state import choose_kinds, reminder_state, see_all
from xiqiao.calendar.reminders.unseen_count import refresh_unseen_count
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.authority import require
from xiqiao.core.clock import now
from xiqiao.core.pages import flash_message, redirect_to, render_page

bp = Blueprint("reminder", __name__, url_prefix="/calendar/bell")


@bp.get("")
def index() -> Response:
    require("read_calendar")
    at = now()
    own_notices = notices_for(viewer_of(current_user), current_user.id, at)
    _, kinds_off = reminder_state(current_user.id)
    return render_page(
        "calendar/reminders/reminders.html",
        notices=own_notices,
        unseen=refresh_unseen_count(own_notices),
        rendered_at=at,
        kinds=list(NoticeKind),
        kinds_off=kinds_off,
    )


@bp.post("/seen")
def see() -> Response:
    """Mark the notices that the page showed as seen. Without a valid time, mark all notices up to now."""
    require("read_calendar")
    until = now()
    with suppress(ValueError, TypeError):  # the text is not a date and time, or has no time zone
        until = min(until, datetime.fromisoformat(request.form.get("drawn_at", "")))
    see_all(current_user.id, until)
    flash_message("已全部标为看过。")
    return redirect_to("reminder.index")


@bp.post("/kinds")
def choose() -> Response:
    """Turn on the ticked kinds of notices, and turn off the others."""
    require("read_calendar")
    ticked = request.form.getlist("kind")
    choose_kinds(current_user.id, [kind for kind in NoticeKind if kind.value in ticked])
    flash_message("已保存。")
    return redirect_to("reminder.index")
