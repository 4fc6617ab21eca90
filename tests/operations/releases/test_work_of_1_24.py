"""Work that was begun in release 1.24.0 (e983e78c8, schema 0158) is finished after the upgrade.

It was left on 27 December 2026, with a backup:

    record  state
    1       final; 东一 submitted its 手册, and then closed the record's fix
    2       a draft that is out for signing
    3, 4    joint drafts whose text seems critical; nobody has answered
    5, 6    the same, but 6 has answered 没有, which opened the text

Round 1 is signed, and had one judge. Round 2 is in its 公示, round 3 waits for its signature, and in round 4 one judge
has not scored yet. Of the two notes on the day of a 主题直联, the second was ticked as 无关.
"""

from hashlib import sha256
from pathlib import Path

import pytest
from sqlalchemy import select

from tests.appraisal import short
from tests.appraisal.results.helpers import recomputed
from tests.appraisal.rounds import helpers as rounds
from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from xiqiao.appraisal.results.queries import results_of, valid_set
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.meetings.records.snapshot import is_unchanged
from xiqiao.members.models import Visit
from xiqiao.operations.backups.actions import list_backups
from xiqiao.outreach.queries import campaign_titles

#: The words of the Word file of record 1 in the release.
RELEASED = Path(__file__).with_name("e983e78c8-record.txt")
#: The field `seen` of the sheet that the release printed for record 2.
SEEN = "7c90d9910de262b1af6855e479cdd9978e7cfbdcba471b16750b7aecf3183436"
YEARBOOK_DIGEST = "1e6ba6047dfa43b05688e929e9e7d01cadf0c1424b43d47c587beccdf8da8e40"
#: The score of 东一 and the digest of the ledger in the release, by round.
RESULTS = {
    1: ("91.00", "ed558a15a69655fea47b5633498f76b0ded264d60172439de12024be83f5ef66"),
    2: ("90.00", "ff7faf4960c1123572c6326e883e89fdddd933aece13323859b6589e82ae092d"),
    3: ("89.00", "d18ebe00852ca28657ed4bab5530cd6afc6face2f013ab44c0c6310a25814382"),
}
BOOK = "/meetings/books/4"


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("e983e78c8", engine)) as app:
        yield app


def download(reader, path):
    return reader.client.get(path, buffered=True).data


def scores_of(round_id):
    results = sorted(results_of(valid_set(rounds.loaded(round_id)).id), key=lambda result: result.station_id)
    return [f"{result.published:.2f}" for result in results]


@pytest.mark.both_engines
def test_signed_paper_stays_as_it_was_and_the_sheet_can_still_be_signed(visitor, in_db):
    feng = visitor("feng")
    paper = words_of(download(visitor("lin"), "/meetings/1/versions/1/record.docx"))
    assert paper.split() == RELEASED.read_text("utf-8").split()
    assert "已经过时" not in feng.open("/meetings/2/documents/print?to_sign")
    feng.post("/meetings/2/confirmation/paper?sheet=y", status=303, seen=SEEN, signed_on=today())
    assert in_db(lambda: [is_unchanged(version) for key in (1, 2) for version in loaded(key).versions]) == [True, True]


@pytest.mark.both_engines
def test_submitted_yearbook_stays_whole_and_the_village_gets_todays(visitor):
    path = f"{BOOK}/submission.docx?year=2026"
    for login in ("feng", "zhou"):
        assert sha256(download(visitor(login), path)).hexdigest() == YEARBOOK_DIGEST, login
    liang = visitor("liang")
    liang.open(path, status=403)
    assert "已经补齐" in words_of(download(liang, f"{BOOK}/book.docx?year=2026"))


@pytest.mark.both_engines
def test_waiting_joint_text_opens_with_the_last_answer_and_an_open_one_stays_open(visitor):
    def is_read():
        return "酒后打人" in visitor("ji").open("/meetings/4")

    assert "批评和自我批评的要求" in visitor("ji").open("/meetings/5")
    Clerk(visitor("su"), "/meetings/4/minutes").press("没有", "criticism")
    assert not is_read()
    Clerk(visitor("secretary"), "/meetings/3/minutes").press("没有", "criticism")
    assert is_read()


@pytest.mark.both_engines
def test_rounds_keep_their_ledgers_and_score_as_in_the_release(visitor, in_db):
    with in_db:
        for key, (score, digest) in RESULTS.items():
            assert scores_of(key) == [score, "98.00", "72.00"]
            assert sha256(valid_set(rounds.loaded(key)).ledger.encode()).hexdigest() == digest
        for key in (2, 3):
            recomputed(key)
            assert scores_of(key) == [RESULTS[key][0], "98.00", "72.00"]
        short.hand_in()
        rounds.moved_to(rounds.loaded(4), Stage.DELIBERATING)
        assert scores_of(4) == ["95.00"] * 3
    feedback = visitor("feng").open("/stations/1/star")
    assert ("功能设置" in feedback, "现场看到" in feedback, "judge-a" in feedback) == (True, True, False)


@pytest.mark.both_engines
def test_notes_keep_their_campaign_or_their_tick(context):
    notes = db.session.scalars(select(Visit).where(Visit.unit_id.is_not(None)).order_by(Visit.id)).all()[-2:]
    assert [campaign_titles(notes)[note.id] for note in notes] == ["反诈宣传", None]


def test_backup_of_the_release_is_restored_and_upgraded(monkeypatch):
    shift_clock(monkeypatch)
    with engines.running(upgraded("e983e78c8", "sqlite")) as app:
        with app.app_context():
            name = list_backups()[-1].name
        for command in (["backup", "restore", name, "--yes"], ["upgrade"]):
            result = app.test_cli_runner().invoke(args=command, catch_exceptions=False)
            assert result.exit_code == 0, result.output
        with app.app_context():
            assert loaded(1).tasks[0].closing_note == "已经补齐"
