"""Released names about rubrics that the program no longer uses. Only names.txt leads here."""

import re
from collections.abc import Sequence
from dataclasses import replace

from xiqiao.appraisal.rubrics.draft_lines import DraftLine
from xiqiao.appraisal.rubrics.indicators import ADJUSTMENT_KINDS, Gathering
from xiqiao.appraisal.rubrics.versions import new_indicator, scaled_to_full_weight
from xiqiao.appraisal.sheets.cards import IndicatorCard
from xiqiao.appraisal.sheets.marks import MarkEntry


def weighted_by_points(lines: Sequence[DraftLine]) -> list[DraftLine]:
    """Discard the weights, and weigh the lines by their full points, scaled to 100."""
    return scaled_to_full_weight([replace(line, weight=None, scaling=None) for line in lines])


#: Figures in a criterion, as far as a pattern can tell them. The first alternative is a number in digits (2, 0.5). The
#: second is a Chinese numeral before 分 (扣半分, 扣两分); it also matches 十分满意, and misses 缺两项.
FIGURES = re.compile(r"\d+(?:\.\d+)?|[半一二两三四五六七八九十]+(?=分)")


def preview_card(line: DraftLine) -> IndicatorCard | None:
    """Return a line of a new table as judges will see it; None if they do not mark it, or it is not settled yet."""
    if line.lacks_points or line.is_unclear or line.kind in ADJUSTMENT_KINDS or line.gathering is Gathering.OFFICE:
        return None
    return IndicatorCard(new_indicator(line.row, line.as_stored), MarkEntry())
