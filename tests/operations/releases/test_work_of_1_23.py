"""Work that was begun in release 1.23.0 (26d95f885, schema 0153) is finished after the upgrade.

It was left on 27 December 2026, with a backup. All records are of 东一, which has submitted its 手册:

    record  state
    1       a pasted 组织生活会 with 议题
    2       its title was corrected, which asked nothing
    3       its task was corrected, with the answer 是
    4       quotes the old words of that task
    5       a draft that is out for signing

Report 2 is joined to report 1, which 东一 holds. Report 3 was dropped although it has a project. Round 1 has no marks
yet; its table has 110 points, and is scaled to 100.
"""

from pathlib import Path

import pytest

from tests.appraisal import short
from tests.appraisal.results.helpers import recomputed
from tests.appraisal.rounds import helpers as rounds
from tests.matters import telling
from tests.meetings.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.core.clock import today
from xiqiao.matters.models import MatterState
from xiqiao.meetings.records.snapshot import is_unchanged
from xiqiao.operations.backups.actions import list_backups

#: The words of the Word files of the first versions of records 1, 2 and 4 in the release.
RELEASED = Path(__file__).with_name("26d95f885-record.txt")
#: The field `seen` of the sheet that the release printed for record 5.
SEEN = "6b76cb6160b488ba410459f53bf8588385c7f49c2dfb2499423f65a93643af58"
BOOK = "/meetings/books/4"


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("26d95f885", engine)) as app:
        yield app


def paper(reader, path):
    return words_of(reader.client.get(path, buffered=True).data)


def test_signed_papers_stay_as_they_were_and_the_sheet_can_still_be_signed(visitor, in_db):
    office, feng = visitor("lin"), visitor("feng")
    papers = " ".join(paper(office, f"/meetings/{key}/versions/1/record.docx") for key in (1, 2, 4))
    assert papers.split() == RELEASED.read_text("utf-8").split()
    assert "已经过时" not in feng.open("/meetings/5/documents/print?to_sign")
    feng.post("/meetings/5/confirmation/paper?sheet=y", status=303, seen=SEEN, signed_on=today())
    with in_db:
        assert loaded(5).is_settled
        assert all(is_unchanged(version) for key in range(1, 6) for version in loaded(key).versions)


def test_earlier_topics_stay_closed_and_a_yes_now_closes_the_quoted_task(visitor):
    ji = visitor("ji")
    for text in (ji.open("/meetings/1").html, ji.open("/meetings/4").html, paper(ji, f"{BOOK}/book.docx?year=2026")):
        assert ("不够主动" in text, "甲伯" in text) == (False, False)
    ji.open(f"{BOOK}/submission.docx?year=2026", status=403)
    assert "甲伯" in paper(visitor("feng"), f"{BOOK}/submission.docx?year=2026")
    assert "吸毒" in ji.open("/meetings/2/versions"), "nobody was asked, so nothing was closed"


def test_scaled_round_scores_as_in_the_release(in_db):
    with in_db:
        short.hand_in_points([35, 35, 25], [40, 40, 30], [30, 30, 20])
        rounds.moved_to(rounds.loaded(1), Stage.DELIBERATING)
        assert short.scores() == [("86.36", 4), ("100.00", 5), ("72.73", 3)]
        recomputed()


def test_joined_report_follows_its_answer_and_a_dropped_one_can_end_with_its_project(visitor, in_db):
    assert ["祠堂后面" in visitor(login).open("/matters/2") for login in ("feng", "wen")] == [True, False]
    with in_db:
        report = telling.taken_up_again(telling.load(3))
        telling.finished(telling.load(report.project_id))
        assert telling.rated(telling.done(telling.load(3))).state is MatterState.DONE


def test_backup_of_the_release_is_restored_and_upgraded(monkeypatch):
    shift_clock(monkeypatch)
    with engines.running(upgraded("26d95f885", "sqlite")) as app:
        with app.app_context():
            name = list_backups()[-1].name
        for command in (["backup", "restore", name, "--yes"], ["upgrade"]):
            result = app.test_cli_runner().invoke(args=command, catch_exceptions=False)
            assert result.exit_code == 0, result.output
        with app.app_context():
            assert loaded(2).sitting.title == "看望党员"
