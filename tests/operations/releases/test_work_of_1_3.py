"""Work that was begun in release 9b754487 (schema 0112) is finished after the upgrade.

It was left on 27 December 2026. 东一 has a final record, a draft with pasted minutes whose head is numbered, and a
published party day with two answers. One station is being scored. The lists of members are imported in
`test_work_in_progress.py`.
"""

from decimal import Decimal
from pathlib import Path

import pytest
from sqlalchemy import select

from tests.appraisal.papers import FULL, fields
from tests.appraisal.rounds.helpers import loaded
from tests.meetings.editor.clerk import Clerk
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import one
from xiqiao.appraisal.paper_sheets.actions import code_of
from xiqiao.appraisal.results.queries import results_of, valid_set
from xiqiao.appraisal.sheets.models import Mark
from xiqiao.audit.queries import first_error
from xiqiao.core.db import db
from xiqiao.meetings.models import MeetingVersion
from xiqiao.meetings.records.snapshot import content_in, is_unchanged

#: Text of the final record's Word file, as the release wrote it.
RELEASED_PAPER = Path(__file__).with_name("9b754487-record.txt")
PARTY_DAY = "/calendar/events/176"


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("9b754487", engine)) as app:
        yield app


def paper_lines(reader, meeting_id):
    return words_of(reader.client.get(f"/meetings/{meeting_id}/versions/1/record.docx").data).splitlines()


def test_final_record_of_layout_10_keeps_its_paper(visitor, in_db):
    with in_db:
        version = one(MeetingVersion, meeting_id=1)
        assert (content_in(version)["layout"], is_unchanged(version)) == (10, True)
    assert paper_lines(visitor("feng"), 1) == RELEASED_PAPER.read_text("utf-8").splitlines()


def test_old_draft_with_a_numbered_head_gets_a_summary_and_becomes_final_as_a_table(visitor, in_db):
    clerk = visitor("feng")
    Clerk(clerk, "/meetings/2/minutes").press("都对").press("都没有")
    clerk.fill_in("/meetings/2/confirmation/paper")
    lines = paper_lines(clerk, 2)
    assert (lines[lines.index("地点") + 1], lines[lines.index("主持人") + 1]) == ("榕树头", "温家兴")
    assert "李丽华：因病" in "".join(lines)
    assert in_db(first_error) is None


def test_paper_sheet_gets_its_second_copy_and_an_excessive_deduction_keeps_its_points(visitor, lin, in_db):
    """zhou has typed the paper of judge a. Judge b has handed in a deduction of 35 on a line of 20."""
    path = f"/paper-sheets/{in_db(lambda: code_of(judge_id=1, station_id=1))}"
    assert "第二遍要由另一个人录" in visitor("zhou").open(path)
    lin.fill_in(path, **fields(FULL | {"1": "1.5", "3": "27"}), **{"m1-reason": "门牌缺失"})
    lin.fill_in("/rounds/1", "/rounds/1/advance")
    with in_db:
        # The release itself reaches this result with the same marks.
        results = results_of(valid_set(loaded(1)).id)
        assert [(result.published, result.judges) for result in results] == [(Decimal("93.50"), 5)]
        assert db.session.scalars(select(Mark.points).where(Mark.is_current, Mark.entry == "35")).all() == [0]


def test_published_party_day_keeps_its_answers_and_takes_new_ones(visitor):
    clerk = visitor("feng")
    clerk.fill_in(PARTY_DAY, f"{PARTY_DAY}/reply", answer="attend")
    words = clerk.open(f"{PARTY_DAY}/replies").words
    for row in ("2 参加 1 请假 6 未回复 1 外出", "何炳坤 参加", "冯月好 参加", "麦小苗 请假（值班）"):
        assert row in words
