"""Dot plot of a round's scores against the thresholds of its stars. Pure."""

from collections import Counter
from collections.abc import Sequence
from decimal import Decimal
from math import ceil, floor
from typing import NamedTuple

from xiqiao.appraisal.rounds.rules import STARS, RoundRules

#: As many dots fit side by side on a phone.
_MOST_COLUMNS = 36


class ScoreDots(NamedTuple):
    """Positions are in per cent of the axis, which begins at `lowest` points."""

    lowest: int
    #: Position and number of dots of each column.
    columns: list[tuple[float, int]]
    #: Position, star and points of each threshold, the lowest first.
    lines: list[tuple[float, str, Decimal]]


def score_dots(scores: Sequence[Decimal], rules: RoundRules) -> ScoreDots | None:
    """Return the plot; None without scores or thresholds. No column reaches across a threshold."""
    stars = sorted((star.threshold, STARS[star.level]) for star in rules.stars if star.threshold is not None)
    if not (scores and stars and rules.asks_threshold):
        return None
    thresholds = [threshold for threshold, _ in stars]
    least, most = floor(min(*scores, *thresholds)), floor(max(*scores, *thresholds)) + 1
    step = ceil((most - least) / _MOST_COLUMNS)

    def middle(score: Decimal) -> Decimal:
        column_start = least + (score - least) // step * step
        start = max([column_start, *(threshold for threshold in thresholds if threshold <= score)])
        end = min([column_start + step, Decimal(most), *(threshold for threshold in thresholds if threshold > score)])
        return (start + end) / 2

    def position(points: Decimal) -> float:
        return round(float(points - least) * 100 / (most - least), 2)

    columns = [(position(points), count) for points, count in sorted(Counter(map(middle, scores)).items())]
    return ScoreDots(least, columns, [(position(threshold), star, threshold) for threshold, star in stars])
