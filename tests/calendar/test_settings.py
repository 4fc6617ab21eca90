"""Days of commemoration at the ends of a month and a year."""

import pytest

from xiqiao.calendar.year_day import YearDay


def test_a_commemoration_lies_between_the_first_and_the_last_day_of_a_year():
    assert [YearDay().parse(text) for text in ("1/1", "12-31")] == ["01-01", "12-31"]
    for text in ("农历0-1", "1-0", "4-31"):
        with pytest.raises(ValueError, match="请写成"):
            YearDay().parse(text)
