"""Workbooks as clerks have them, made for a test."""

import io
import zipfile
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any
from xml.sax.saxutils import escape, quoteattr

from docx import Document
from hypothesis import strategies as st
from openpyxl import Workbook
from openpyxl.utils import get_column_letter, range_boundaries
from openpyxl.worksheet.worksheet import Worksheet

from xiqiao.imports.formats.raw_sheets import RawSheet

LISTS = Path(__file__).with_name("lists")
Rows = Sequence[Sequence[Any]]
HEAD = ["姓名", "性别", "出生年月", "入党日期", "转正日期", "手机"]
HE = ["陆阿金", "女", "1980-05", "2005-7-1", "2006-7-1", "13900000001"]
LU = ["卢阿银", "男", "1990-01-02", "2015-7-1", "2016-7-1", "13900000002"]

MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
RELS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
PACKAGE = "http://schemas.openxmlformats.org/package/2006/relationships"
TYPES = "http://schemas.openxmlformats.org/package/2006/content-types"
OF_SHEETS = "application/vnd.openxmlformats-officedocument.spreadsheetml"


def book(
    rows: Rows | str, sheet: str = "东一", arrange: Callable[[Worksheet], None] | None = None, **more: Rows
) -> bytes:
    """Return a workbook with one sheet, or several (`more`: name=rows). `rows` may be the text of a `table`.

    If it has only texts and numbers, it is written without openpyxl, which takes twenty times as long.
    """
    sheets = {sheet: table(rows) if isinstance(rows, str) else rows, **more}
    if arrange is None and all(_is_plain(cell) for content in sheets.values() for row in content for cell in row):
        return archive(
            parts_of({name: f"<sheetData>{_lines(content)}</sheetData>" for name, content in sheets.items()})
        )
    made = Workbook()
    made.remove(made.active)
    for name, content in sheets.items():
        page = made.create_sheet(name)
        for row in content:
            page.append(list(row))
        if arrange is not None:
            arrange(page)
    return saved(made)


def table(*texts: str) -> list[list[Any]]:
    """Return the rows of a sheet, one for each text or divided by |. A space ends a cell, and _ is an empty cell."""
    return [[cell.strip("_") or None for cell in line.split(" ")] for line in "|".join(texts).split("|")]


def roster(*rows: Sequence[Any] | str, sheet: str = "东二", more: str = "") -> bytes:
    """Return a workbook with the headers `HEAD` and `more`. A row is its cells, or a line of a `table`."""
    return book([HEAD + more.split(), *(table(row)[0] if isinstance(row, str) else row for row in rows)], sheet)


def raw_sheet(text: str, merged: str = "", name: str = "东一", **marks: Any) -> RawSheet:
    """Return a `table` as it is unpacked. `merged`: ranges such as "A1:B1 A2:A3". `marks`: other fields of the sheet."""
    rows = [(number, False, cells) for number, cells in enumerate(table(text), 1) if any(cells)]
    areas = [(top, left, bottom, right) for left, top, right, bottom in map(range_boundaries, merged.split())]
    return replace(RawSheet(name, False, rows, areas, [], False), **marks)


def across(*ranges: str) -> Callable[[Worksheet], Any]:
    """Return an `arrange` that merges these cells."""
    return lambda page: [*map(page.merge_cells, ranges)]


def _is_plain(cell: Any) -> bool:
    return cell is None or type(cell) in (int, float) or (type(cell) is str and cell[:1] not in ("=", "#"))


def _lines(rows: Rows) -> str:
    return "".join(
        f'<row r="{number}">{"".join(_cell(f"{get_column_letter(at)}{number}", cell) for at, cell in enumerate(row, 1))}</row>'
        for number, row in enumerate(rows, 1)
    )


def _cell(place: str, cell: str | float | None) -> str:
    if cell is None:
        return ""
    if isinstance(cell, str):
        return f'<c r="{place}" t="inlineStr"><is><t>{escape(cell)}</t></is></c>'
    return f'<c r="{place}"><v>{cell:.16g}</v></c>'


def parts_of(sheets: Mapping[str, str]) -> dict[str, bytes]:
    """Return the parts of a minimal workbook. `sheets`: XML of each sheet, by name."""
    types = {"workbook": "sheet.main", "sharedStrings": "sharedStrings"}
    types |= {f"worksheets/sheet{number}": "worksheet" for number, _ in enumerate(sheets, 1)}
    overrides = (
        f'<Override PartName="/xl/{part}.xml" ContentType="{OF_SHEETS}.{kind}+xml"/>' for part, kind in types.items()
    )
    named = (
        f'<sheet name={quoteattr(name)} sheetId="{number}" r:id="r{number}"/>' for number, name in enumerate(sheets, 1)
    )
    targets = (
        f'<Relationship Id="r{number}" Type="{RELS}/worksheet" Target="worksheets/sheet{number}.xml"/>'
        for number, _ in enumerate(sheets, 1)
    )
    texts = {
        "[Content_Types].xml": f'<Types xmlns="{TYPES}"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
        f'<Default Extension="xml" ContentType="application/xml"/>{"".join(overrides)}</Types>',
        "_rels/.rels": f'<Relationships xmlns="{PACKAGE}"><Relationship Id="r1" Type="{RELS}/officeDocument" Target="xl/workbook.xml"/></Relationships>',
        "xl/workbook.xml": f'<workbook xmlns="{MAIN}" xmlns:r="{RELS}"><sheets>{"".join(named)}</sheets></workbook>',
        "xl/_rels/workbook.xml.rels": f'<Relationships xmlns="{PACKAGE}">{"".join(targets)}</Relationships>',
        "xl/sharedStrings.xml": f'<sst xmlns="{MAIN}"/>',
    }
    texts |= {
        f"xl/worksheets/sheet{number}.xml": f'<worksheet xmlns="{MAIN}">{inside}</worksheet>'
        for number, inside in enumerate(sheets.values(), 1)
    }
    return {name: text.encode("utf-8", "replace") for name, text in texts.items()}


def archive(parts: Mapping[str, bytes], method: int = zipfile.ZIP_DEFLATED) -> bytes:
    stream = io.BytesIO()
    with zipfile.ZipFile(stream, "w", method) as made:
        for name, content in parts.items():
            made.writestr(name, content)
    return stream.getvalue()


def on_disk(content: bytes, folder: Path) -> Path:
    path = folder / "book.xlsx"
    path.write_bytes(content)
    return path


def word_file(*tables: Sequence[Sequence[str | None]], title: str = "樵西镇党群服务中心星级评定考评表") -> bytes:
    """Return a Word file. `tables`: rows of cells; None continues the cell above."""
    document = Document()
    if title:
        document.add_paragraph(title)
    for rows in tables:
        document.add_paragraph()
        made = document.add_table(len(rows), len(rows[0]))
        for number, row in enumerate(rows):
            for place, words in enumerate(row):
                if words is None:
                    made.cell(number - 1, place).merge(made.cell(number, place))
                else:
                    made.cell(number, place).text = words
    return saved(document)


def saved(document: Any) -> bytes:
    """Return the file of a Word document or a workbook."""
    stream = io.BytesIO()
    document.save(stream)
    return stream.getvalue()


#: Strategy for any cell of a sheet.
anything = st.one_of(
    st.none(),
    st.text(),
    st.integers(),
    st.floats(allow_nan=False, allow_infinity=False),
    st.booleans(),
    st.dates().map(lambda day: {"d": day.isoformat()}),
    st.sampled_from([{"e": "#N/A"}]),
)
