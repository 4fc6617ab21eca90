"""Page behind the QR code at the door, on which members enter their own arrival."""

from flask import Blueprint, Response, abort
from flask_login import current_user

from xiqiao.calendar.links import link_to
from xiqiao.calendar.lookups import own_member
from xiqiao.calendar.models import Event
from xiqiao.calendar.queries import read_event
from xiqiao.calendar.replies.arrivals import arrive_at_door, is_door_code
from xiqiao.core.clock import now
from xiqiao.core.forms import Form
from xiqiao.core.pages import flash_message, redirect_to, render_page

bp = Blueprint("reply_door", __name__, url_prefix="/calendar/events/<int:event_id>")


def event_by_door_code(event_id: int, code: str) -> Event:
    event = read_event(event_id)
    if not is_door_code(event, code):
        abort(404)
    return event


@bp.get("/door/<code>")
def at_the_door(event_id: int, code: str) -> Response:
    """Show the page that the QR code at the door leads to. It only asks, since a GET cannot write."""
    event = event_by_door_code(event_id, code)
    return render_page("calendar/replies/door.html", form=Form(), event=event, back=link_to(event))


@bp.post("/door/<code>")
def arrive_myself(event_id: int, code: str) -> Response:
    event = event_by_door_code(event_id, code)
    arrive_at_door(event, own_member(), by=current_user, at=now())
    flash_message("已登记到场。")
    return redirect_to("event.show", event_id=event.id)
