"""Work that was begun in release 1.16.0 (94e2dbe31, schema 0125) is finished after the upgrade.

It was left on 27 December 2026. The night of 21 December turned 冬季专题党课, planned for 12月中旬, into ten whole days,
and closed report 1 before its reporter was phoned. Round 1 has pasted 统一核查项. Record 1 is out for signing with
14:30, although its minutes say 7:30; record 2 is final. List 4 waits in its preview with a cell formatted as 85%.
"""

from pathlib import Path

import pytest

from tests.appraisal.office_figures.helpers import GRID
from tests.appraisal.rounds.helpers import loaded as loaded_round
from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.helpers import confirm_list
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import one
from xiqiao.appraisal.office_figures.queries import stored_figures
from xiqiao.calendar.days.texts import event_time_text
from xiqiao.calendar.models import Event
from xiqiao.core.clock import local
from xiqiao.matters.models import Matter, MatterState
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.records.snapshot import is_unchanged

#: The result of `paper_of` for record 2 in the release.
RELEASED = Path(__file__).with_name("94e2dbe31-record.txt")


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("94e2dbe31", engine)) as app:
        yield app


def paper_of(office, meeting_id):
    return words_of(office.client.get(f"/meetings/{meeting_id}/versions/1/record.docx", buffered=True).data)


def test_final_record_keeps_its_words(lin, in_db):
    assert in_db(lambda: is_unchanged(one(MeetingVersion, meeting_id=2)))
    assert paper_of(lin, 2).split() == RELEASED.read_text("utf-8").split()


def test_record_out_for_signing_is_asked_once_about_its_hour(visitor, lin):
    feng = Clerk(visitor("feng"), "/meetings/1/confirmation/paper")
    [difference] = feng.differences
    assert ("7:30" in difference, "14:30–16:00" in difference) == (True, True)
    assert feng.press("记录无误").open("/meetings/1/check").differences == []
    lin.fill_in("/meetings/1/confirmation/paper")
    assert "14:30–16:00" in paper_of(lin, 1)


def test_converted_open_day_takes_the_day_of_its_minutes_once_the_record_is_final(visitor, lin, in_db):
    event_id = in_db(lambda: one(Event, title="冬季专题党课").id)
    feng = Clerk(visitor("feng"), f"/meetings/new?event={event_id}")
    head = "时间：2026年12月15日下午3点至4点\n地点：东一祠堂\n主持人：温家兴\n记录人：冯月好"
    feng.paste(f"{head}\n温家兴讲党史。").press("开始记录")
    with in_db:
        sitting = loaded(3).sitting
        assert (f"{local(sitting.starts_at):%m-%d %H:%M}", sitting.has_repeated_times) == ("12-15 15:00", False)
    feng.press("都对").press("温家兴", "lecturer").press("缺席 1 人").press("都没有").press("打印送签")
    assert "12月11日" in lin.open(f"/calendar/events/{event_id}").words
    lin.fill_in("/meetings/3/confirmation/paper")
    assert in_db(lambda: event_time_text(one(Event, id=event_id))) == "2026年12月15日（周二）15:00–16:00"


def test_report_that_a_night_closed_takes_its_call_and_is_handled_again(visitor, in_db):
    def state():
        matter = one(Matter, id=1)
        return matter.state, matter.stage

    assert in_db(state) == (MatterState.DONE, "")
    wen = Clerk(visitor("wen"), "/matters/1").press("回访").tick("不满意").press("回访", text="修好两天又坏了")
    assert "修好两天又坏了" in wen.page.words
    assert in_db(state) == (MatterState.OPEN, "答复")


def test_pasted_marks_keep_their_meaning_beside_a_new_paste(lin, in_db):
    checked = lin.fill_in(GRID, status=200, pasted="站点\t消防器材（得分）\n东二\t9", act="check")
    lin.submit(checked, GRID, status=303, second_name="周小敏", correction_reason="复查")
    entries = in_db(lambda: {key: figure.text for key, figure in stored_figures(loaded_round(1)).items()})
    assert entries == {(1, 2): "3", (1, 3): "12", (2, 2): "1", (2, 3): "6", (3, 2): "2", (3, 3): "8"}


def test_waiting_list_stores_the_percentage_as_its_preview_shows_it(lin, in_db):
    """The release kept the cell's value without its format, so only a new upload can read 85%."""
    assert "表里是 0.85" in lin.open("/imports/batches/4").words
    confirm_list(lin, in_db, 4)
    project_id = in_db(lambda: one(Matter, title="村道硬底化").id)
    assert "0.85" in lin.open(f"/matters/{project_id}").words
