"""Work that was begun in release 1.10.0 (a6675d654, schema 0121) is finished after the upgrade.

It was left on 27 December 2026. 东一 has a final record and two printed drafts. The later draft follows up the task of the
earlier one, so that release could not show the clerk's dashboard. A paper sheet was typed once, and a joint day of 西一 is
unanswered. The lists of members are imported in `test_work_in_progress.py`.
"""

from pathlib import Path

import pytest

from tests.appraisal.papers import copied
from tests.appraisal.rounds.helpers import at_hand
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import one
from xiqiao.appraisal.sheets.queries import current_marks
from xiqiao.calendar.models import Event, EventState
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.records.snapshot import is_unchanged

#: Text of the final record's Word file, as the release wrote it.
RELEASED_PAPER = Path(__file__).with_name("a6675d654-record.txt")


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("a6675d654", engine)) as app:
        yield app


def test_final_record_keeps_its_words(lin, in_db):
    assert in_db(lambda: is_unchanged(one(MeetingVersion)))
    paper = words_of(lin.client.get("/meetings/1/versions/1/record.docx").data)
    assert paper.split() == RELEASED_PAPER.read_text("utf-8").split()


def test_printed_drafts_wait_on_the_dashboard_and_are_signed_without_a_warning(visitor, in_db):
    feng = visitor("feng")
    assert feng.open("/").words.count("记录待签字：") == 2
    for meeting_id in (2, 3):
        path = f"/meetings/{meeting_id}/confirmation/paper"
        assert "已经过时" not in feng.open(path)
        feng.fill_in(path)
        with in_db:
            assert is_unchanged(one(MeetingVersion, meeting_id=meeting_id))
    assert "待签字" not in feng.open("/")


def test_paper_sheet_that_was_typed_once_is_submitted_by_the_second_entry(context):
    _, [station] = at_hand(1, [1])
    paper = copied(station, "judge-b", "lin", {"1": "1"}, "门牌缺失，灯不亮")
    mark = current_marks(paper.sheet.id)[1]
    assert (paper.is_submitted, mark.entry, mark.reason) == (True, "1", "门牌缺失，灯不亮")


def test_unanswered_joint_day_waits_on_the_dashboard_until_it_is_accepted(visitor, in_db):
    feng = visitor("feng")
    path = f"/calendar/events/{in_db(lambda: one(Event, title='联合主题党日').id)}"
    assert "是否一起办" in feng.open("/")
    feng.fill_in(path, f"{path}/invitation", act="join")
    assert "是否一起办" not in feng.open("/")
    assert in_db(lambda: one(Event, title="一月主题党日").state) is EventState.CANCELLED
