"""Work that was begun in release 1.9.0 (cb4a7d91c, schema 0119) is finished after the upgrade.

It was left on 27 December 2026. A final record of 东一 has an unfinished item, and a task that 何炳坤 handed over to
麦小苗. A draft was printed for signing, and a joint day of 西一 is unanswered. A judge handed in a sheet and then left by a
handover. The lists of members are imported in `test_work_in_progress.py`.
"""

from datetime import date
from pathlib import Path

import pytest

from tests.meetings.helpers import outlined
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.actions import start_record
from tests.support.cast import member, one, unit
from xiqiao.appraisal.models import Judge
from xiqiao.calendar.models import Event, EventState
from xiqiao.meetings.models import MeetingVersion, TaskOwner
from xiqiao.meetings.records.snapshot import is_unchanged

#: Text of the final record's Word file, as the release wrote it.
RELEASED_PAPER = Path(__file__).with_name("cb4a7d91c-record.txt")


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("cb4a7d91c", engine)) as app:
        yield app


def test_task_stays_with_the_successor_and_its_record_keeps_its_words(visitor, lin, in_db):
    assert in_db(lambda: one(TaskOwner).member_id == member("麦小苗").id)
    assert "联系施工队" in visitor("mai").open("/tasks/1")
    assert in_db(lambda: is_unchanged(one(MeetingVersion)))
    paper = words_of(lin.client.get("/meetings/1/versions/1/record.docx").data)
    assert paper.split() == RELEASED_PAPER.read_text("utf-8").split()


def test_panel_does_not_show_the_stored_basis_of_a_handover(visitor, in_db):
    page = visitor("judge-a").open("/rounds/1/panel")
    assert ("退出：交接" in page, "调令" in page) == (True, False)
    assert not in_db(lambda: one(Judge, left_reason="交接").is_active)


def test_unfinished_item_passes_to_the_next_general_meeting(context):
    [meeting] = start_record(outlined("东一", day=date(2026, 12, 27)))
    assert meeting.sitting.items[-1].title == "修缮党群服务站"


def test_printed_draft_is_signed_without_a_warning(visitor, in_db):
    feng, path = visitor("feng"), "/meetings/2/confirmation/paper"
    assert "已经过时" not in feng.open(path)
    feng.fill_in(path)
    assert in_db(lambda: is_unchanged(one(MeetingVersion, meeting_id=2)))


def test_unanswered_joint_day_waits_on_the_dashboard_until_it_is_accepted(visitor, in_db):
    feng = visitor("feng")
    path = f"/calendar/events/{in_db(lambda: one(Event, title='联合主题党日').id)}"
    assert "是否一起办" in feng.open("/")
    feng.fill_in(path, f"{path}/invitation", act="join")
    assert "是否一起办" not in feng.open("/")
    assert in_db(lambda: one(Event, unit_id=unit("东一").id, day=date(2027, 1, 5)).state) is EventState.CANCELLED
