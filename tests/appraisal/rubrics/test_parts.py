"""The names of lines, and what the sum of a scaled table counts."""

from decimal import Decimal

import pytest

from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.rubrics.parts import has_one_scale, line_names, scaling_text


@pytest.mark.parametrize(
    ("points_and_weights", "text"),
    [
        ([(60, 42), (40, 28)], "× 70%"),
        ([(30, "37.5"), (50, "62.5")], "× 125%"),
        ([(30, 20), (60, 40)], "÷ 90 × 60"),
        ([(30, "23.34"), (30, "23.33"), (30, "23.33")], None),
        ([(100, 60), (100, 40)], None),
    ],
)
def test_indicators_share_one_scaling_factor_unless_weighted_differently(points_and_weights, text):
    lines = [Indicator(most=Decimal(most), weight=Decimal(weight)) for most, weight in points_and_weights]
    assert (scaling_text(lines) if has_one_scale(lines) else None) == text


@pytest.mark.parametrize(
    ("lines", "names"),
    [
        ("阵地/活动室/设施 阵地/书屋/设施 阵地/书屋/开放", "活动室：设施 书屋：设施 开放"),
        ("一、阵地//制度 二、服务//制度", "阵地：制度 服务：制度"),
        ("阵地/管理/制度 服务/管理/制度 服务/代办/制度", "阵地：管理：制度 服务：管理：制度 代办：制度"),
        ("阵地//制度 阵地//制度", "制度 制度"),
    ],
)
def test_repeated_titles_get_the_headings_that_tell_them_apart(lines, names):
    levels = [line.split("/") for line in lines.split()]
    indicators = [Indicator(heading=first, subheading=second, title=third) for first, second, third in levels]
    assert list(line_names(indicators).values()) == names.split()
