"""Released names about rubrics that the program no longer uses. Only names.txt leads here."""

import re
from collections.abc import Sequence
from dataclasses import replace

from xiqiao.appraisal.rubrics.draft_lines import DraftLine
from xiqiao.appraisal.rubrics.versions import scaled_to_full_weight


def weighted_by_points(lines: Sequence[DraftLine]) -> list[DraftLine]:
    """Discard the weights, and weigh the lines by their full points, scaled to 100."""
    return scaled_to_full_weight([replace(line, weight=None, scaling=None) for line in lines])


#: Figures in a criterion, as far as a pattern can tell them. The first alternative is a number in digits (2, 0.5). The
#: second is a Chinese numeral before 分 (扣半分, 扣两分); it also matches 十分满意, and misses 缺两项.
FIGURES = re.compile(r"\d+(?:\.\d+)?|[半一二两三四五六七八九十]+(?=分)")
