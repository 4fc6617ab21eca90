"""A new record prints no 第几次 that the order of days contradicts."""

from tests.days import ago
from tests.meetings.helpers import committed
from tests.meetings.ready import finalised
from xiqiao.meetings.models import Source
from xiqiao.meetings.records.numbering import numbers_of


def first_of(month):
    return ago(400).replace(month=month, day=1)


def test_a_record_that_is_entered_after_later_brief_ones_has_no_number(context):
    brief = finalised("东一", day=first_of(11))
    brief.source, brief.kept_at, brief.number = Source.BRIEF, "记录本", None
    brief = committed(brief)
    late = finalised("东一", day=first_of(10))
    assert (late.number, numbers_of([late, brief])) == (None, {late.id: 1, brief.id: 2})


def test_a_kind_that_was_held_before_as_a_second_kind_has_no_number(context):
    both = finalised("东一", day=first_of(6), kinds=("members_meeting", "party_lecture"))
    earlier, later = (finalised("东一", day=first_of(month), kinds=("party_lecture",)) for month in (5, 7))
    assert (later.number, numbers_of([both, earlier, later])) == (None, {both.id: 1, earlier.id: 1})
