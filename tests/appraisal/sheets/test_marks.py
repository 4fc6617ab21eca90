"""打分: one mark at a time, each a version; a sheet is handed in whole, once."""

from datetime import timedelta

import pytest

from tests.appraisal.rounds.helpers import (
    LINES,
    indicator,
    judge_of,
    loaded,
    loaded_station,
    office,
    recused,
    refused,
    rubric_made,
    scoring,
    submitted,
)
from xiqiao.appraisal.judging.day_lines import judges_day
from xiqiao.appraisal.panel.actions import dismiss_judge
from xiqiao.appraisal.panel.recusals import note_absence
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.models import Category
from xiqiao.appraisal.shared_marks.actions import collect_mark
from xiqiao.appraisal.sheets.cards import cards_of, points_so_far, scaling_factor
from xiqiao.appraisal.sheets.entries import save_entries
from xiqiao.appraisal.sheets.inapplicable import declare_inapplicable
from xiqiao.appraisal.sheets.marks import MarkEntry, begin_sheet, enter_mark
from xiqiao.appraisal.sheets.models import MarkOrigin
from xiqiao.appraisal.sheets.papers import score_sheet_paper
from xiqiao.appraisal.sheets.queries import current_marks, inapplicable_ids
from xiqiao.appraisal.sheets.seats import stations_to_score
from xiqiao.appraisal.sheets.submissions import (
    reopen_sheet,
    submit_sheet,
    why_not_withdraw,
    withdraw_reopening,
    withdraw_sheet,
)
from xiqiao.core.clock import now

A = "judge-a"


def enter(sheet, number, entry, **more):
    return enter_mark(sheet, indicator(sheet.station.round, number), MarkEntry(entry, **more), **office(A))


@pytest.fixture
def sheet(station):
    """A draft without marks."""
    return begin_sheet(station, judge_of(station.round, A), at=now())


@pytest.fixture
def handed_in(station):
    return submitted(station.round, station, A)


class TestASheet:
    def test_recused_or_absent_judge_cannot_begin_a_sheet(self, context):
        round_, (first, second, third) = scoring()
        judge = judge_of(round_, A)
        recused(round_, first, A)
        note_absence(judge, second, "大雨", **office())
        for station, word in ((first, "回避"), (second, "没有到")):
            with refused(word):
                begin_sheet(station, judge, at=now())
        assert [each.id for each in stations_to_score(judge)] == [third.id]


class TestAMark:
    def test_mark_can_be_cleared_even_before_it_has_reached_the_server(self, sheet):
        enter(sheet, "3", "20")
        enter(sheet, "3", "", version=1, reason="长" * 301)
        assert [card.mark for card in cards_of(sheet)] == [None] * 5
        assert enter(sheet, "2", "", overtakes=True).number == 1
        assert enter(sheet, "5", "", attempt="a").number == 1
        with refused("请填写数字"):
            enter(sheet, "1", "")

    def test_inapplicable_indicator_takes_no_mark_and_the_total_is_rescaled(self, station, sheet):
        declare_inapplicable(station, indicator(station.round, "2"), "没有台阶", **office())
        with refused("不适用，不用打分"):
            enter(sheet, "2", "A")
        enter(sheet, "3", "20")
        assert (scaling_factor(cards_of(sheet)), points_so_far(cards_of(sheet))) == (1.25, 25)
        other = begin_sheet(loaded_station(2), sheet.judge, at=now())
        assert (scaling_factor(cards_of(other)), inapplicable_ids(2)) == (1, set())
        *_, table, total, _ = score_sheet_paper(sheet).blocks
        assert [row[3:] for row in table.rows[:2]] == [("—", "未评", ""), ("—", "不适用", "没有台阶")]
        assert total.text == "合计：25.00 分（不适用的项目已折算）"
        assert [line.cards[1].is_asked for line in judges_day(sheet.judge.account_id).lines] == [False, True, True]

    def test_mark_for_an_indicator_of_another_rubric_is_refused(self, station, sheet):
        first, _, _, survey, _ = rubric_made(*LINES, name="另一份", category=Category.PARK).indicators
        with refused("不在这一轮的考评表里"):
            enter_mark(sheet, first, MarkEntry("0"), **office(A))
        with refused("不是统一核查项"):
            collect_mark(station, survey, "8,1", second_name="周小敏", **office())

    def test_mark_is_refused_once_the_judge_is_recused(self, station, sheet):
        recused(station.round, station, A)
        with refused("您在东一服务站回避"):
            enter(sheet, "3", "20")

    def test_sheet_reopened_for_one_indicator_refuses_marks_for_the_others(self, station, handed_in):
        sheet = reopen_sheet(handed_in, "异议", only=indicator(station.round, "3"), **office())
        entries = {1: MarkEntry("1", "门牌", 1), 3: MarkEntry("30", version=1)}
        assert list(save_entries(sheet, entries, is_form=False, **office(A))) == [1]
        assert [mark.number for mark in current_marks(sheet.id).values()] == [1] * 4


def test_sheet_cannot_be_submitted_for_the_first_time_after_scoring_ends(station, sheet):
    for stage in (Stage.DELIBERATING, Stage.STOPPED):
        station.round.stage = stage
        with refused("现在不能打分"):
            submit_sheet(sheet, version=sheet.version, **office(A))


class TestWithdrawingAndReturning:
    def test_submission_can_be_withdrawn_until_closing_but_a_typed_paper_only_on_its_day(self, station, handed_in):
        tomorrow = now() + timedelta(days=1)
        assert why_not_withdraw(handed_in, tomorrow) is None
        handed_in.origin = MarkOrigin.PAPER
        assert why_not_withdraw(handed_in, now()) is None
        with refused("录入当天"):
            withdraw_sheet(handed_in, **office(A, tomorrow))
        station.round.stage = Stage.DELIBERATING
        with refused("现在不能打分"):
            withdraw_sheet(handed_in, **office(A))

    def test_only_the_effective_submitted_sheet_can_be_withdrawn_or_reopened(self, station, sheet):
        with refused("只能撤销退回以后"):
            withdraw_reopening(sheet, "没有退回过", **office())
        again = reopen_sheet(submitted(station.round, station, A), "评委本人撤回", **office())
        assert again.is_returned, "whatever the reason says"
        for stale in (sheet, again):
            assert why_not_withdraw(stale, now()) == "这张评分表没有提交，不用撤回。"
            with refused("只能退回已经提交的"):
                reopen_sheet(stale, "再退", **office())
        with refused("不能再改"):
            submit_sheet(sheet, version=sheet.version, **office(A))
        submit_sheet(again, version=again.version, **office(A))
        with refused("只能撤销退回以后"):
            withdraw_reopening(again, "迟了", **office())
        station.round.stage = Stage.STOPPED
        with refused("现在不能打分"):
            withdraw_reopening(again, "迟了", **office())

    def test_sheet_cannot_be_withdrawn_or_reopened_once_the_judge_has_left(self, handed_in):
        """What a judge handed in before leaving counts: nobody would owe the sheet, and it would be gone."""
        dismiss_judge(judge_of(loaded(1), A), "调离", **office())
        with refused("已不在这一轮的评审组"):
            withdraw_sheet(handed_in, **office(A))
        with refused("退回以后没有人能改"):
            reopen_sheet(handed_in, "看错", **office())
