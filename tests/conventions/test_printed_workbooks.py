"""Every workbook prints on A4 in type of at least 7 pt, on at most two pages across."""

import io

from openpyxl import load_workbook

from tests.appraisal.results.helpers import contested
from tests.conventions.routes import filled, rows
from tests.matters.telling import begun, reported
from tests.meetings.helpers import task_given
from tests.meetings.ready import finalised
from xiqiao.core.db import db
from xiqiao.documents.workbooks import Sheet, write_workbook
from xiqiao.imports.importers import importers

A4_LANDSCAPE = 842
TYPE_SIZE = 11
#: Width of a digit in points, in the widest font that LibreOffice puts in place of Calibri.
DIGIT = 7


def printed_size(sheet):
    """Return the largest font size, in points, at which all columns fit the sheet's permitted number of pages across."""
    assert (sheet.page_setup.orientation, sheet.page_setup.paperSize) == ("landscape", 9)
    widths = [
        DIGIT * column.width for column in sheet.column_dimensions.values() for _ in range(column.min, column.max + 1)
    ]
    repeated = ord(sheet.print_title_cols[-1]) - ord("A") + 1 if sheet.print_title_cols else 0
    paper = A4_LANDSCAPE - 72 * (sheet.page_margins.left + sheet.page_margins.right)
    for percent in range(100, 9, -1):
        room = paper * 100 / percent - sum(widths[:repeated])
        pages = [0]
        for width in widths[repeated:]:
            if pages[-1] + width > room:
                pages.append(0)
            pages[-1] += width
        if len(pages) <= sheet.page_setup.fitToWidth:
            break
    return TYPE_SIZE * percent / 100


def test_every_workbook_is_legible_on_a4(visitor, in_db):
    with in_db:
        contested()
        task_given("东一", problem="账目不清" * 20)
        finalised("东一", title="学习贯彻全会精神暨年度工作部署" * 3)
        reported()
        begun()
        db.session.commit()
        urls = [f"/imports/{kind}/{page}" for kind in importers() for page in ("template", "list")]
    urls += [filled(rule, values) for method, rule, _, values in rows() if rule.endswith(".xlsx")]
    office = visitor("lin").client
    responses = {url: office.get(url) for url in urls}
    books = {url: response.data for url, response in responses.items() if response.status_code == 200}
    assert len(books) > 30
    for columns in (18, 28, 44):  # score tables are as wide as the office makes them
        heads = ["站点", *["党群服务阵地建设规范"] * columns]
        books[columns] = write_workbook([Sheet("表", heads, [["樵东村党群服务中心", *[9.55] * columns]])])
    illegible = [
        (url, sheet.title, printed_size(sheet), sheet.page_setup.fitToWidth)
        for url, content in books.items()
        for sheet in load_workbook(io.BytesIO(content))
        if printed_size(sheet) < 7 or sheet.page_setup.fitToWidth > 2
    ]
    assert illegible == []
