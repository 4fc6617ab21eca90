"""打分: one mark at a time, each a version; a sheet is handed in whole, once."""

import pytest

from tests.appraisal.rounds import filled, indicator, judge_of, office, refused, scoring, submitted
from xiqiao.appraisal.inapplicable import declare_inapplicable
from xiqiao.appraisal.rounds.models import RecusalKind, RecusalState
from xiqiao.appraisal.rounds.panel import dismiss_judge
from xiqiao.appraisal.rounds.recusals import note_absence, settle_recusal
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sheets.cards import cards_of, stretch_of
from xiqiao.appraisal.sheets.marks import MarkEntry, begin_sheet, enter_mark
from xiqiao.appraisal.sheets.models import SheetState
from xiqiao.appraisal.sheets.queries import current_marks, stations_to_score
from xiqiao.appraisal.sheets.submissions import reopen_sheet, submit_sheet, take_back, why_not_take_back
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
        settle_recusal(judge, first, RecusalKind.RELATIVE, "近亲属在站里", state=RecusalState.UPHELD, **office())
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

    def test_is_refused_where_the_indicator_does_not_apply(self, round_, sheet):
        declare_inapplicable(sheet.station, indicator(round_[0], "2"), "没有台阶", **office())
        assert stretch_of(cards_of(sheet)) == 1.25
        with refused("不适用，不用打分"):
            enter(round_[0], sheet, "2", "A")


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
    def test_not_on_a_later_day(self, round_):
        from datetime import timedelta

        sheet = submitted(round_[0], round_[1][0], A)
        with refused("提交当天"):
            take_back(sheet, **office(A, now() + timedelta(days=1)))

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
