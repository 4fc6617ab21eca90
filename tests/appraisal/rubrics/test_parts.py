"""What the sum of a scaled table counts."""

from decimal import Decimal

import pytest

from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.rubrics.parts import has_one_scale, scaling_text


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
