"""A 党课 that is held with a 党员大会, which follows up earlier tasks."""

import pytest

from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded, task_given
from tests.meetings.papers.helpers import read
from tests.meetings.ready import ready
from tests.support.days import ago
from xiqiao.meetings.papers.record import record_papers
from xiqiao.meetings.records.display import Record
from xiqiao.meetings.records.snapshot import LAYOUT, LECTURE_ALONE, snapshot_of


@pytest.fixture
def feng(visitor, in_db):
    with in_db:
        task_given(day=ago(20))
        ready("东一", kinds=("members_meeting", "party_lecture"))
    return visitor("feng")


def test_follow_up_stays_unfolded_after_a_task_is_closed(feng):
    clerk = Clerk(feng, "/meetings/2/minutes")
    folds = "//section[@class='followed']/details[@open]"
    assert not clerk.tree.xpath(folds)
    assert clerk.press("办结").tree.xpath(folds)


def test_page_calls_the_presenter_of_a_lecture_its_lecturer(feng, in_db):
    assert "授课人：罗耀祥" in feng.open("/meetings/2")
    in_db(lambda: ready("东一", day=ago(2)))
    assert "汇报人：罗耀祥" in feng.open("/meetings/3")


def test_sheet_of_the_lecture_has_the_follow_up_only_in_earlier_layouts(feng, in_db):
    with in_db:
        meeting = loaded(2)
        meeting.sitting.items[0].text = "逐项作了汇报。"
        for layout, expected in ((LAYOUT, [True, False]), (LECTURE_ALONE - 1, [True, True])):
            papers = record_papers(Record(snapshot_of(meeting) | {"layout": layout}))
            assert ["把路量好" in read(paper) for paper in papers] == expected
