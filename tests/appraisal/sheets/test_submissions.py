"""A sheet that is given back to its judge after the close, and what that does to the results."""

from decimal import Decimal

from tests.appraisal.results.helpers import POINTS, closed, marked_again, scored, sheet_of
from tests.appraisal.rounds.helpers import indicator, judge_of, moved_to, office, recused, refused
from xiqiao.appraisal.panel.recusals import note_absence
from xiqiao.appraisal.results.computation import changes_between, compute_results
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.rounds.blockers import blockers
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.marks import MarkEntry, enter_mark
from xiqiao.appraisal.sheets.queries import effective_sheet
from xiqiao.appraisal.sheets.submissions import reopen_sheet, withdraw_reopening
from xiqiao.appraisal.sheets.versions import versions_of


class TestASheetThatIsGivenBackAfterTheClose:
    def test_results_must_be_recomputed_after_a_reopened_sheet_is_resubmitted(self, context):
        round_, (first, *_) = closed()
        again = reopen_sheet(sheet_of(first, "judge-a"), "第 3 项看错了", **office())
        assert (again.number, again.why_again, again.again_by_name) == (2, "第 3 项看错了", "林素芬")
        with refused("还有评分表没有提交：评委a"):
            compute_results(round_, "异议成立", **office())
        with refused("请先撤销退回"):
            recused(round_, first, "judge-a", is_pinned=True)
        marked_again("judge-a", "26")
        changes = [(old.entry, new.entry) for version in versions_of(again) for _, old, new in version.changes]
        assert changes == [("30", "26")]
        assert "请重新计算" in "".join(blockers(round_))
        made = compute_results(round_, "异议成立", **office())
        change = changes_between(valid_set(round_).id, made.id)[0]
        assert (change.old.published, change.new.published) == (Decimal("97.50"), Decimal("96.17"))

    def test_withdrawing_a_reopening_restores_the_original_sheet(self, context):
        round_, (first, *_) = closed()
        sheet = sheet_of(first, "judge-a")
        for _ in range(2):
            again = reopen_sheet(sheet, "第 3 项看错了", **office())
            enter_mark(again, indicator(round_, "3"), MarkEntry("26", "", 1), **office("judge-a"))
            withdraw_reopening(again, "评委住院", **office())
        ((_, old, new),) = versions_of(sheet)[2].changes
        assert (old.entry, new.entry) == ("30", "26"), "it is not compared with the abandoned draft"
        assert sheet_of(first, "judge-a") is sheet
        assert "请重新计算" not in "".join(blockers(round_))
        assert compute_results(round_, "核对", **office()).digest == valid_set(round_).digest
        with refused("还没有再提交"):
            withdraw_reopening(again, "再撤", **office())


def test_reopening_cannot_be_undone_once_results_were_computed_without_the_sheet(context):
    round_, (first, *_) = scored(POINTS)
    judge = judge_of(round_, "judge-b")
    again = reopen_sheet(effective_sheet(first, judge), "交错了站点", **office())
    note_absence(judge, first, "没有去", **office())
    moved_to(round_, Stage.DELIBERATING)
    with refused("已经计算过结果"):
        withdraw_reopening(again, "还是算上", **office())
