"""Pages of the grid that 1.16.0 drew. They showed no effects, and warned about a header with 得分 or 扣分 instead."""

from collections.abc import Sequence

from xiqiao.appraisal.office_figures.grid import FigureGrid
from xiqiao.appraisal.office_figures.readings import ColumnTarget
from xiqiao.appraisal.rubrics.indicators import IndicatorKind
from xiqiao.appraisal.rubrics.models import Indicator

#: Values of `form_edition` (templates/ui/forms.html) from the releases that showed no effects.
_EDITIONS_WITHOUT_EFFECTS = (None, "2", "3")
#: Word in a header about which such a page warned, by the kind of the 统一核查项.
_DOUBTED_WORDS = {
    IndicatorKind.DEDUCT: "得分",
    IndicatorKind.COUNT: "得分",
    IndicatorKind.SURVEY: "得分",
    IndicatorKind.MANUAL: "扣分",
}


def has_unticked_warning(grid: FigureGrid) -> bool:
    """Return whether an earlier page was posted with such a warning open. Its release would have stored nothing."""
    if grid.sent.get("form_edition") not in _EDITIONS_WITHOUT_EFFECTS:
        return False
    return any(_is_unticked(grid, line, grid.positions_of(line)) for line in grid.collected)


def _is_unticked(grid: FigureGrid, line: Indicator, positions: Sequence[int]) -> bool:
    word = _DOUBTED_WORDS.get(line.kind)
    if not (word and any(word in header for header in grid.headers_at(positions))):
        return False
    return isinstance(grid.targets[positions[0]], ColumnTarget) and not grid.is_ticked(line)
