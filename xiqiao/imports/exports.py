"""Write workbooks, and send them and papers as downloads.

Text that people typed never becomes a formula in Excel.
"""

import io
import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import count, zip_longest
from math import ceil
from pathlib import PurePath
from typing import Any, NamedTuple
from urllib.parse import quote

from flask import Blueprint, Response, request, url_for
from openpyxl import Workbook
from openpyxl.styles import Alignment, Border, Font, Side
from openpyxl.utils import get_column_letter
from openpyxl.worksheet.datavalidation import DataValidation
from openpyxl.worksheet.properties import PageSetupProperties
from openpyxl.worksheet.worksheet import Worksheet

from xiqiao.core.characters import for_documents
from xiqiao.core.dates import PartialDate
from xiqiao.core.forms import QueryForm
from xiqiao.core.pages import page
from xiqiao.core.paper import Paper
from xiqiao.core.text import shortened
from xiqiao.core.word import word_of
from xiqiao.files.settings import DOCX, XLSX
from xiqiao.imports.importers import Importer
from xiqiao.imports.tables import HELP_SHEET

#: Characters that Excel refuses in the name of a sheet.
NOT_IN_NAMES = re.compile(r"[\[\]:*?/\\']")
#: Characters that Windows refuses in the name of a file.
NOT_IN_FILE_NAMES = re.compile(r'[\\/:*?"<>|\x00-\x1f]')
LONGEST_CELL = 32_000
WIDEST_COLUMN = 40
#: Height of a line in points, and the greatest height of a row in Excel.
LINE_HEIGHT = 16
HIGHEST_ROW = 409
ONE_LINE = Alignment(vertical="top")
WRAPPED = Alignment(vertical="top", wrap_text=True)
BOLD = Font(bold=True)
RULED = Border(*(Side(style="thin", color="999999") for _ in range(4)))
#: Empty lines of a template that are printed.
EMPTY_LINES = 25
#: Lines of a template that offer values to choose from.
LINES_WITH_CHOICES = 2000
#: Width of a readable page in Excel's unit, and least width of a column.
PAGE_WIDTH = 240
NARROWEST_COLUMN = 12
#: Most characters of the list of values that Excel accepts for a cell.
LONGEST_CHOICES = 255


class Formula(NamedTuple):
    """Formula of a cell."""

    text: str
    number_format: str = "General"

    def __str__(self) -> str:
        return "100.00"  # as wide as a usual result


Value = str | int | float | Formula | None


@dataclass(frozen=True)
class Sheet:
    """Sheet of a workbook. `title`: its first row; `headers`: above the rows; `footer`: lines below them.

    `widest`: width of a column; with many columns a smaller one keeps the print readable. `frozen_columns`: number of
    columns that stay in sight.
    """

    name: str
    headers: Sequence[str]
    rows: Iterable[Sequence[Value]]
    title: str = ""
    footer: Sequence[str] = ()
    widest: int = WIDEST_COLUMN
    frozen_columns: int = 0


def write_workbook(sheets: Iterable[Sheet]) -> bytes:
    """Return an .xlsx file. Strings stay strings, whatever they begin with, and numbers stay numbers."""
    book = Workbook()
    book.remove(book.active)
    for sheet in sheets:
        _write_sheet(book.create_sheet(_sheet_name(sheet.name, {name.casefold() for name in book.sheetnames})), sheet)
    return _to_bytes(book)


def _to_bytes(book: Workbook) -> bytes:
    content = io.BytesIO()
    book.save(content)
    return content.getvalue()


def _sheet_name(title: str, used_names: Collection[str]) -> str:
    """Return a name that Excel accepts for a sheet: at most 31 characters, and unique in the workbook."""
    base_name = NOT_IN_NAMES.sub(" ", for_documents(title))[:31].strip() or "表"
    name = base_name
    for number in count(2):
        if name.casefold() not in used_names:
            break
        name = f"{base_name[: 28 - len(str(number))]}（{number}）"
    return name


