"""Grid of the first rows of a sheet, with a field above each column to choose its meaning."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from openpyxl.utils import get_column_letter

from xiqiao.imports.batches.forms import AnswersForm
from xiqiao.imports.cells.columns import HEADER_WITHIN
from xiqiao.imports.cells.readers import shown_text
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.headers.headings import ColumnHeading

#: Limits of the grid: rows below the header, columns, and characters of a cell.
ROWS_BELOW_HEADER = 4
COLUMNS_SHOWN = 30
CHARACTERS_SHOWN = 40


class SheetColumn(NamedTuple):
    """Column of the grid, with the form field that chooses its meaning. Both are None for an empty column."""

    heading: ColumnHeading | None
    field: Any


class SheetRow(NamedTuple):
    number: int
    is_header: bool
    cells: list[str]


class SheetGrid(NamedTuple):
    """First rows of one sheet."""

    name: str
    #: Name of the form field that chooses the header row.
    header_field: str
    columns: list[SheetColumn]
    rows: list[SheetRow]
    omitted_rows: int


def sheet_grids(form: AnswersForm, headings: Sequence[ColumnHeading]) -> list[SheetGrid]:
    """Return the first rows of each sheet, with the form fields that choose the meanings of its columns.

    Only sheets with a column in `headings` are included, or all non-empty sheets if `headings` is empty.
    """
    grids = []
    for header_field, sheet in form.sheets.items():
        fields = {
            heading.letter: (heading, form[f"column_{number}"])
            for number, heading in enumerate(headings)
            if heading.sheet == sheet.name
        }
        if sheet.rows and (fields or not headings):
            grids.append(_grid(sheet, header_field, fields))
    return grids


def _grid(sheet: RawSheet, header_field: str, fields: dict[str, tuple[ColumnHeading, Any]]) -> SheetGrid:
    """Return the grid of a sheet. `fields` maps the letter of each column to its heading and its form field."""
    header_row = max((heading.row for heading, _ in fields.values()), default=0)
    rows_to_header = sum(number <= header_row for number, _, _ in sheet.rows)
    row_count = rows_to_header + ROWS_BELOW_HEADER if header_row else HEADER_WITHIN
    shown_rows = sheet.rows[:row_count]
    width = min(COLUMNS_SHOWN, max(len(cells) for _, _, cells in shown_rows))
    columns = [SheetColumn(*fields.get(get_column_letter(number), (None, None))) for number in range(1, width + 1)]
    rows = []
    for number, _, cells in shown_rows:
        texts = [shown_text(cell)[:CHARACTERS_SHOWN] for cell in cells[:width]]
        texts += [""] * (width - len(texts))
        if number == header_row:  # a header that is merged downwards has no text in its last row
            texts = [
                text or (heading.word if heading else "") for text, (heading, _) in zip(texts, columns, strict=True)
            ]
        rows.append(SheetRow(number, is_header=number == header_row, cells=texts))
    return SheetGrid(sheet.name, header_field, columns=columns, rows=rows, omitted_rows=len(sheet.rows) - len(rows))
