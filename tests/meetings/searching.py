"""Texts to search for, and searches by different people."""

from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.demo import CAST
from xiqiao.meetings.models import AgendaItem, MeetingState
from xiqiao.meetings.queries import filter_records, visible_meetings, without_void
from xiqiao.meetings.search import hits_of, with_words
from xiqiao.meetings.search_terms import terms_of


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


def settled(meeting):
    meeting.state, meeting.finalised_at = MeetingState.FINAL, now()
    db.session.commit()
    return meeting


def found(who, words: str, page_number: int = 1, unit: str = ""):
    records = filter_records(without_void(visible_meetings(who)), unit_name=unit, kind_id=None, state=None, year=None)
    return hits_of(records, who, terms_of(words), page_number)


def marked(pieces) -> str:
    """Return an excerpt with its hits in brackets."""
    return "".join(f"[{piece.text}]" if piece.is_hit else piece.text for piece in pieces)


def hit_kinds(who, words: str) -> list[str]:
    return [hit.kind for hit in found(who, words).rows]


def items_found(who, words: str) -> list[int]:
    """Return the ids of the found items, on all pages."""
    keys, number, has_more = [], 0, True
    while has_more:
        page = found(who, words, number := number + 1)
        keys += [int(hit.anchor.removeprefix("said-")) for hit in page.rows if hit.anchor.startswith("said-")]
        has_more = page.has_more
    return keys


def everybody(person) -> dict:
    return {character.login: person(character.login) for character in CAST}


def finders(words: str, person) -> set[str]:
    """Return the people who find the words. Search and filter of the list must agree."""
    people = everybody(person)
    everywhere = {login for login, who in people.items() if found(who, words).rows}
    listed = {
        login
        for login, who in people.items()
        if db.session.scalars(with_words(without_void(visible_meetings(who)), who, words)).first()
    }
    assert listed == everywhere, words
    return everywhere
