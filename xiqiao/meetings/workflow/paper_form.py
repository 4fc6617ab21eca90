"""Forms of the paper 会议记录: the recorder's own text, or the office's table (docs/rules.md#pasted-minutes)."""

from collections.abc import Collection
from datetime import date

from xiqiao.meetings.models import Meeting, refuse_settled
from xiqiao.meetings.proposals.differences import has_accepted_differences
from xiqiao.meetings.reading import marks
from xiqiao.meetings.reading.head import head_of
from xiqiao.meetings.settings import LECTURE_APART, TABLE_REQUIRED
from xiqiao.rulebook.queries import in_force

#: Key in `Meeting.answers` of a recorder who chose the table. It is stored: keep it.
_TABLE = "table"


def has_lecture_apart(kind_keys: Collection[str], on: date) -> bool:
    """Return whether a 党课 was held with a 党员大会 and gets a sheet of its own."""
    return "party_lecture" in kind_keys and "members_meeting" in kind_keys and in_force(LECTURE_APART, on)


def may_print_own_text(meeting: Meeting) -> bool:
    """Return whether the record is one pasted text with a head, which nothing in the record is known to contradict."""
    sitting = meeting.sitting
    items = [item for item in sitting.items if item.is_written or not item.followed]
    if meeting.answers is None or not meeting.is_kept_here or items != [sitting.minutes] or in_force(TABLE_REQUIRED):
        return False
    head = head_of(items[0].text)
    has_place_or_chair = marks.places_in(head) or marks.with_word(head, marks.ROLES["chair"])
    has_head = has_place_or_chair and marks.with_word(head, marks.DAY)
    is_one_sheet = not has_lecture_apart([kind.key for kind in sitting.kinds], sitting.day)
    return bool(has_head) and is_one_sheet and not has_accepted_differences(meeting)


def prints_own_text(meeting: Meeting) -> bool:
    return not meeting.has_answered(_TABLE) and may_print_own_text(meeting)


def choose_table(meeting: Meeting, *, is_table: bool) -> None:
    """Store the recorder's choice. Raises RuleBroken for a final record."""
    refuse_settled(meeting)
    if is_table:
        meeting.note_answers(_TABLE)
    elif meeting.answers is not None:
        meeting.ask_again(_TABLE)