def _write_sheet(page: Worksheet, sheet: Sheet) -> None:
    number = 1
    if sheet.title:
        _write_row(page, number, [sheet.title], bold=True, is_ruled=False)
        number += 1
    _write_row(page, number, sheet.headers, bold=True, widest=sheet.widest)
    page.freeze_panes = page.cell(number + 1, sheet.frozen_columns + 1)
    widths = [_text_width(header) for header in sheet.headers]
    _set_up_print(page, number)
    for row in sheet.rows:
        number += 1
        _write_row(page, number, row, widest=sheet.widest)
        widths = [max(width, _text_width(value)) for width, value in zip_longest(widths, row[: len(widths)])]
    for line in sheet.footer:
        number += 1
        _write_row(page, number, [line], is_ruled=False)
    page.print_area = f"A1:{get_column_letter(len(sheet.headers))}{number}"
    for column, width in enumerate(widths, 1):
        page.column_dimensions[get_column_letter(column)].width = min(width + 2, sheet.widest)


def _set_up_print(page: Worksheet, header_row: int) -> None:
    """Print on A4 across, with all columns on one page and the headers on each."""
    page.sheet_properties.pageSetUpPr = PageSetupProperties(fitToPage=True)
    page.page_setup.orientation = "landscape"
    page.page_setup.paperSize = page.PAPERSIZE_A4
    page.page_setup.fitToHeight = 0
    page.print_title_rows = f"{header_row}:{header_row}"


def _write_row(
    page: Worksheet, number: int, values: Sequence[Value], *, bold: bool = False, widest: int = 0, is_ruled: bool = True
) -> None:
    """Write a row. `widest`: width of the columns in which long values are wrapped."""
    lines = 1
    for column, value in enumerate(values, 1):
        cell = page.cell(number, column)
        if isinstance(value, str):
            cell.value = shortened(for_documents(value), LONGEST_CELL)
            cell.data_type = "s"  # after the value, which openpyxl would take for a formula or a date
            cell.number_format = "@"
        elif isinstance(value, Formula):
            cell.value = value.text
            cell.number_format = value.number_format
        else:
            cell.value = value
        cell_lines = _count_lines(value, widest) if widest else 1
        lines = max(lines, cell_lines)
        cell.alignment = WRAPPED if cell_lines > 1 else ONE_LINE
        if is_ruled:
            cell.border = RULED
        if bold:
            cell.font = BOLD
    if lines > 1:
        page.row_dimensions[number].height = min(lines * LINE_HEIGHT, HIGHEST_ROW)


def _count_lines(value: Value, widest: int) -> int:
    """Return how many lines the value takes in the widest column. Other programs than Excel need the row's height."""
    text = "" if value is None else str(value)
    return sum(max(1, ceil(_text_width(line) / widest)) for line in text.split("\n"))


def _text_width(value: Value) -> int:
    """Return the width of a value in Excel's unit, about one digit. A Chinese character is two."""
    lines = ("" if value is None else str(value)).split("\n")
    return max(sum(1 if ord(character) < 0x2E80 else 2 for character in line) for line in lines)


def as_download(content: bytes, name: str, mime: str = "") -> Response:
    """Send a generated file to be saved, without caching."""
    response = Response(content, mimetype=mime or (DOCX if name.endswith(".docx") else XLSX))
    name = NOT_IN_FILE_NAMES.sub(" ", name)
    # Old programs ignore `filename*`, and need a name without Chinese characters.
    ascii_name = name if name.isascii() else f"file{PurePath(name).suffix}"
    response.headers["Content-Disposition"] = (
        f"attachment; filename=\"{ascii_name}\"; filename*=UTF-8''{quote(name, safe='')}"
    )
    response.headers["Cache-Control"] = "no-store"
    return response


View = Callable[..., Response]


def papers_at(bp: Blueprint, address: str, *forms: str, file: str = "") -> Callable[[View], View]:
    """Register the addresses of a view that `papers_page` answers: the page, and a file for each form.

    The page is registered first, because links that name no `form` lead to the first address.
    """

    def register(view: View) -> View:
        for form in ("", *forms):
            rule = f"{file or address}.{form}" if form else address
            bp.add_url_rule(rule, view_func=view, defaults={"form": form})
        return view

    return register


