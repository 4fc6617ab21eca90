"""The two tables of a 反馈单 page: the lines to read first, and the folded rest."""

from collections.abc import Sequence
from decimal import Decimal
from typing import NamedTuple

from xiqiao.appraisal.objections.indicator_lines import IndicatorLine
from xiqiao.appraisal.objections.score_parts import ScorePart


class LineTable(NamedTuple):
    caption: str
    lines: list[IndicatorLine]

    @property
    def scored_lines(self) -> list[IndicatorLine]:
        return [line for line in self.lines if line.mean is not None]

    def lines_of(self, part: ScorePart) -> list[IndicatorLine]:
        return [line for line in part.lines if line in self.lines]

    def subtotal(self, part: ScorePart) -> tuple[int, Decimal] | None:
        """Return the number and the points of the part's lines in this table; None if there is nothing to add up."""
        lines = [] if part.has_own_weights else self.lines_of(part)
        return (len(lines), sum((line.mean or Decimal(0) for line in lines), Decimal(0))) if lines else None


def line_tables(lines: Sequence[IndicatorLine], *, open_at: str, has_score: bool) -> tuple[LineTable, LineTable]:
    """Split off the judges' indicators that have no loss, no objection and no open form."""
    main_lines = [
        line
        for line in lines
        if line.is_below_full or line.indicator.is_by_office or line.objections or open_at == f"i{line.indicator.id}"
    ]
    other_lines = [line for line in lines if line not in main_lines]
    losses = sum(line.is_below_full for line in lines)
    other_name = "未扣分项" if losses and has_score else "各项得分"
    return (
        LineTable(f"扣分项（{losses}）" if losses else "扣分项", main_lines),
        LineTable(f"{other_name}（{len(other_lines)}）", other_lines),
    )
