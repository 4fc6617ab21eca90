"""民主测评 keeps tallies, never who gave which; too many 优秀 are pointed out and not refused."""

from fractions import Fraction

import pytest

from tests.meetings.conftest import committed, loaded
from tests.meetings.votes import mark
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.attendance import AbsenceReason, Presence
from xiqiao.meetings.readiness import publication_errors
from xiqiao.meetings.votes.assessments import (
    count_raters,
    fingerprint,
    members_to_grade,
    probationary_members,
    review_doubts,
    save_assessment,
    share_warning,
)
from xiqiao.meetings.votes.models import TALLIES, Assessment, Grade


def tally(member_id, *counts, **more):
    """优秀, 合格 and so on, as many as matter."""
    return Assessment(member_id=member_id, **dict(zip(TALLIES, counts, strict=False)), **more)


@pytest.mark.parametrize(
    ("full", "excellent", "warns"),
    [(9, 3, False), (11, 4, True), (12, 4, False), (2, 1, True), (0, 0, False)],
)
def test_more_than_a_third_of_the_full_members_is_pointed_out(full, excellent, warns):
    """A8: 优秀 generally at most 1/3 of the full members, fractions of a person dropped."""
    assert (share_warning(full, excellent, Fraction(1, 3)) is not None) is warns


@pytest.fixture
def meeting(start):
    return mark(start("东一", kinds=("member_review",)))


def saved(meeting, tallies):
    save_assessment(meeting, tallies, seen=fingerprint(meeting.assessments), by=None)
    return committed(meeting)


def test_a_review_that_was_not_done_or_not_of_everybody_is_pointed_out(meeting):
    lines, came = members_to_grade(meeting.attendance), count_raters(meeting.attendance)
    assert came == len(lines) + len(probationary_members(meeting.attendance)), "a guest fills in no sheet"
    assert "没有登记测评票数" in "".join(review_doubts(meeting))
    some = [tally(line.member_id, 0, came, grade=Grade.QUALIFIED) for line in lines[1:]]
    assert list(review_doubts(saved(meeting, some))) == [f"还有 1 名正式党员没有评定等次（{lines[0].name}）。"]
    every = [tally(line.member_id, 0, came, grade=Grade.QUALIFIED) for line in lines]
    assert list(review_doubts(saved(loaded(meeting.id), every))) == []


def test_who_turns_out_absent_after_the_sheets_were_counted_leaves_too_many(meeting):
    """A final record never has more sheets than people who can have filled one in."""
    first, *others = members_to_grade(meeting.attendance)
    came = count_raters(meeting.attendance)
    meeting = saved(meeting, [tally(first.member_id, 0, came)])

    def left():
        return [sentence for sentence, part in publication_errors(meeting) if part == "assessments"]

    assert left() == []
    assert [(row.position, row.summary_text) for row in meeting.assessments] == [(first.position, f"合格 {came}")]
    line = next(each for each in meeting.attendance if each.member_id == others[0].member_id)
    line.presence, line.absence = Presence.ABSENT, AbsenceReason.ILLNESS
    assert left() == [f"{first.name}的测评票有 {came} 张，多于到会的 {came - 1} 人。请更正到会情况或者民主测评。"]


@pytest.mark.parametrize("name", ["麦小苗", "周外来"])
def test_who_gets_no_grade_is_refused(meeting, name):
    other = next(line for line in meeting.attendance if line.name == name)
    with pytest.raises(RuleBroken, match="正式党员"):
        saved(meeting, [tally(other.member_id, 1)])
