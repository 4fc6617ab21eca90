"""Work that was begun in release 01d4e17c7 (schema 0115) is finished after the upgrade.

It was left on 27 December 2026. 冯月好 has handed 东一 to 麦小苗, and kept 东二. A task of a final record was postponed.
樵东村 has a brand and a place with a photograph, 何炳坤 has a 三亮卡, and a plan with an unread column waits. The lists
of members are imported in `test_work_in_progress.py`.
"""

from datetime import date
from pathlib import Path

import pytest

from tests.accounts.access import give
from tests.home.handing_over import confirmed, roles_of
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.helpers import confirm_list
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import account, one
from xiqiao.calendar.models import Event
from xiqiao.core.roles import Role
from xiqiao.meetings.models import MeetingVersion, Task
from xiqiao.meetings.records.snapshot import is_unchanged

#: Text of the final record's Word file, as the release wrote it.
RELEASED_PAPER = Path(__file__).with_name("01d4e17c7-record.txt")


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("01d4e17c7", engine)) as app:
        yield app


def test_finished_handover_names_the_kept_role_and_does_not_change_the_next_one(lin, in_db):
    assert "本人仍有：支部文书（东二）。" in lin.open("/handovers/1")
    with in_db:
        give("hebo", Role.RECORDER, "东一")
        path, successor_id = f"/accounts/{account('mai').id}/handover", account("hebo").id
    sent = lin.fill_in(path, heir_id=successor_id, basis="支委会决定").location
    with in_db:
        confirmed(sent)
        assert (roles_of("mai"), roles_of("hebo")) == (set(), {"支部文书（东一）"})


def test_final_record_keeps_its_deadline_and_the_task_its_postponement(lin, in_db):
    with in_db:
        assert is_unchanged(one(MeetingVersion, meeting_id=1))
        assert one(Task).due_on == date(2027, 4, 30)
    paper = words_of(lin.client.get("/meetings/1/versions/1/record.docx").data)
    assert paper.split() == RELEASED_PAPER.read_text("utf-8").split()


def test_brand_pledge_and_photograph_of_a_place_are_still_shown(visitor):
    hebo = visitor("hebo")
    assert "每月围一张圆桌。" in hebo.open("/brands?card=3")
    assert "每周打扫一次祠堂。" in hebo.open("/pledges")
    (photograph,) = hebo.open("/places/6").document.all("img")
    assert hebo.client.get(photograph["src"]).mimetype.startswith("image/")


def test_waiting_plan_names_its_unread_column_and_can_be_confirmed(lin, in_db):
    preview = lin.open("/imports/batches/4")
    assert ("备用项" in preview, "都读好了" in preview) == (True, False)
    confirm_list(lin, in_db, 4)
    days = in_db(lambda: [one(Event, title=title).day for title in ("植树护绿", "清明祭英烈")])
    assert days == [date(2027, 3, 12), date(2027, 4, 2)]
