"""Result of reading how a line is marked: its kind and scale, or a question with proposed answers."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from math import gcd

from xiqiao.appraisal.rubrics.indicators import PER_OCCURRENCE_KINDS, IndicatorKind, Scale, Tier, points_text

#: Tiers of a line for which the office chooses 分档. They follow 文明城市测评 (docs/rules.md#scores).
PROPOSED_TIERS = (Tier("A", 100), Tier("B", 66), Tier("C", 33), Tier("D", 0))
PROPOSED_STEP = Decimal("0.5")


@dataclass(frozen=True)
class WordingProposal:
    """Proposed answer to the question about an ambiguous line."""

    label: str
    kind: IndicatorKind
    scale: Scale


@dataclass(frozen=True)
class WordingReading:
    """Result of parsing a line. It has a question and proposals only if the criteria are ambiguous."""

    kind: IndicatorKind | None
    scale: Scale
    question: str = ""
    proposals: tuple[WordingProposal, ...] = ()
    #: Kind that a part of the criteria suggests, if the line is free because the rest was not understood.
    partial_kind: IndicatorKind | None = None


def common_step(figures: Sequence[Decimal]) -> Decimal:
    """Return the largest step of which all figures are multiples."""
    return Decimal(gcd(*(int(figure * 100) for figure in figures))) / 100


def free_proposal(scale: Scale) -> WordingProposal:
    free_scale = replace(scale, step=min(PROPOSED_STEP, scale.most))
    return WordingProposal(f"评委打 0 到 {points_text(scale.most)} 分", IndicatorKind.MANUAL, free_scale)


def question_about(scale: Scale, kind: IndicatorKind | None) -> WordingReading:
    """Return the question about unclear criteria. Free scoring is always among its answers."""
    proposals = [
        WordingProposal(f"{points_text(per)} 分", kind, replace(scale, per=per))
        for per in (Decimal("0.5"), Decimal(1), Decimal(2))
        if kind in PER_OCCURRENCE_KINDS and per <= scale.most
    ]
    proposals.append(free_proposal(scale))
    if kind is None:
        proposals.append(
            WordingProposal(f"做到给 {points_text(scale.most)} 分，没做到 0 分", IndicatorKind.YESNO, scale)
        )
    if kind is IndicatorKind.TIER:
        proposals.append(WordingProposal("分 A、B、C、D 四档", kind, replace(scale, tiers=PROPOSED_TIERS)))
    question = "每处扣几分？" if kind is IndicatorKind.DEDUCT else "怎么给分？"
    return WordingReading(kind, scale, question=question, proposals=tuple(proposals))
