"""打分: one mark at a time, each a version; a sheet is handed in whole, once."""

from datetime import timedelta

import pytest

from tests.appraisal.rounds import (
    LINES,
    filled,
    indicator,
    judge_of,
    office,
    recused,
    refused,
    rubric_made,
    scoring,
    submitted,
)
from xiqiao.appraisal.inapplicable import declare_inapplicable
from xiqiao.appraisal.rounds.panel import dismiss_judge
from xiqiao.appraisal.rounds.recusals import note_absence
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.models import Category
from xiqiao.appraisal.sheets.cards import cards_of, points_so_far, scaling_factor
from xiqiao.appraisal.sheets.day_lines import day_lines
from xiqiao.appraisal.sheets.entries import save_entries
from xiqiao.appraisal.sheets.marks import MarkEntry, begin_sheet, enter_mark
from xiqiao.appraisal.sheets.models import SheetState
from xiqiao.appraisal.sheets.queries import current_marks, inapplicable_ids
from xiqiao.appraisal.sheets.seats import stations_to_score
from xiqiao.appraisal.sheets.shared_marks import collect_mark
from xiqiao.appraisal.sheets.sheet_paper import score_sheet_paper
from xiqiao.appraisal.sheets.submissions import (
    reopen_sheet,
    submit_sheet,
    take_back,
    why_not_take_back,
    withdraw_reopening,
)
from xiqiao.core.clock import now

A = "judge-a"


@pytest.fixture
def round_(context):
    return scoring()


def enter(round_, sheet, number, entry, drawn_from=0, **more):
    return enter_mark(sheet, indicator(round_, number), MarkEntry(entry, drawn_from=drawn_from, **more), **office(A))


@pytest.fixture
def sheet(round_):
    return begin_sheet(round_[1][0], judge_of(round_[0], A), at=now())


class TestASheet:
    def test_is_not_begun_where_the_judge_stands_aside_or_was_not(self, round_):
        round_, (first, second, third) = round_
        judge = judge_of(round_, A)
        recused(round_, first, A)
        note_absence(judge, second, "大雨", **office())
        for station, word in ((first, "回避"), (second, "没有到")):
            with refused(word):
                begin_sheet(station, judge, at=now())
        assert [each.id for each in stations_to_score(judge)] == [third.id]


class TestAMark:
    def test_is_a_new_version_also_if_its_reason_alone_changes(self, round_, sheet):
        enter(round_[0], sheet, "3", "20")
        mark = enter(round_[0], sheet, "3", "20", drawn_from=1, reason="资料不全")
        assert (mark.number, current_marks(sheet.id)[mark.indicator_id]) == (2, mark)
        assert enter(round_[0], sheet, "3", "20", drawn_from=2, reason="资料不全") is mark, "nothing changed"

    def test_that_is_removed_counts_no_more_and_may_overtake_the_first(self, round_, sheet):
        enter(round_[0], sheet, "3", "20")
        enter(round_[0], sheet, "3", "", drawn_from=1, reason="长" * 301)
        assert [card.mark for card in cards_of(sheet)] == [None] * 5
        assert enter(round_[0], sheet, "2", "", overtakes=True).number == 1
        assert enter(round_[0], sheet, "5", "", attempt="a").number == 1
        with refused("请填写数字"):
            enter(round_[0], sheet, "1", "")

    def test_is_refused_where_the_indicator_does_not_apply(self, round_, sheet):
        declare_inapplicable(sheet.station, indicator(round_[0], "2"), "没有台阶", **office())
        enter(round_[0], sheet, "3", "20")
        assert (scaling_factor(cards_of(sheet)), points_so_far(cards_of(sheet))) == (1.25, 25)
        assert scaling_factor(cards_of(filled(round_[0], round_[1][1], A, {}))) == 1, "at another station"
        assert inapplicable_ids(round_[1][1].id) == set()
        *_, table, total, _ = score_sheet_paper(sheet).blocks
        assert [row[3:] for row in table.rows[:2]] == [("—", "没评", ""), ("—", "不适用", "没有台阶")]
        assert total.text == "合计：25.00 分（不适用的项目已折算）"
        assert [line.cards[1].is_asked for line in day_lines(sheet.judge.account_id)] == [False, True, True]
        with refused("不适用，不用打分"):
            enter(round_[0], sheet, "2", "A")

    def test_is_refused_for_an_indicator_of_another_table(self, round_, sheet):
        first, _, _, survey, _ = rubric_made(*LINES, name="另一份", category=Category.PARK).indicators
        with refused("不在这一轮的指标表里"):
            enter_mark(sheet, first, MarkEntry("0"), **office(A))
        with refused("不是集体采集的指标"):
            collect_mark(sheet.station, survey, "8,1", second_name="周小敏", **office())

    def test_is_refused_once_the_judge_stands_aside(self, round_, sheet):
        recused(round_[0], sheet.station, A)
        with refused("您在东一服务站回避"):
            enter(round_[0], sheet, "3", "20")

    def test_is_refused_outside_the_indicator_that_is_looked_at_again(self, round_):
        sheet = reopen_sheet(submitted(round_[0], round_[1][0], A), "异议", only=indicator(round_[0], "3"), **office())
        entries = {1: MarkEntry("1", "门牌", 1), 3: MarkEntry("30", drawn_from=1)}
        assert list(save_entries(sheet, entries, is_form=False, **office(A))) == [1]
        assert [mark.number for mark in current_marks(sheet.id).values()] == [1] * 4


