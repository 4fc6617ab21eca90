"""Buttons with which judges mark a line."""

from dataclasses import dataclass
from decimal import Decimal
from math import ceil

from xiqiao.appraisal.rubrics.entries import normal_entry, points_of
from xiqiao.appraisal.rubrics.indicators import IndicatorKind, Scale, points_text

#: An indicator with more possible answers gets a text field instead of buttons.
MOST_BUTTONS = 11


@dataclass(frozen=True)
class MarkChoice:
    """Button for an answer."""

    entry: str
    label: str
    points: Decimal


def choices_of(kind: IndicatorKind, scale: Scale) -> list[MarkChoice]:
    """Return the buttons of a line; none if there are too many, or the kind has no fixed answers.

    Counts begin with 0, tiers keep their order, and all others begin with the full points.
    """
    if kind is IndicatorKind.YESNO:
        entries = ["是", "否"]
    elif kind is IndicatorKind.TIER:
        entries = [normal_entry(tier.label) for tier in scale.tiers]
    elif kind is IndicatorKind.COUNT and scale.per:
        entries = [str(times) for times in range(ceil(scale.most / scale.per) + 1)]
    elif kind is IndicatorKind.DEDUCT and scale.per:
        entries = _multiples(scale.most_off, scale.per)
    elif kind in (IndicatorKind.MANUAL, IndicatorKind.AUTO) and scale.step:
        steps = [points_text(points) for points in scale.allowed] or _multiples(scale.most, scale.step)
        entries = steps[::-1]
    else:
        return []
    if len(entries) > MOST_BUTTONS:
        return []
    return [MarkChoice(entry, _label(kind, scale, entry), points_of(kind, scale, entry)) for entry in entries]


def _multiples(largest: Decimal, step: Decimal) -> list[str]:
    """Return 0, step, 2 * step and so on, ending with `largest`."""
    return [points_text(min(step * factor, largest)) for factor in range(ceil(largest / step) + 1)]


def _label(kind: IndicatorKind, scale: Scale, entry: str) -> str:
    if kind is IndicatorKind.YESNO:
        return scale.yes_no_labels[entry]
    if kind is IndicatorKind.COUNT:
        return f"{entry} 次"
    if kind is IndicatorKind.DEDUCT:
        return {"0": "不扣", points_text(scale.most): "扣完"}.get(entry, f"−{entry}")
    return entry
