"""A station reads its star: means and reasons without names."""

import re
from types import SimpleNamespace

from tests.appraisal.rounds.helpers import JUDGES, filled, indicator, office, scoring
from tests.appraisal.stars.helpers import STAR
from xiqiao.appraisal.objections.indicator_lines import distinct_reasons, reasons_of
from xiqiao.appraisal.sheets.marks import MarkEntry, enter_mark
from xiqiao.appraisal.sheets.submissions import submit_sheet
from xiqiao.core.clock import now


def test_station_staff_see_mean_marks_without_judge_names(visitor, notice_up):
    page = visitor("feng").open(STAR)
    assert (
        "扣分项（2） 扣分 得分 3 党员作用 8 22 / 30 提异议 ：党员作用 4 满意度 1.5 8.5 / 10 提异议 ：满意度"
        " 总分 5 名评委，去掉一个最高分和一个最低分，其余 3 名平均，不显示是谁评的 90.50 未扣分项（3） 得分"
    ) in page.words.replace("指标 ", "")
    assert not re.search("评委[a-e]", page.html)
    assert "评委 A" not in page.html.partition("计分说明")[0], "letters stand in what was published alone"
    assert 'id="i3"' in page.html


def test_comment_on_a_perfect_mark_is_not_listed_as_a_reason_for_deduction(context):
    round_, (station, *_) = scoring("东一")
    first = indicator(round_, "1")
    for login, entry in zip(JUDGES, ("0", "1", "0"), strict=False):
        sheet = filled(round_, station, login, {"1": entry})
        if entry == "0":
            enter_mark(sheet, first, MarkEntry("0", "缺标识", version=1), **office(login))
        submit_sheet(sheet, version=sheet.version, **office(login))
    letters = [judge.letter for judge in round_.judges]
    result = SimpleNamespace(station_id=station.id, counted_letters=letters)
    assert reasons_of(SimpleNamespace(made_at=now()), result) == {first.id: ["现场看到"]}
    assert not reasons_of(SimpleNamespace(made_at=round_.made_at), result), "of earlier results"


def test_reason_that_another_judge_gives_too_is_listed_once():
    reasons = ["门锁着；无人", "门锁着", "缺“党务”、缺“电话”", "缺“电话”", "缺“党务”、缺“电话”", "门锁着很久"]
    assert distinct_reasons(reasons) == ["缺“党务”、缺“电话”", "门锁着很久", "门锁着；无人"]
