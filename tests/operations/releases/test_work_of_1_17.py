"""Work that was begun in release 1.17.0 (07327e80f, schema 0125) is finished after the upgrade.

It was left on 27 December 2026. Record 1 is final and 年度组织生活会 is coming; both are of 支委会 with 组织生活会, for all
members. Record 2 is final, and lies within the open day 冬季专题党课 without a link to it. Report 1 still waits for its
call, which was due on 8 December. During the 公示 of round 1, station 1 was lowered from five stars to four. Station 3
got a 限期整改, and then its branch 西一 was merged into 东一.
"""

from datetime import date
from pathlib import Path

import pytest

from tests.appraisal.results.helpers import amended, conclude
from tests.appraisal.rounds.helpers import loaded as loaded_round
from tests.appraisal.rounds.helpers import loaded_station, refused
from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import one
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.stars.actions import present_record
from xiqiao.calendar.days.texts import event_time_text
from xiqiao.calendar.models import Event, Whose
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.matters.jobs import update_open_matters
from xiqiao.matters.models import Matter, MatterState
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.records.snapshot import is_unchanged

#: The words of the Word file of record 1 in the release.
RELEASED = Path(__file__).with_name("07327e80f-record.txt")
CRITICISM = "罗耀祥走访群众不够"


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("07327e80f", engine)) as app:
        yield app


def test_life_meeting_of_the_committee_keeps_its_words_roll_readers_and_audience(lin, visitor, in_db):
    paper = words_of(lin.client.get("/meetings/1/versions/1/record.docx", buffered=True).data)
    assert paper.split() == RELEASED.read_text("utf-8").split()
    assert CRITICISM in visitor("hebo").open("/meetings/1")
    event_id = in_db(lambda: one(Event, title="年度组织生活会").id)
    visitor("feng").fill_in(f"/calendar/events/{event_id}/edit", place_words="祠堂")
    with in_db:
        assert is_unchanged(one(MeetingVersion, meeting_id=1))
        assert sum(line.is_expected for line in loaded(1).attendance) == 10
        assert one(Event, id=event_id).whose is Whose.MEMBERS


def test_final_record_within_an_open_day_is_linked_with_one_press(visitor, in_db):
    def time_text():
        return event_time_text(one(Event, title="冬季专题党课"))

    feng = Clerk(visitor("feng"), "/meetings/2")
    assert "日子待定" in in_db(time_text)
    feng.press("是这一次")
    assert in_db(time_text) == "2026年12月15日（周二）15:00–16:15"
    assert in_db(lambda: is_unchanged(one(MeetingVersion, meeting_id=2)))


def test_waiting_report_ends_in_the_first_night_on_the_day_after_its_deadline(visitor, in_db):
    def state():
        matter = one(Matter, id=1)
        return matter.state, matter.ended_on

    assert in_db(state) == (MatterState.OPEN, None)
    in_db(lambda: update_open_matters(now()))
    assert in_db(state) == (MatterState.DONE, date(2026, 12, 9))
    visitor("wen").fill_in("/matters/1/call", satisfaction="satisfied")
    assert in_db(state) == (MatterState.DONE, date(2026, 12, 9))


def test_round_is_decided_only_once_its_list_follows_the_downgrade(lin, in_db):
    assert "用“修改星级”改为四星" in lin.open("/rounds/1")
    with in_db:
        with refused("四星"):
            conclude(loaded_round(1))
        db.session.rollback()
    in_db(lambda: amended(loaded_station(1), 4, today(), "已经降级"))
    with in_db:
        conclude(loaded_round(1))
        assert (loaded_round(1).stage, present_record(loaded_station(1)).star) == (Stage.DECIDED, 4)


def test_rectification_of_a_merged_station_reaches_its_present_branch_without_the_scores(visitor):
    feng = visitor("feng")
    assert "消防器材过期" in feng.open("/")
    assert "消防器材过期" in feng.open("/stars/3")
    feng.open("/stations/3/star", 403)
