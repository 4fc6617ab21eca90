"""Periods in years that no plan has."""

import pytest

from xiqiao.calendar.importing.days import part_of_year, planned_days


@pytest.mark.parametrize("cell", ["0001年元旦前", "0000年元旦", "9999年12月"])
def test_year_out_of_range_is_refused_with_a_message(cell):
    with pytest.raises(ValueError, match="年份应在 1900 到 2200 之间"):
        planned_days(cell)
    assert part_of_year(cell) is None
