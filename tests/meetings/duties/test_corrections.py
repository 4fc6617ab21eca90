"""A duty reads 更正中 while a record whose last final version met it is reopened."""

from datetime import date

import pytest

from tests.meetings.duties.helpers import (
    WHOLE,
    YEAR,
    bare,
    board,
    enable,
    final,
    rule_changed,
    sit_on_committee,
    unit_id,
)
from tests.meetings.helpers import kinds_of, loaded
from tests.meetings.papers.helpers import sheets_in
from tests.support.actions import reopen
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.locking.transactions import reading
from xiqiao.home.town.main_jobs import main_jobs
from xiqiao.meetings.duties.queries import board_of
from xiqiao.meetings.models import Source
from xiqiao.meetings.settings import FREQUENCIES
from xiqiao.meetings.workflow.actions import finalise_external, void

HELD = date(YEAR, 11, 5)
LATER = date(YEAR, 12, 5)


def reopened(least=1, **figures):
    """Let 东一 owe only 支委会, from October on, and reopen that of November."""
    rule_changed(FREQUENCIES, [["committee_meeting", "month", least, "branches", "办公惯例"]], date(2000, 1, 2))
    bare()
    enable("东一", on=date(YEAR, 10, 1))
    sit_on_committee("东一")
    meeting = loaded(final("东一", HELD, "committee_meeting", source=Source.WORKBOOK, **figures).id)
    reopen(meeting, "抄错了")
    return meeting


def states():
    """Return the states of October and November, on which the boards of the branch and of the town must agree."""
    db.session.commit()
    with reading():
        boards = board(), board_of(["/"], WHOLE)
        db.session.rollback()
    own, town = ([duty.state(LATER).label for duty in shown.duties if not duty.why_not][:2] for shown in boards)
    assert own == town
    return own


@pytest.mark.both_engines
def test_state_follows_the_last_final_version_and_not_the_draft(context):
    meeting = reopened(expected=3, present=3)
    assert states() == ["逾期", "更正中"]
    meeting = loaded(meeting.id)
    meeting.day = meeting.sitting.day = date(YEAR, 10, 5)
    assert states() == ["逾期", "更正中"]
    loaded(meeting.id).sitting.kinds = kinds_of("talk")
    assert states() == ["逾期", "更正中"]
    void(loaded(meeting.id), "没有开", by=None, at=now())
    assert states() == ["逾期", "逾期"]


@pytest.mark.parametrize(
    ("expected", "present", "labels"), [(3, 2, "已完成 更正中"), (3, 1, "逾期 逾期"), (1, 1, "逾期 逾期")]
)
def test_reopening_does_not_hide_a_meeting_with_too_few_people(context, expected, present, labels):
    meeting = reopened(expected=3, present=3)
    meeting.expected, meeting.present = expected, present
    finalise_external(meeting, by=None, at=now())
    when_final = states()[1]
    reopen(loaded(meeting.id), "再看看")
    assert [when_final, states()[1]] == labels.split()


def test_duty_of_two_meetings_lacks_only_the_one_that_was_never_recorded(context):
    reopened(least=2)
    assert [duty.lacking for duty in board().lacking(LATER)] == [2, 1, 2]


def test_office_counts_a_correction_as_unfinished_but_asks_for_no_new_meeting(visitor, in_db):
    with in_db:
        reopened()
        jobs = main_jobs(LATER)
        assert (jobs.meetings.complete, jobs.meetings.correcting, jobs.late_branches) == (0, 1, 0)
    office = visitor("zhou")
    path = f"/duties/{unit_id(in_db, '西樵镇')}"
    words = office.open(f"{path}?year={YEAR}&quarter=4").words
    assert "更正中，再次定稿后计入： 东一 11月" in words
    assert ("10月逾期" in words, "11月逾期" in words) == (True, False)
    assert "YEAR-11-30|1|1|更正中" in sheets_in(office.client.get(f"{path}/list.xlsx?year={YEAR}&quarter=4"), YEAR)
