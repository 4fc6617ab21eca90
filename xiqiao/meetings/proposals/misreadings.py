"""Stores which warnings the recorder called parser errors. Printouts omit them."""

from collections.abc import Iterable

from xiqiao.meetings.models import Meeting

#: Prefix in `Meeting.answers` of the fingerprint of a confirmed difference. It is stored: keep it.
_PREFIX = "misread:"


def are_misreadings(meeting: Meeting, fingerprints: Iterable[str]) -> bool:
    """Return whether the recorder confirmed that all differences with these fingerprints only misread the text."""
    return all(meeting.has_answered(_PREFIX + fingerprint) for fingerprint in fingerprints)


def note_misreadings(meeting: Meeting, fingerprints: Iterable[str]) -> None:
    """Note that the differences with these fingerprints only misread the text, replacing any earlier such note."""
    forget_misreadings(meeting)
    meeting.note_answers(*(_PREFIX + fingerprint for fingerprint in fingerprints))


def forget_misreadings(meeting: Meeting) -> None:
    if meeting.answers:
        meeting.answers = [key for key in meeting.answers if not key.startswith(_PREFIX)]
