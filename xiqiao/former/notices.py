"""Released texts about single changes of an event, which its notice now states itself. Only names.txt leads here."""

from xiqiao.calendar.announcements.texts import event_text
from xiqiao.calendar.models import Event, EventChange

#: Most changes of an event that have a text to copy.
CHANGES_SHOWN = 5


def change_text(event: Event, change: EventChange, url: str = "") -> str:
    """Return the text about a change, followed by the current notice of the event."""
    return f"【{change.what.label}】{event.title}\n{change.sentence}\n\n{event_text(event, url)}"