def papers_page(
    form: str,
    name: str,
    papers: Sequence[Paper],
    *,
    file_name: str,
    labels: Mapping[str, str],
    back: tuple[str, str],
    workbook: Callable[[], bytes] | None = None,
    empty_text: str = "",
    advice: str = "",
    query: QueryForm | None = None,
    url_arguments: Mapping[str, Any] | None = None,
) -> Response:
    """Show papers for reading and printing, or send them as a file. `form`: "docx", "xlsx", or "" for the page.

    `labels`: labels of the links to files, by form. `back`: address and label of the link back.
    `empty_text`: sentence if there are no papers. `advice`: on printing. `query`: fields to fill in before printing.
    `url_arguments`: further arguments of the files' addresses.
    """
    if form == "xlsx" and workbook:
        return as_download(workbook(), f"{file_name}.xlsx")
    if form:
        return as_download(word_of(papers), f"{file_name}.docx")
    arguments = {**(request.view_args or {}), **(url_arguments or {}), **(query.filter_arguments() if query else {})}
    files = [
        (label, url_for(request.endpoint or "", **arguments | {"form": file_form}))
        for file_form, label in labels.items()
    ]
    return page(
        "papers/show.html",
        name=name,
        papers=papers,
        files=files,
        advice=advice,
        back=back,
        nothing=empty_text,
        query=query,
    )


def list_workbook(importer: Importer, records: Iterable[Any] = ()) -> bytes:
    """Return a workbook that can be imported, with these records (`Importer.current_records`) or empty.

    All columns are text, so that Excel changes neither phones nor dates. A second sheet explains the columns.
    """
    book = Workbook()
    columns = importer.columns
    page = book.active
    headers = [f"{column.label}{'*' if column.is_required else ''}" for column in columns]
    page.title = _sheet_name(importer.title, ())
    widest = min(WIDEST_COLUMN, max(NARROWEST_COLUMN, PAGE_WIDTH // len(columns)))
    rows = [[_cell_value(_value_of(record, column.key)) for column in columns] for record in records]
    empty_rows = [[""] * len(headers)] * EMPTY_LINES
    _write_sheet(page, Sheet(page.title, headers, rows or empty_rows, widest=widest))
    page.oddHeader.center.text = importer.title
    for number, column in enumerate(columns, 1):
        letter = get_column_letter(number)
        dimension = page.column_dimensions[letter]
        dimension.width = min(max(dimension.width, _text_width(column.example) + 2), widest)
        dimension.number_format = "@"
        words = ",".join(column.choices)
        if words and len(words) <= LONGEST_CHOICES:
            validation = DataValidation("list", formula1=f'"{words}"', allow_blank=True)  # accepts other values too
            validation.add(f"{letter}2:{letter}{max(LINES_WITH_CHOICES, len(rows) + 1)}")
            page.add_data_validation(validation)
    explanations = [["整张表", "", importer.explanation, ""]]
    for column in columns:
        explanations.append([column.label, "必填" if column.is_required else "", column.instructions, column.example])
    _write_sheet(book.create_sheet(HELP_SHEET), Sheet(HELP_SHEET, ["列", "必填", "怎么填", "例子"], explanations))
    return _to_bytes(book)


def _value_of(record: Any, key: str) -> Any:
    return record.get(key) if isinstance(record, Mapping) else getattr(record, key, None)


def _cell_value(value: Any) -> str | int:
    """Return a value as text for a list: dates as ISO text, several values on a line each."""
    if value is None:
        return ""
    if isinstance(value, bool):
        return "是" if value else "否"
    if isinstance(value, tuple):
        return "\n".join(value)
    if isinstance(value, PartialDate):
        return value.iso
    if isinstance(value, date):
        return value.isoformat()
    label: str | int = getattr(value, "label", getattr(value, "name", value))
    return label
