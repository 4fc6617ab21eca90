"""Released functions on rubrics that the program no longer uses. Only names.txt leads here."""

from collections.abc import Sequence
from dataclasses import replace

from xiqiao.appraisal.rubrics.draft_lines import DraftLine
from xiqiao.appraisal.rubrics.versions import scaled_to_full_weight


def weighted_by_points(lines: Sequence[DraftLine]) -> list[DraftLine]:
    """Discard the weights, and weigh the lines by their full points, scaled to 100."""
    return scaled_to_full_weight([replace(line, weight=None, scaling=None) for line in lines])
