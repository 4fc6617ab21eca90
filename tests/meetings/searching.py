"""Texts to search for, and searches by different people."""

from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.models import AgendaItem
from xiqiao.meetings.policy import visible_meetings
from xiqiao.meetings.queries import filter_records, without_void
from xiqiao.meetings.search.results import hits_of
from xiqiao.meetings.search.terms import terms_of


def written(meeting, *texts: str, **more) -> list[AgendaItem]:
    """Store an item for each text."""
    items = [
        AgendaItem(
            sitting_id=meeting.sitting_id,
            position=50 + position,
            title="事项",
            text=text,
            changed_at=now(),
            changed_by_name="冯月好",
            **more,
        )
        for position, text in enumerate(texts)
    ]
    db.session.add_all(items)
    db.session.commit()
    return items


def found(who, words: str, unit: str = ""):
    records = filter_records(without_void(visible_meetings(who)), unit_name=unit, kind_id=None, state=None, year=None)
    return hits_of(records, who, terms_of(words))


def marked(pieces) -> str:
    """Return an excerpt with its hits in brackets."""
    return "".join(f"[{piece.text}]" if piece.is_hit else piece.text for piece in pieces)
