"""Links that the pages of several folders share."""

from flask import current_app, url_for

from xiqiao.calendar.models import Audience, Event
from xiqiao.core.http.outward import outward_url


def link_to(event: Event) -> tuple[str, str]:
    """Return URL and label of the link back to an event."""
    return url_for("event.show", event_id=event.id), event.title


def poster_url(event: Event) -> str:
    """Return the URL on the poster of an event; "" for a meeting of invited people."""
    return "" if event.audience is Audience.INVITED else outward_url("announcement_poster.show_poster", uid=event.uid)


def notice_url(event: Event) -> str:
    """Return the URL for the notice of an event; "" unless the group can open it."""
    return poster_url(event) if current_app.config["PUBLIC_URL"] else ""
