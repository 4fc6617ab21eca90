"""Work that was begun in release 77b53e18c (schema 0115) is finished after the upgrade.

It was left on 27 December 2026. A judge has opened her slip and scored two of three lines. 东一 has a final record whose
title is spaced, and a draft with a confirmed misreading. Two members had signed up for an event before it was moved, and
one has signed up again. The lists of members are imported in `test_work_in_progress.py`.
"""

from decimal import Decimal
from pathlib import Path

import pytest

from tests.appraisal.rounds.helpers import loaded, loaded_station
from tests.meetings.duties.helpers import rule_changed
from tests.meetings.editor.clerk import Clerk
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import one
from xiqiao.appraisal.panel.slips import code_of, slips_of
from xiqiao.appraisal.sheets.queries import current_marks, effective_sheet
from xiqiao.calendar.replies.sign_ups import count_taken
from xiqiao.core.clock import today
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.records.snapshot import is_unchanged
from xiqiao.meetings.settings import TABLE_REQUIRED

#: Text of the final record's Word file, as the release wrote it.
RELEASED_PAPER = Path(__file__).with_name("77b53e18c-record.txt")
#: The cookie that the release gave to the judge's phone.
DEVICE = "YloK3JBj-_eX5dF5ftN69KU2nQRjRAxp"
MOVED_EVENT = 176


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("77b53e18c", engine)) as app:
        yield app


def test_used_slip_opens_only_on_its_phone_and_finishes_the_half_scored_sheet(visitor, in_db):
    [url] = in_db(lambda: [f"/judge-slips/{code_of(slip)}" for slip in slips_of(loaded(1)).values()])
    assert "别的手机上用过" in visitor().open(url, status=404)
    phone = visitor()
    phone.client.set_cookie("xiqiao_device", DEVICE)
    phone.fill_in(url)
    assert "门牌缺失" in phone.open("/sheets/1")
    phone.fill_in("/sheets/1", **{"m3-entry": "50"})
    phone.fill_in("/sheets/1/submission")
    with in_db:
        sheet = effective_sheet(loaded_station(1), loaded(1).judges[3])
        assert sheet.submitted_at
        assert sum(mark.points for mark in current_marks(sheet.id).values()) == Decimal(98)


def test_final_record_with_a_spaced_title_keeps_both_titles(visitor, in_db):
    assert in_db(lambda: is_unchanged(one(MeetingVersion, meeting_id=1)))
    paper = words_of(visitor("feng").client.get("/meetings/1/versions/1/record.docx").data)
    assert paper.split() == RELEASED_PAPER.read_text("utf-8").split()


def test_confirmed_misreading_counts_in_both_forms(visitor, in_db):
    feng = Clerk(visitor("feng"), "/meetings/2/documents/print")
    assert (bool(feng.tree.find_class("record-form")), "请主持人留意" in feng.page) == (False, False)
    in_db(lambda: rule_changed(TABLE_REQUIRED, True, today()))
    feng.open(feng.path)
    assert (bool(feng.tree.find_class("record-form")), "请主持人留意" in feng.page) == (True, False)


def test_sign_ups_that_a_move_made_void_stay_void_and_are_listed(visitor, in_db):
    assert in_db(lambda: count_taken(MOVED_EVENT)) == 1
    assert "罗耀祥" in visitor("feng").open(f"/calendar/events/{MOVED_EVENT}/replies")
