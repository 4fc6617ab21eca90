"""Titles under which the pages of the audit log name records and events."""

from sqlalchemy import ColumnElement, case, select

from xiqiao.audit.models import Entry
from xiqiao.calendar.models import Event
from xiqiao.meetings.models import Meeting, Sitting


def title_of_logged_subject() -> ColumnElement[str]:
    """SQL: the present title of an entry's record or event; NULL for other subjects and for deleted ones."""
    titles = {
        "meeting": select(Sitting.title).join_from(Meeting, Sitting).where(Meeting.id == Entry.ref_id),
        "event": select(Event.title).where(Event.id == Entry.ref_id),
    }
    return case(
        {kind: title.correlate(Entry).scalar_subquery() for kind, title in titles.items()}, value=Entry.ref_kind
    )
