"""Example tables (示例) in `appraisal/tables`, one for each category."""

import csv
from pathlib import Path

from xiqiao.appraisal.rubric_files.importer import read_sheets
from xiqiao.appraisal.rubrics.drafts import RubricDraft
from xiqiao.appraisal.rubrics.models import Category
from xiqiao.documents.workbooks import Sheet, write_workbook
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.organisation.data_sources import source_labels

#: 依据 of an example. It is stored with the version.
EXAMPLE_SOURCE = "系统自带的示例"
_FOLDER = Path(__file__).parents[1] / "tables"


def example_name(category: Category) -> str:
    """Return the table's name, by which an upload of its workbook finds the category again."""
    return f"{category.label}考评表（示例）"


def _rows(category: Category) -> list[list[str | int | None]]:
    lines = (_FOLDER / f"{category.value}.csv").read_text("utf-8-sig").splitlines()
    return [[int(cell) if cell.isdigit() else cell or None for cell in row] for row in csv.reader(lines)]


def example_table(category: Category) -> RubricDraft:
    """Return the table as an unsaved draft, read as an upload would be."""
    rows = [(number, False, cells) for number, cells in enumerate(_rows(category), 1)]
    sheet = RawSheet("考评表", is_hidden=False, rows=rows, merged=(), hidden_columns=(), is_cut=False)
    table = read_sheets([sheet], example_name(category), source_labels(), answers={})
    table.category = category
    table.source = EXAMPLE_SOURCE
    return table


def example_workbook(category: Category) -> bytes:
    heads, *rows = _rows(category)
    return write_workbook([Sheet("考评表", [*map(str, heads)], rows, title=example_name(category))])
