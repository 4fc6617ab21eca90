"""加分、减分、一票否决 by the review meeting, at large and by a line of the table."""

from decimal import Decimal

import pytest

from tests.appraisal.results import adjustment, closed
from tests.appraisal.rounds import LINES, indicator, office, refused, rubric_made
from xiqiao.appraisal.results.adjustments import make_adjustment, withdraw_adjustment
from xiqiao.appraisal.results.computation import compute_results, valid_set
from xiqiao.appraisal.results.models import AdjustmentKind
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.rubrics.drafts import DraftLine
from xiqiao.appraisal.rubrics.indicators import IndicatorKind, Scale

ADJUSTMENT_KINDS = (
    DraftLine("6", "加分", "创新做法", IndicatorKind.BONUS, Scale(Decimal("2.5"), per=Decimal(1))),
    DraftLine("7", "否决", "安全事故", IndicatorKind.VETO, Scale(Decimal(0))),
)


class TestBonusAndMalus:
    def test_count_no_more_once_withdrawn(self, context):
        round_, (first, *_) = closed()
        made = make_adjustment(first, *adjustment(AdjustmentKind.VETO, None), **office())
        withdraw_adjustment(made, "查无此事", **office())
        results = compute_results(round_, "复核", **office())
        assert results.digest == valid_set(round_).digest
        with refused("已经撤销"):
            withdraw_adjustment(made, "再撤", **office())

    def test_stand_once_the_stars_are_decided(self, context):
        _, (station, *_) = closed()
        made = make_adjustment(station, *adjustment(), **office())
        station.round.stage = Stage.DECIDED
        with refused("不能办理评审"):
            withdraw_adjustment(made, "查无此事", **office())


def test_a_bonus_is_entered_and_withdrawn_on_pages(in_db, visitor):
    round_ = in_db(lambda: closed()[0].id)
    clerk = visitor("zhou")
    action = f"/rounds/{round_}/review/adjustments/new"
    page = clerk.open(action)
    assert "站点标识" not in page, "only lines of the table for a bonus"
    form_values = {
        "station_id": page.first_choice("station_id"),
        "points": "1",
        "reason": "创新做法",
        "minute": "纪要3号",
    }
    empty = clerk.submit(page, action, status=422, minute="")
    for sentence in ("请填写分值", "请写明事由", "请写明会议纪要编号"):
        assert sentence in empty
    for wrong in ({"points": "0"}, {"points": "很多"}, {"station_id": "999"}, {"reason": ""}):
        answer = clerk.submit(page, action, **{**form_values, **wrong})
        assert answer.status == 422, wrong
    clerk.submit(page, action, status=303, **form_values)
    assert "创新做法" in clerk.open(f"/rounds/{round_}")
    withdrawal = f"/rounds/{round_}/review/adjustments/1/withdrawal"
    clerk.fill_in(withdrawal, reason="重复登记")
    assert "已撤销：重复登记" in clerk.open(f"/rounds/{round_}")


def reviewed():
    return closed(rubric=rubric_made(*LINES, *ADJUSTMENT_KINDS, name="有加分项的指标表"))


class TestALineOfTheTable:
    @pytest.fixture
    def line(self, context):
        self.round_, (self.station, self.other, _) = reviewed()
        return indicator(self.round_, "6")

    def give(self, line, points, station=None):
        facts = (AdjustmentKind.BONUS, Decimal(points), "创新做法", "纪要3号", line)
        return make_adjustment(station or self.station, *facts, **office())

    def test_gives_so_much_each_time(self, line):
        with refused(r"加分按 1 分一档，加满填 2.5。"):
            self.give(line, "0.7")

    def test_gives_no_more_than_its_points_in_all(self, line):
        with refused(r"“创新做法”最多 2.5 分。"):
            self.give(line, "4.37")
        self.give(line, "2")
        with refused(r"“创新做法”最多 2.5 分，已经登记 2 分。"):
            self.give(line, "1")

    def test_has_its_points_for_each_station_and_has_them_again_once_withdrawn(self, line):
        adjustment = self.give(line, "2")
        self.give(line, "2", self.other)
        withdraw_adjustment(adjustment, "重复登记", **office())
        self.give(line, "2")

    def test_has_no_points_where_it_is_a_veto(self, line):
        said = (AdjustmentKind.VETO, Decimal(3), "亡人事故", "纪要3号", indicator(self.round_, "7"))
        assert make_adjustment(self.station, *said, **office()).points == 0
