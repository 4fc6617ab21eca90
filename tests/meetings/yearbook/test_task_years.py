"""A record of the first quarter that is held for last year: its tasks, its draft and its link follow that 年度."""

from datetime import date

import pytest

from tests.meetings.duties.helpers import final
from tests.support.cast import unit
from tests.support.visitor import links_on
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.models import MeetingState, Sitting, Task
from xiqiao.meetings.yearbook.content import Yearbook
from xiqiao.meetings.yearbook.figures import YearFigures
from xiqiao.meetings.yearbook.papers import lists_of

YEAR = 2025
MARCH = date(YEAR + 1, 3, 5)


def record_for(year, *kinds, on=MARCH, **more):
    meeting = final("东一", on, *kinds, **more)
    db.session.get_one(Sitting, meeting.sitting_id).year = year
    return meeting


@pytest.mark.both_engines
def test_task_counts_once_and_each_years_figure_equals_its_list(context):
    for text, meeting in {
        "五月": record_for(None, "members_meeting", on=date(YEAR, 5, 8)),
        "上年": record_for(YEAR, "life_meeting"),
        "合开": record_for(YEAR, "member_review", "party_day"),
        "本年": record_for(YEAR + 1, "life_meeting"),
        "一月": record_for(None, "members_meeting", on=date(YEAR + 1, 1, 8)),
        "草稿": record_for(YEAR, "life_meeting", state=MeetingState.DRAFT),
    }.items():
        closed = {"closed_on": today(), "closing_note": "办好了"} if text == "合开" else {}
        keys = {"unit_id": meeting.unit_id, "meeting_id": meeting.id}
        db.session.add(Task(text=text, owner_name="冯月好", created_at=now(), **keys, **closed))
    db.session.commit()

    def figures_and_list(year):
        counts = YearFigures(unit("东一"), year, today()).total.counts
        book = Yearbook(unit("东一"), year, today())
        [tasks] = (each for each in lists_of(book) if each.title == "任务")
        assert counts["waiting"] == book.open_count
        return counts["tasks"], counts["closed_tasks"], counts["waiting"], {row[1] for row in tasks.rows}

    assert figures_and_list(YEAR) == (3, 1, 1, {"五月", "上年", "合开"})
    assert figures_and_list(YEAR + 1) == (2, 0, 0, {"本年", "一月"})


def test_record_links_to_the_year_for_which_it_counts(visitor, in_db):
    feng = visitor("feng")
    for year, linked_year in ((YEAR, YEAR), (None, YEAR + 1)):
        meeting_id = in_db(lambda year=year: record_for(year, "life_meeting").id)
        assert links_on(feng.open(f"/meetings/{meeting_id}"), "/meetings/books/4") == [
            f"/meetings/books/4?year={linked_year}"
        ]
