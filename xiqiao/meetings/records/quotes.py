"""Words that a record shares with its text, such as 议题 that were taken from the headings.

When such words leave the text, `Meeting.answers` notes it, so that 提交前核对 can tell them from freely typed ones.
"""

import hashlib
from collections.abc import Iterator

from xiqiao.core.text.characters import unspaced
from xiqiao.meetings.models import AgendaItem, Meeting
from xiqiao.meetings.queries import load_relations, sibling_records
from xiqiao.meetings.reading.marks import plain_text, with_plain_labels
from xiqiao.meetings.reading.pasted_headings import headings_in

#: The places that words may have in a text. They are stored in keys: keep them.
_HEADING = "heading"
_PASSAGE = "passage"


def note_lost_quotes(meeting: Meeting, item: AgendaItem, old_text: str) -> None:
    """Note the subjects that stood in the old text of the item, and have left it or its headings."""
    load_relations(meeting, "votes")
    keys = [
        _key(place, words)
        for words in _subjects(meeting, item)
        for place in _places(words, old_text) - _places(words, item.text)
    ]
    if keys:
        for unit_record in (meeting, *sibling_records(meeting)):
            unit_record.note_answers(*keys)


def has_left_text(meeting: Meeting, words: str, item: AgendaItem) -> bool:
    """Return whether these words once stood in the text of the item, or as its heading, and no longer do."""
    lost_places = {place for place in (_HEADING, _PASSAGE) if _key(place, words) in (meeting.answers or ())}
    return bool(lost_places and lost_places - _places(words, item.text))


def _subjects(meeting: Meeting, item: AgendaItem) -> Iterator[str]:
    yield from (item.subjects or "").splitlines()
    yield from item.lecture_title.splitlines()
    yield from (vote.subject for vote in meeting.votes if vote.item_id == item.id)


def _places(words: str, text: str) -> set[str]:
    places = {_PASSAGE} if unspaced(words.removesuffix("…")) in unspaced(plain_text(text)) else set()
    return places | {_HEADING} if places and words in headings_in(with_plain_labels(text)) else places


def _key(place: str, words: str) -> str:
    return f"{place}:{hashlib.blake2b(words.encode(), digest_size=8).hexdigest()}"
