"""Collected marks that the office's grid would replace. The page lists them above the field for their reason."""

from typing import NamedTuple

from xiqiao.appraisal.office_figures.grid import FigureCell, FigureGrid
from xiqiao.appraisal.office_figures.queries import current_shared_marks
from xiqiao.appraisal.sheets.models import SharedMark
from xiqiao.appraisal.texts import entry_text


class Replacement(NamedTuple):
    """Cell with the stored mark from which it differs."""

    cell: FigureCell
    mark: SharedMark

    @property
    def text(self) -> str:
        """Name the station, the line, both collectors and both entries."""
        line = self.cell.indicator
        old, new = (entry_text(entry, line.scale, line.kind) for entry in (self.mark.entry, self.cell.text))
        collectors = f"{self.mark.by_name}、{self.mark.second_name}"
        return f"{self.cell.station.name}的“{line.title}”：{collectors}录入的是“{old}”，这次是“{new}”"


def replacements_in(grid: FigureGrid) -> list[Replacement]:
    """Return the cells that differ from a collected mark, also those that the person chose to keep."""
    cells = [cell for cell in grid.collected_cells if cell.is_replacement]
    marks = current_shared_marks(grid.round) if cells else {}
    return [Replacement(cell, marks[cell.station.id, cell.indicator.id]) for cell in cells]
