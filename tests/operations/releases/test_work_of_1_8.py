"""Work that was begun in release 1.8.0 (67d174b10, schema 0117) is finished after the upgrade.

It was left on 27 December 2026. The 两委 of 樵东村 cut a road from 40万 to 25万, and the members passed it in a record.
A round with one application lacks its last sheet, a final record is reopened, and a plan of 东一 waits. There is a
lesson, and a talk beside four of the cast. The lists of members are imported in `test_work_in_progress.py`.
"""

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from tests.calendar.helpers import card_path
from tests.matters.telling import enter, step_url
from tests.meetings.editor.clerk import Clerk
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.helpers import confirm_list
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import one, unit
from xiqiao.appraisal.models import Round
from xiqiao.appraisal.results.models import Result
from xiqiao.calendar.models import Event
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.records.snapshot import is_unchanged

#: Text of the first version's Word file, as the release wrote it.
RELEASED_PAPER = Path(__file__).with_name("67d174b10-record.txt")


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("67d174b10", engine)) as app:
        yield app


def test_notice_of_an_amended_decision_proposes_the_amendment(visitor, in_db):
    wen = visitor("wen")
    enter(wen, 1, method="hands", entitled="9", present="8", in_favour="8")
    assert "25万" in wen.open("/matters/1").form(step_url(in_db, 1))["fields"]["text"]


def test_running_round_shows_judges_no_application_and_can_be_closed(visitor, lin, in_db):
    judge = visitor("judge-e")
    for path in ("/sheets/1", "/sheets/day"):
        assert "每周三有党员值班" not in judge.open(path), path
    judge.fill_in("/sheets/1/submission")
    lin.post("/rounds/1/advance", version=in_db(lambda: one(Round).version), is_confirmed="y", status=303)
    assert in_db(lambda: one(Result).published) == Decimal(92)


def test_reopened_record_is_signed_again_and_keeps_its_first_version(visitor, lin, in_db):
    Clerk(visitor("feng"), "/meetings/1/minutes").press("打印送签").press("登记签字并定稿")
    with in_db:
        assert all(is_unchanged(one(MeetingVersion, meeting_id=1, number=number)) for number in (1, 2))
    paper = words_of(lin.client.get("/meetings/1/versions/1/record.docx").data)
    assert paper.split() == RELEASED_PAPER.read_text("utf-8").split()


def test_waiting_plan_fills_the_party_day(visitor, in_db):
    feng = visitor("feng")
    confirm_list(feng, in_db, 4)
    event_id = in_db(lambda: one(Event, unit_id=unit("东一").id, day=date(2027, 1, 5)).id)
    page = feng.open(f"/calendar/events/{event_id}")
    assert ("暖冬行动" in page, "走访困难党员" in page) == (True, True)


def test_lesson_stays_off_the_cards_and_the_talk_has_no_destination(visitor, lin, in_db):
    assert "读懂党章" in lin.open("/lessons")
    assert "读懂党章" not in visitor().open(in_db(card_path))
    assert "已宣讲5场。有 5 场没有注明" in lin.open("/calendar/lectures?day=2026-12-07")
