"""Work that was begun in release 1.11.0 (96d0e0ebb, schema 0122) is finished after the upgrade.

It was left on 27 December 2026. Round 1 is signed, the signature of round 2 is withdrawn, and a sheet of round 3 is half
scored. 东一 has a final record and a printed draft. The lists of members are imported in `test_work_in_progress.py`.
"""

from datetime import date
from pathlib import Path

import pytest

from tests.appraisal.rounds.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import one
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.appraisal.sheets.queries import current_marks
from xiqiao.appraisal.stars.queries import star_records
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.records.snapshot import is_unchanged

#: Text of the final record's Word file, as the release wrote it.
RELEASED_PAPER = Path(__file__).with_name("96d0e0ebb-record.txt")


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("96d0e0ebb", engine)) as app:
        yield app


def test_final_record_keeps_its_words(lin, in_db):
    assert in_db(lambda: is_unchanged(one(MeetingVersion)))
    paper = words_of(lin.client.get("/meetings/1/versions/1/record.docx").data)
    assert paper.split() == RELEASED_PAPER.read_text("utf-8").split()


def test_draft_that_was_printed_with_a_false_absentee_is_signed_without_a_warning(visitor, in_db):
    """The release read 务工 in 温家兴通报村级财务工作, and the recorder answered 记录无误."""
    feng, path = visitor("feng"), "/meetings/2/confirmation/paper"
    assert "待签字" in feng.open("/")
    assert "已经过时" not in feng.open(path)
    feng.fill_in(path)
    assert in_db(lambda: is_unchanged(one(MeetingVersion, meeting_id=2)))


def test_signed_stars_keep_their_days_and_withdrawn_ones_count_from_the_next_signature(lin, in_db):
    assert in_db(lambda: [loaded(key).stars_since for key in (1, 2)]) == [date(2026, 12, 27), None]
    assert in_db(lambda: [record.valid_until for record in star_records()]) == [date(2029, 12, 26)]
    lin.fill_in("/rounds/2", "/rounds/2/signing", met_on="2026-12-28")
    assert in_db(lambda: loaded(2).stars_since) == date(2026, 12, 28)


def test_half_scored_sheet_has_its_stored_rule_on_phone_and_paper_and_can_be_submitted(visitor, lin, in_db):
    judge = visitor("judge-a")
    judge_id = in_db(lambda: one(ScoreSheet, station_id=3).judge_id)
    for page in (judge.open("/sheets/3"), lin.open(f"/rounds/3/paper-sheets/print?judge={judge_id}&station=3")):
        assert "发现无人值班每次扣5分" in page
    judge.fill_in("/sheets/3", **{"m5-entry": "54"})
    judge.fill_in("/sheets/3/submission")
    with in_db:
        sheet = one(ScoreSheet, station_id=3)
        marks = {key: (mark.entry, mark.reason) for key, mark in current_marks(sheet.id).items()}
        assert (sheet.is_draft, marks) == (False, {4: ("1", "上午无人值班"), 5: ("54", "")})
