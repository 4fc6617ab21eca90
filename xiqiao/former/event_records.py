"""Released query of an event's page, which now lists every record that can be unlinked. Only names.txt leads here."""

from xiqiao.calendar.models import Event
from xiqiao.meetings.editor.event_records import records_to_unlink
from xiqiao.meetings.models import Meeting


def doubtful_record(event: Event) -> Meeting | None:
    """Return the first of the `records_to_unlink`."""
    return next(iter(records_to_unlink(event)), None)
