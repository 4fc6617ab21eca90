"""The two tables of a 反馈单 page: the lines to read first, and the folded rest."""

from collections.abc import Sequence
from typing import NamedTuple

from xiqiao.appraisal.objections.indicator_lines import IndicatorLine


class LineTable(NamedTuple):
    caption: str
    lines: list[IndicatorLine]

    @property
    def scored_lines(self) -> list[IndicatorLine]:
        return [line for line in self.lines if line.mean is not None]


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
