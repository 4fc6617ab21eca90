"""Several days in one cell of a plan."""

import pytest

from xiqiao.imports.cells.plan_dates import day_and_hours


@pytest.mark.parametrize("words", ["", "（每周五晚）", " 19:30"])
@pytest.mark.parametrize("count", [1, 52, 1000])
def test_several_dates_in_one_cell_are_refused(count, words):
    with pytest.raises(ValueError, match="一格里写了几天"):
        day_and_hours("2027/1/8" + "、1/15" * count + words)


def test_invalid_time_range_is_not_reported_as_several_dates():
    with pytest.raises(ValueError, match="结束时间不晚于开始时间"):
        day_and_hours("2027/1/8 上午9-8时")
