"""The number of each grade in the 简录 of a 民主评议."""

from datetime import date

import pytest

from tests.meetings.duties.helpers import YEAR, final, kind_id, unit_id
from tests.meetings.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.support.actions import reopen
from tests.support.cast import member, unit
from xiqiao.meetings.models import MeetingState, Source
from xiqiao.meetings.votes.models import Assessment, Grade
from xiqiao.meetings.yearbook.figures import YearFigures

MAY = date(YEAR, 5, 9)
TOTALS = "优秀 2 人，合格 9 人，基本合格 0 人，不合格 0 人"


def enter(visitor, in_db, kind="member_review", **fields):
    path = f"/meetings/briefs/new?unit={unit_id(in_db, '东一')}"
    facts = {"day": f"{MAY}", "kinds": kind_id(in_db, kind), "expected": "10", "present": "10", "kept_at": "档案柜"}
    return visitor("feng").fill_in(path, **facts, **fields)


def brief(short, day, qualified, **more):
    counts = qualified and {"excellent": 0, "qualified": qualified, "basic": 0, "unqualified": 0}
    return final(short, day, "member_review", source=Source.BRIEF, kept_at="档案柜", grade_counts=counts, **more)


def test_numbers_reach_the_record_the_year_and_the_book_and_follow_a_correction(visitor, in_db):
    record = enter(visitor, in_db, excellent="2", qualified="9").location
    feng = visitor("feng")
    for path in (record, f"/meetings/books/4?year={YEAR}", f"/meetings/books/4/book?year={YEAR}"):
        assert TOTALS in feng.open(path).words, path
    assert TOTALS in words_of(feng.client.get(f"{record}/documents/record.docx").data)
    year = feng.open(f"/meetings/books/4?year={YEAR}")
    assert ("民主评议党员11名，其中优秀2名、合格9名" in year, "没有登记等次" in year) == (True, False)
    in_db(lambda: reopen(loaded(1), "抄错了"))
    feng.fill_in(f"{record}/entry", qualified="8", basic="1")
    assert "优秀 2 人，合格 8 人，基本合格 1 人" in feng.open(f"{record}/versions").words
    in_db(lambda: reopen(loaded(1), "抄的是去年的"))
    feng.fill_in(f"{record}/entry", excellent="", qualified="", basic="", unqualified="")
    assert "民主评议没有登记等次" in feng.open(f"/meetings/books/4?year={YEAR}")


def test_numbers_need_the_qualified_ones_and_the_kind(visitor, in_db):
    for fields in ({"excellent": "2"}, {"qualified": "0"}):
        assert "请填写合格的人数" in enter(visitor, in_db, status=422, **fields), fields
    assert "请勾上“民主评议党员”" in enter(visitor, in_db, "members_meeting", status=422, qualified="9")


@pytest.mark.parametrize(("qualified", "warns"), [("8", False), ("9", True)])
def test_more_grades_than_expected_people_are_pointed_out(visitor, in_db, qualified, warns):
    feng = visitor("feng")
    record = enter(lambda _: feng, in_db, excellent="2", qualified=qualified).location
    assert ("多于应到的 10 人" in feng.open(record)) is warns


def test_more_grades_than_people_are_refused_also_in_a_correction(visitor, in_db):
    assert "各等次合计 80 人" in enter(visitor, in_db, status=422, qualified="80")
    record = enter(visitor, in_db, qualified="8").location
    in_db(lambda: reopen(loaded(1), "抄错了"))
    assert "各等次合计 80 人" in visitor("feng").fill_in(f"{record}/entry", status=422, qualified="80")


@pytest.mark.both_engines
def test_named_grades_count_or_else_the_last_numbers_of_the_branch_or_of_each_group(context):
    def counted():
        return +YearFigures(unit("东一"), YEAR, date(YEAR, 12, 20)).total.grades

    brief("东二", MAY, 50)
    brief("东一", MAY.replace(year=YEAR - 1), 60)
    for group, day, qualified in (("第一小组", 2, 4), ("第一小组", 1, 7), ("第二小组", 1, 5)):
        brief(group, MAY.replace(day=day), qualified)
    assert counted() == {Grade.QUALIFIED: 9}
    for day, qualified in ((11, 12), (10, 11), (12, None)):
        brief("东一", MAY.replace(day=day), qualified)
    brief("东一", MAY.replace(day=13), 70, state=MeetingState.VOID)
    assert counted() == {Grade.QUALIFIED: 12}
    grade = Assessment(member_id=member("何炳坤").id, position=1, name="何炳坤", grade=Grade.EXCELLENT)
    final("东一", MAY, "member_review", assessments=[grade])
    assert counted() == {Grade.EXCELLENT: 1}
