"""Work that was begun in release 1.21.0 (c7eb3e8e3, schema 0137) is finished after the upgrade.

It was left on 27 December 2026. Rounds 1 to 3 are in 评议, in 公示 and decided. Round 4 is being scored, by a table
with two misread lines, and 东一 has full points for two party days that it did not owe. Records 1 and 2 are of a joint
meeting. Report 1 was answered by 东二 and proposed as project 2. Report 3 was joined to 4, and that to 5. One roster
had an unread column, and another waits to be confirmed.
"""

from pathlib import Path

import pytest

from tests.appraisal import short
from tests.appraisal.rounds import helpers as rounds
from tests.matters.telling import done, edit, finished, load
from tests.meetings.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.helpers import confirm_list
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import member, unit
from tests.support.database import stored_rows
from xiqiao.appraisal.results.computation import compute_results
from xiqiao.appraisal.results.queries import results_of, valid_set
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.matters.calls import reports_to_call
from xiqiao.matters.models import MatterState
from xiqiao.matters.reports.joining import separate
from xiqiao.meetings.records.snapshot import is_unchanged

#: The words of the Word file of record 1 in the release.
RELEASED = Path(__file__).with_name("c7eb3e8e3-record.txt")


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("c7eb3e8e3", engine)) as app:
        yield app


def test_running_round_keeps_its_buttons_and_figure_and_is_told_of_them(lin, in_db):
    assert "东一服务站的系统数据里有现在不该算的部分" in lin.open("/rounds/4").words
    assert "“组织生活”原来是“每处扣 1”" in lin.open("/rounds/short/rubrics/2")
    with in_db:
        short.hand_in_points([0, "好", 67.5], [0, "好", 67.5, 6], [0, "好", 67.5, 6])
        rounds.moved_to(rounds.loaded(4), Stage.DELIBERATING)
        assert short.scores() == [("83.50", 4), ("79.50", 3), ("79.50", 3)]


def test_closed_rounds_keep_their_results_also_when_recomputed(lin, in_db):
    with in_db:
        for round_id in (1, 2):
            compute_results(rounds.loaded(round_id), "重算", **rounds.office())
    for round_id in (1, 2, 3):
        lin.open(f"/rounds/{round_id}")
        with in_db:
            results = results_of(valid_set(rounds.loaded(round_id)).id)
            stars = [(str(result.published), result.computed_star) for result in results]
        assert stars == [("97.50", 5), ("88.50", 4), ("73.50", 3)]


def test_joint_record_stays_as_it_was(visitor, in_db):
    paper = words_of(visitor("feng").client.get("/meetings/1/versions/1/record.docx", buffered=True).data)
    assert paper.split() == RELEASED.read_text("utf-8").split()
    assert in_db(lambda: [is_unchanged(loaded(key).versions[0]) for key in (1, 2)]) == [True, True]


def test_report_that_became_a_project_is_finished_with_it(context):
    assert (load(1).state, load(1).answerer_id) == (MatterState.ESCALATED, unit("东二").id)
    finished(load(2))
    assert load(1).state is MatterState.DONE


def test_chain_of_reports_is_one_group_and_parts_as_it_was_joined(context):
    assert [report.matter_id for report in reports_to_call(done(load(5)))] == [3]
    separate(load(4), edit(load(4)))
    assert [load(key).joined_to_id for key in (3, 4)] == [4, None]


def test_unread_column_is_gone_and_the_waiting_roster_can_be_confirmed(lin, in_db):
    assert "高血压" not in str(in_db(stored_rows))
    confirm_list(lin, in_db, 2)
    assert in_db(lambda: member("卢阿银").phone) == "13900000002"


def test_backup_of_the_release_passes_the_drill(app):
    result = app.test_cli_runner().invoke(args=["backup", "drill"])
    assert result.exit_code == 0, result.output
