"""出席情况 in the record of an event that was planned as a call."""

import pytest

from tests.calendar.helpers import edit, loaded
from tests.meetings.editor.clerk import Clerk
from tests.meetings.editor.party_day import AWAY, ON_LEAVE, PAGE, SECRETARY, Day

TEXT = f"应到10人，实到8人\n请假：{AWAY}（务工）、{ON_LEAVE}（住院）\n一、学习"


@pytest.mark.parametrize(("place", "is_call"), [("", True), ("腾讯会议", True), ("祠堂", False)])
def test_head_count_puts_nobody_in_the_room_if_the_event_had_none(visitor, in_db, place, is_call):
    day = Day(visitor, in_db)
    in_db(lambda: edit(loaded(day.id), place_words=place))
    day.begin(TEXT)
    assert ("其余 7 人线上" in Clerk(day.clerk, PAGE).page) is is_call
    day.confirm()
    assert day.marks(SECRETARY) == [(None if is_call else "出席", None)]
