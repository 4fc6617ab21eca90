"""未提交名单 for the chair and the office; sending back; and never a mark before the close."""

import re
from datetime import timedelta

import pytest

from tests.appraisal.papers import copied
from tests.appraisal.rounds.helpers import (
    all_submitted,
    at_hand,
    divided,
    filled,
    indicator,
    judge_of,
    loaded,
    loaded_station,
    office,
    refused,
    scoring,
    submitted,
)
from tests.support.log import log_entries
from xiqiao.appraisal.panel.actions import dismiss_judge
from xiqiao.appraisal.results.case_reader import case_of
from xiqiao.appraisal.results.progress import grid_of, progress_of
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.shared_marks.actions import collect_mark
from xiqiao.appraisal.sheets.marks import MarkEntry, enter_mark
from xiqiao.appraisal.sheets.queries import current_marks, effective_sheet
from xiqiao.appraisal.sheets.seats import why_not_score
from xiqiao.appraisal.sheets.submissions import reopen_sheet, withdraw_reopening, withdraw_sheet


@pytest.fixture
def handed_in(in_db):
    """Sheet 1, of 评委b at station 1. The id of each indicator is its number."""
    with in_db:
        round_, stations = scoring()
        submitted(round_, stations[0], "judge-b", {"3": "27.5"})


@pytest.mark.usefixtures("handed_in")
class TestProgress:
    def test_progress_page_lists_returned_sheets_first_and_shows_no_marks(self, visitor, in_db):
        with in_db:
            round_, (station,) = at_hand(1, [1])
            reopen_sheet(submitted(round_, station, "judge-c"), "看错", **office())
            submitted(round_, station, "judge-d")
            filled(round_, station, "judge-e", {})
        for login in ("lin", "judge-a"):
            page = visitor(login).open("/rounds/1/progress")
            assert re.findall("评委(.) 东一", page.words) == ["c", "d", "b"]
            assert "27.5" not in page

    def test_audit_log_hides_scoring_progress_until_scoring_closes(self, visitor, in_db):
        """Marks stand there as digests, but who marks and hands in when is progress too."""
        in_db(lambda: copied(loaded_station(1), "judge-c", "zhou"))
        ashen = visitor("ashen")
        for path in ("/log", "/log?act=sheet.submitted", "/log?actor=评委b", "/log?thing=score_sheet+1"):
            assert "提交了" not in ashen.open(path), path
        assert "评委c" not in ashen.open("/log?act=paper_sheet.entered").words
        in_db(lambda: setattr(loaded(1), "stage", Stage.DELIBERATING))
        assert "提交了" in ashen.open("/log?act=sheet.submitted")
        assert "评委c" in ashen.open("/log?act=paper_sheet.entered").words

    def test_progress_page_offers_reopening_until_the_round_is_over(self, visitor, in_db):
        for stage in (Stage.DELIBERATING, Stage.STOPPED):
            with in_db:
                loaded(1).stage = stage
            assert ("/reopening" in visitor("judge-a").open("/rounds/1/progress")) is (stage is not Stage.STOPPED)


@pytest.mark.usefixtures("handed_in")
class TestSendingBack:
    def test_chair_must_give_a_reason_to_reopen_a_sheet_or_undo_the_reopening(self, visitor, in_db):
        path, progress = "/rounds/1/sheets/1/reopening", "/rounds/1/progress"
        visitor("judge-b").open(path, status=403)
        chair = visitor("judge-a")
        page = chair.open(path)
        assert "27.5" not in page
        assert "请写明为什么退回" in chair.submit(page, path, reason="", status=422)
        chair.submit(page, path, reason="漏看了公开栏", status=303)
        assert "评委a退回：漏看了公开栏" in visitor("judge-b").open("/sheets/day")
        own = visitor("judge-b").open("/sheets/1")
        assert "漏看了公开栏" in own
        assert own.form("/sheets/1")["fields"]["m3-entry"] == "27.5"
        withdrawal = "/rounds/1/sheets/2/reopening/withdrawal"
        assert withdrawal in chair.open(progress)
        assert withdrawal not in visitor("zhou").open(progress)
        assert [progress in each.open("/rounds/1") for each in (chair, visitor("zhou"))] == [True, False]
        chair.fill_in(withdrawal, reason="", status=422)
        chair.fill_in(withdrawal, reason="评委住院")
        assert withdrawal not in chair.open(progress)
        last = in_db(lambda: log_entries()[-1].details)
        assert "评委住院" in last


