"""民主测评 keeps tallies, never who gave which; too many 优秀 are pointed out and not refused."""

import pytest

from tests.meetings.duties.helpers import rule_changed
from tests.meetings.helpers import committed, kinds_of
from tests.meetings.votes.helpers import field_refusal, line_of, mark, voters
from tests.support.log import logged_facts
from xiqiao.core.clock import today
from xiqiao.meetings.votes.assessments import fingerprint, review_doubts, save_assessment
from xiqiao.meetings.votes.models import Assessment, Grade
from xiqiao.meetings.votes.settings import EXCELLENT_SHARE
from xiqiao.meetings.workflow.readiness import finalising_errors


@pytest.fixture
def meeting(start):
    return mark(start("东一", kinds=("member_review",)))


def saved(meeting, **tallies):
    rows = [Assessment(member_id=line_of(meeting, name).member_id, **values) for name, values in tallies.items()]
    save_assessment(meeting, rows, seen=fingerprint(meeting.assessments), by=None)
    return committed(meeting)


def test_member_review_warns_of_missing_grades_and_too_many_excellent_grades(meeting):
    """A8: 优秀 generally at most 1/3 of the full members, fractions of a person dropped."""
    rule_changed(EXCELLENT_SHARE, "1/2", today())
    assert list(review_doubts(meeting)) == ["民主评议还没有登记测评票数和评定等次。"]
    grades = {line.name: {"grade": Grade.EXCELLENT if line.position < 4 else Grade.BASIC} for line in voters(meeting)}
    assert list(review_doubts(saved(meeting, **grades))) == []
    meeting = saved(meeting, **grades | {"郭美玲": {"basic": 1}, "温家兴": {}})
    meeting.sitting.kinds = kinds_of("party_day")
    meeting.attendance.remove(line_of(meeting, "潘秀珍"))
    assert list(review_doubts(meeting)) == [
        "还有 2 名正式党员没有评定等次（郭美玲、温家兴）。",
        "评定为优秀的 3 人，多于正式党员 8 人的 1/3（2 人）；一般不超过这个比例，请核对。",
    ]
    assert logged_facts("assessment.saved") == [("系统", 9), ("系统", 8)]


def test_assessment_is_refused_for_a_probationer_or_with_more_ballots_than_attendees(meeting):
    line_of(meeting, "何炳坤").is_entitled = False  # 留党察看 takes the vote, not the grade
    assert "正式党员" in field_refusal(saved, meeting, 麦小苗={"basic": 1})
    assert field_refusal(saved, meeting, 何炳坤={"excellent": 1, "qualified": 2, "unqualified": 3, "invalid": 5}) == (
        "excellent_3: 何炳坤：优秀 1 + 合格 2 + 基本合格 0 + 不合格 3 + 废票 5 = 11 票，多于到会的 10 人。"
    )
    meeting = saved(meeting, 李丽华={"basic": 10}, 何炳坤={"basic": 9}, 冯月好={"basic": 8})
    assert (
        "何炳坤、李丽华的测评票有 10 张，多于到会的 8 人。请更正到会情况或者民主测评。",
        "assessments",
    ) in finalising_errors(mark(meeting, present=6))
