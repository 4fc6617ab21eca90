"""Sheet as it was read from a file, before any header is known, and the values that its cells take from above."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import islice
from typing import Any

from xiqiao.imports.cells.readers import shown_text

LONGEST_SAMPLE = 20
#: Texts for "the same as above".
DITTOS = frozenset(("同上", "同前", "〃", "″", "〞", "''", '"', "”"))


@dataclass(frozen=True)
class RawSheet:
    """Sheet of an uploaded file, with its cells as JSON values (see `unpacking`)."""

    name: str
    is_hidden: bool
    #: Number, hidden flag and cells of each row that is not empty.
    rows: Sequence[tuple[int, bool, list[Any]]]
    #: Top, left, bottom and right of each merged range, counted from 1.
    merged: Sequence[tuple[int, int, int, int]]
    hidden_columns: Sequence[int]
    #: Whether rows beyond `ROWS_MOST` were dropped.
    is_cut: bool
    #: Whether the workbook counts days from 1904, as Excel for Mac did.
    is_of_1904: bool = False
    #: Row number and column index of each cell that is struck out.
    struck: Sequence[tuple[int, int]] = ()
    #: Whether filled cells beyond `COLUMNS_MOST` were dropped.
    is_too_wide: bool = False
    #: Paragraphs after the last table of a Word file.
    texts_below: Sequence[str] = ()
    #: Whether such paragraphs were dropped.
    had_texts_below: bool = False
    #: Number of first rows that are paragraphs above a Word table.
    paragraph_rows: int = 0

    @property
    def by_number(self) -> dict[int, list[Any]]:
        return {number: cells for number, _, cells in self.rows}

    def samples(self, index: int, header_row: int) -> list[str]:
        """Return up to two shortened, non-empty texts from below the header, to show the user what a column holds."""
        cells = (row[index] for number, _, row in self.rows if number > header_row and index < len(row))
        texts = (text[:LONGEST_SAMPLE] for cell in cells if (text := shown_text(cell)))
        return list(islice(texts, 2))

    def merged_down(self, indexes: Iterable[int], header_row: int) -> Iterator[tuple[int, int, int, Any]]:
        """Yield first row, last row, column index and value of each cell that is merged downwards below the header.

        A range that overlaps the one above it is skipped, so that a forged file cannot multiply the work.
        """
        last_merged_rows = dict.fromkeys(indexes, header_row)
        by_number = self.by_number
        for top, left, bottom, right in sorted(self.merged):
            index = left - 1
            if bottom == top or right != left or index not in last_merged_rows or top <= last_merged_rows[index]:
                continue
            last_merged_rows[index] = bottom
            cells = by_number.get(top, [])
            if index < len(cells) and cells[index] is not None:
                yield top, bottom, index, cells[index]

    def carried_down(
        self, index: int, other_indexes: Collection[int], header_row: int
    ) -> Iterator[tuple[tuple[int, int], Any]]:
        """Yield ((row number, index), value above) for a column's empty cells, if they were probably merged once.

        Saving a list as text loses merged cells. They are assumed if many cells of the column are empty and no value
        occurs twice. Rows that are also empty in the columns `other_indexes` are skipped.
        """
        cells_below = {
            number: cells[index] if index < len(cells) else None
            for number, _, cells in self.rows
            if number > header_row and any(other < len(cells) and cells[other] is not None for other in other_indexes)
        }
        values = [cell for cell in cells_below.values() if cell is not None]
        if not values or next(iter(cells_below.values())) is None:
            return
        are_unique = len({shown_text(cell) for cell in values}) == len(values)
        empty_cells = len(cells_below) - len(values)
        were_forgotten = len(cells_below) < 3 or empty_cells * 2 < len(values)  # few cells are empty
        if were_forgotten or not are_unique:
            return
        value_above = None
        for number, cell in cells_below.items():
            if cell is None:
                yield (number, index), value_above
            else:
                value_above = cell


def without_dittos(sheet: RawSheet) -> RawSheet:
    """Return a copy of the sheet in which 同上 and ditto marks are replaced by the last value above them.

    That value may even be a header, and merged cells and headings may lie in between.
    """
    values_above = dict[int, Any]()
    rows = []
    for number, is_hidden, cells in sheet.rows:
        values = [
            values_above.get(index) if isinstance(cell, str) and cell.strip() in DITTOS else cell
            for index, cell in enumerate(cells)
        ]
        values_above |= {index: value for index, value in enumerate(values) if value is not None}
        rows.append((number, is_hidden, values))
    return replace(sheet, rows=rows)
