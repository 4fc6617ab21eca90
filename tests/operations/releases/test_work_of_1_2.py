"""Work that was begun in release d249db84 (schema 0110) is finished after the upgrade.

It was left on 27 December 2026. 东一 has a final record and a draft, whose texts both begin with place, chair and
recorder, and has handed in its 手册. The lists of members are imported in `test_work_in_progress.py`.
"""

from hashlib import sha256
from pathlib import Path

import pytest

from tests.appraisal.rounds.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import one
from xiqiao.appraisal.results.queries import results_of, valid_set
from xiqiao.audit.queries import first_error
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.records.snapshot import content_in, is_unchanged

#: Text of the final record's Word file, as the release wrote it.
RELEASED_PAPER = Path(__file__).with_name("d249db84-record.txt")
YEARBOOK_DIGEST = "fe896f1e3c69de2c61c8d24d8648cfb1ff358cf7158586b18d9c9f76d633621a"


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("d249db84", engine)) as app:
        yield app


def paper_lines(reader, meeting_id):
    return words_of(reader.client.get(f"/meetings/{meeting_id}/versions/1/record.docx").data).splitlines()


def test_final_record_of_layout_9_keeps_its_paper(visitor, in_db):
    with in_db:
        version = one(MeetingVersion, meeting_id=1)
        assert (content_in(version)["layout"], is_unchanged(version)) == (9, True)
    assert paper_lines(visitor("feng"), 1) == RELEASED_PAPER.read_text("utf-8").splitlines()


def test_old_draft_becomes_final_with_its_head_printed_once(visitor, in_db):
    clerk = visitor("feng")
    clerk.fill_in("/meetings/2/confirmation/paper")
    text = "".join(paper_lines(clerk, 2))
    assert (text.count("祠堂"), "听取修缮方案。" in text) == (1, True)
    assert in_db(first_error) is None


def test_submitted_yearbook_keeps_its_content_for_the_branch_and_the_office(visitor):
    for login in ("feng", "lin"):
        with visitor(login).client.get("/meetings/books/4/submission.docx?year=2026") as response:
            assert sha256(response.data).hexdigest() == YEARBOOK_DIGEST, login


def test_closing_an_old_round_keeps_system_data_and_the_marks_given_in_its_place(lin, in_db):
    """东一 has the figure 1/1. 东二 had none, so its judges gave that line 20 points; it would now be 0/1."""
    lin.fill_in("/rounds/1", "/rounds/1/advance")
    with in_db:
        assert [f"{result.published:.2f}" for result in results_of(valid_set(loaded(1)).id)] == ["93.50", "93.50"]