def test_missing_shared_marks_are_tracked_separately_for_stations_with_the_same_name(context):
    round_, (first, second, _) = scoring()
    first.name = second.name = "党群服务站"
    collect_mark(second, indicator(round_, "4"), "8,1", second_name="周小敏", **office())
    assert list(progress_of(round_).uncollected) == [first, loaded_station(3)]


class TestASheetThatAJudgeWithdrewAndCannotFinish:
    """Fell ill, or left, before handing it in again."""

    @pytest.mark.parametrize("went", ["ill", "left"])
    def test_withdrawn_sheet_can_be_restored_if_its_judge_cannot_finish(self, context, went):
        round_, (station,) = scoring("东一")
        judge = judge_of(round_, "judge-b")
        sheet = submitted(round_, station, "judge-b")
        again = withdraw_sheet(sheet, **office("judge-b"))
        enter_mark(again, indicator(round_, "3"), MarkEntry("1", version=1), **office("judge-b"))
        with refused("由本人再提交"):
            withdraw_reopening(again, "评委住院", **office())
        if went == "left":
            dismiss_judge(judge, "住院", **office())
        else:
            again.began_at -= timedelta(days=1)
        withdraw_reopening(again, "评委住院", **office())
        assert list(case_of(round_).stations[0].sheets) == [judge.letter]
        assert sheet.is_effective

    def test_withdrawn_sheet_blocks_closing_and_is_restored_at_once_if_nothing_differs(self, context):
        round_, (station,) = scoring("东一")
        all_submitted(round_, [station])
        sheet = effective_sheet(station, judge_of(round_, "judge-b"))
        again = withdraw_sheet(sheet, **office("judge-b"))
        assert "1 张评分表未提交：评委b 1。" in "".join(blockers(round_))
        mark = current_marks(again.id)[indicator(round_, "3").id]
        for version, entry in ((1, "1"), (2, mark.entry)):
            enter_mark(again, indicator(round_, "3"), MarkEntry(entry, mark.reason, version), **office("judge-b"))
        withdraw_reopening(again, "点错了", **office())
        assert (sheet.is_effective, progress_of(round_).owed) == (True, [])


def test_progress_grid_lists_fully_scored_stations_last(context):
    round_, (first, second) = scoring("东一", "东二")
    all_submitted(round_, [first])
    assert [row.station for row in grid_of(round_, progress_of(round_)).rows] == [second, first]


def test_progress_grid_has_empty_cells_for_judges_of_other_teams(context):
    round_, (first, *_) = divided(Stage.SCORING)
    submitted(round_, first, next(judge.account.login for judge in round_.judges if not why_not_score(first, judge)))
    cells = grid_of(round_, progress_of(round_)).rows[0].cells
    assert sorted(cells) == [("", False, False)] * 2 + [("", False, True)] + [("未提交", True, False)] * 2


def test_each_team_has_its_own_table_without_empty_cells(context):
    round_, stations = divided(Stage.SCORING)
    assert [table.title for table in grid_of(round_, progress_of(round_)).tables] == [""], "teams of earlier releases"
    for station, team in zip(stations, (2, None, 1), strict=True):
        station.team = team
    tables = grid_of(round_, progress_of(round_)).tables
    assert [(table.title, [row.station for row in table.rows]) for table in tables] == [
        ("第 1 组", [stations[2]]),
        ("第 2 组", [stations[0]]),
        ("还没有分组的站点", [stations[1]]),
    ]
    for table in tables:
        assert all(cell.is_owed for row in table.rows for cell in row.cells)
        assert table.owed_counts == [1, 1, 1]