class TestHandingIn:
    def test_needs_the_reason_of_a_deduction(self, round_):
        sheet = filled(round_[0], round_[1][0], A, {})
        enter(round_[0], sheet, "1", "1", drawn_from=1)
        with refused("扣分要写明原因"):
            submit_sheet(sheet, drawn_from=sheet.version, **office(A))

    @pytest.mark.parametrize("stage", [Stage.DELIBERATING, Stage.STOPPED])
    def test_is_over_once_scoring_is(self, round_, stage):
        sheet = filled(round_[0], round_[1][0], A, {})
        round_[0].stage = stage
        with refused("现在不能打分"):
            submit_sheet(sheet, drawn_from=sheet.version, **office(A))
        assert sheet.state is SheetState.DRAFT


class TestAgain:
    def test_not_on_a_later_day_nor_after_the_close(self, round_):
        sheet = submitted(round_[0], round_[1][0], A)
        with refused("提交当天"):
            take_back(sheet, **office(A, now() + timedelta(days=1)))
        round_[0].stage = Stage.DELIBERATING
        with refused("现在不能打分"):
            take_back(sheet, **office(A))

    def test_is_for_the_sheet_that_counts(self, round_, sheet):
        with refused("只能撤销退回以后"):
            withdraw_reopening(sheet, "没有退回过", **office())
        again = reopen_sheet(submitted(round_[0], sheet.station, A), "评委本人撤回", **office())
        assert again.is_returned, "whatever the reason says"
        for stale in (sheet, again):
            assert why_not_take_back(stale, now()) == "这张评分表没有提交，不用撤回。"
            with refused("只能退回已经提交的"):
                reopen_sheet(stale, "再退", **office())
        with refused("不能再改"):
            submit_sheet(sheet, drawn_from=sheet.version, **office(A))
        submit_sheet(again, drawn_from=again.version, **office(A))
        with refused("只能撤销退回以后"):
            withdraw_reopening(again, "迟了", **office())
        round_[0].stage = Stage.STOPPED
        with refused("现在不能打分"):
            withdraw_reopening(again, "迟了", **office())

    def test_not_by_who_could_not_hand_it_in_again(self, round_):
        """What a judge handed in before leaving counts: nobody would owe the sheet, and it would be gone."""
        sheet = submitted(round_[0], round_[1][0], A)
        assert why_not_take_back(sheet, now()) is None
        dismiss_judge(judge_of(round_[0], A), "调离", **office())
        assert why_not_take_back(sheet, now()) == "您已不在这一轮的评审组里。"
        with refused("已不在这一轮的评审组"):
            take_back(sheet, **office(A))
        with refused("退回以后没有人能改"):
            reopen_sheet(sheet, "看错", **office())
