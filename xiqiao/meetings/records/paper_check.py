"""已核对: the note that somebody compared a record with its paper, word by word."""

from datetime import datetime

from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.models import Meeting, refuse_settled


def mark_checked(meeting: Meeting, *, is_checked: bool, by: Person, at: datetime) -> None:
    """Set or clear 已核对, and log it. Raises RuleBroken if there is no check to clear."""
    refuse_settled(meeting)
    if not is_checked and meeting.checked_at is None:
        raise RuleBroken("这份记录没有标明已核对。")
    meeting.checked_at = at if is_checked else None
    meeting.checked_by_name = by.name if is_checked else None
    audit_log("meeting.checked" if is_checked else "meeting.unchecked", by=by, about=meeting)


def clear_check(meeting: Meeting) -> None:
    """Clear 已核对 without a log entry, as part of an act that has its own."""
    meeting.checked_at = None
    meeting.checked_by_name = None


def is_changed_since_check(meeting: Meeting) -> bool:
    """Return whether an item was changed or a file added after the check.

    A removal leaves no time to compare, so the actions that remove call `clear_check` instead.
    """
    checked_at = meeting.checked_at
    if checked_at is None:
        return False
    moments = [item.changed_at for item in meeting.sitting.items] + [file.added_at for file in meeting.files]
    return any(moment > checked_at for moment in moments)
