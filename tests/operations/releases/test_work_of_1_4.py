"""Work that was begun in release dffdc5ef (schema 0114) is finished after the upgrade.

It was left on 27 December 2026. 东一 has a final record in the recorder's own text, with a photograph, and a party day
with two answers, which the branch may see. One typist has handed in a paper sheet by its 合计. The instance holds a
backup of all this. The lists of members are imported in `test_work_in_progress.py`.
"""

from decimal import Decimal
from pathlib import Path

import pytest
from sqlalchemy import select

from tests.appraisal.papers import paper_of
from tests.appraisal.rounds.helpers import loaded_station
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import account, member, one
from xiqiao.accounts.cards.actions import issue_card
from xiqiao.appraisal.sheets.queries import current_marks
from xiqiao.audit.queries import first_error
from xiqiao.calendar.models import Event
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.files.disk import is_intact, path_of
from xiqiao.files.models import File
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.records.snapshot import is_unchanged

#: Text of the final record's Word file, as the release wrote it.
RELEASED_PAPER = Path(__file__).with_name("dffdc5ef-record.txt")
PARTY_DAY = 176
BACKUP = "2026-12-27-100232"


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("dffdc5ef", engine)) as app:
        yield app


def test_final_record_in_the_recorders_own_text_keeps_its_words(visitor, in_db):
    assert in_db(lambda: is_unchanged(one(MeetingVersion, meeting_id=1)))
    paper = words_of(visitor("feng").client.get("/meetings/1/versions/1/record.docx").data)
    assert paper.split() == RELEASED_PAPER.read_text("utf-8").split()


def test_notice_still_lists_the_branchs_answers_without_their_reasons(visitor, in_db):
    card = "/c/" + in_db(lambda: issue_card(member("李丽华"), by=account("lin"), at=now()).code)
    phone = visitor()
    phone.fill_in(card, f"{card}/remembrance")
    phone.fill_in(card, f"{card}/events/{PARTY_DAY}/reply", answer="attend")
    notice = phone.open("/p/" + in_db(lambda: db.session.get_one(Event, PARTY_DAY).uid))
    assert [words in notice for words in ("何炳坤", "麦小苗", "值班")] == [True, True, False]
    words = visitor("feng").open(f"/calendar/events/{PARTY_DAY}/replies").words
    for row in ("2 参加 1 请假 6 未回复 1 外出", "何炳坤 参加", "麦小苗 请假（值班）"):
        assert row in words


def test_sheet_handed_in_by_its_total_keeps_its_marks_and_its_typist(visitor, in_db):
    assert "由周小敏一人录入，与评委写的合计相符" in visitor("judge-b").open("/sheets/1")
    with in_db:
        paper = paper_of(loaded_station(1), "judge-b")
        assert paper.is_submitted
        assert sum(mark.points for mark in current_marks(paper.sheet.id).values()) == Decimal("81.7")


def test_backup_of_the_release_brings_back_its_photograph_and_is_upgraded(app, in_db):
    photograph = in_db(lambda: path_of(db.session.scalars(select(File.digest).where(File.name == "会场.jpg")).one()))
    photograph.unlink()
    for command in (("backup", "drill", BACKUP), ("backup", "restore", BACKUP, "--yes"), ("upgrade",)):
        result = app.test_cli_runner().invoke(args=command, catch_exceptions=False)
        assert result.exit_code == 0, result.output
    assert is_intact(photograph)
    assert in_db(first_error) is None
