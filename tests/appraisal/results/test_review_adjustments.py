"""加分、减分、一票否决 by the review meeting, at large and by a line of the table."""

from decimal import Decimal

from tests.appraisal.results.helpers import adjustment, closed
from tests.appraisal.rounds.helpers import LINES, indicator, loaded_station, office, refused, rubric_made
from xiqiao.appraisal.results.adjustments import make_adjustment, withdraw_adjustment
from xiqiao.appraisal.results.computation import compute_results
from xiqiao.appraisal.results.models import AdjustmentKind
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.rubrics.draft_lines import DraftLine
from xiqiao.appraisal.rubrics.indicators import IndicatorKind, Scale

ADJUSTMENT_KINDS = (
    DraftLine("6", "加分", "创新做法", IndicatorKind.BONUS, Scale(Decimal("2.5"), per=Decimal(1))),
    DraftLine("7", "否决", "安全事故", IndicatorKind.VETO, Scale(Decimal(0))),
)


def test_withdrawn_adjustment_no_longer_counts_and_cannot_be_withdrawn_again(context):
    round_, (first, *_) = closed()
    made = make_adjustment(first, **adjustment(AdjustmentKind.VETO, None), **office())
    withdraw_adjustment(made, "查无此事", **office())
    assert compute_results(round_, "复核", **office()).digest == valid_set(round_).digest
    with refused("已经撤销"):
        withdraw_adjustment(made, "再撤", **office())


def test_clerk_can_enter_and_withdraw_a_bonus_through_the_forms(in_db, visitor):
    in_db(closed)
    clerk = visitor("zhou")
    action = "/rounds/1/review/adjustments/new"
    page = clerk.open(action)
    assert "站点标识" not in page, "only lines of the table for a bonus"
    form_values = {"station_id": "1", "points": "1", "reason": "创新做法", "minute": "纪要3号"}
    empty = clerk.submit(page, action, status=422, minute="")
    for sentence in ("请填写分值", "请写明事由", "请写明会议纪要编号"):
        assert sentence in empty
    for wrong in ({"points": "0"}, {"points": "很多"}, {"station_id": "999"}):
        clerk.submit(page, action, **form_values | wrong, status=422)
    clerk.submit(page, action, status=303, **form_values)
    assert "加分 1 分：创新做法（纪要 纪要3号）" in clerk.open("/stations/1/star"), "it is computed at once"
    clerk.fill_in("/rounds/1/review/adjustments/1/withdrawal", reason="重复登记")
    assert "已撤销：重复登记" in clerk.open("/rounds/1")
    in_db(lambda: make_adjustment(loaded_station(2), **adjustment(), **office()))
    clerk.submit(page, action, status=303, **form_values)
    assert "第 3 次计算以后" in clerk.open("/stations/1/star"), "results that were outdated wait for the office"


def test_bonus_is_refused_if_it_exceeds_the_maximum_or_does_not_fit_the_step_size(context):
    round_, (first, other, _) = closed(rubric=rubric_made(*LINES, *ADJUSTMENT_KINDS, name="有加分项的考评表"))

    def give(points, station=first, kind=AdjustmentKind.BONUS, number="6"):
        return make_adjustment(station, **adjustment(kind, points), indicator=indicator(round_, number), **office())

    for points, refusal in (("0.7", "加分按 1 分一档，加满填 2.5。"), ("4.37", "“创新做法”最多 2.5 分。")):
        with refused(refusal):
            give(points)
    made = give("2")
    with refused("“创新做法”最多 2.5 分，已经登记 2 分。"):
        give("1")
    assert give("0.5").indicator.number == "6"
    give("2", other)
    withdraw_adjustment(made, "重复登记", **office())
    give("2")
    assert give("3", kind=AdjustmentKind.VETO, number="7").points == 0
