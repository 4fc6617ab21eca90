"""A workbook, opened: it prints on A4, is wide enough to read, and runs nothing that people typed."""

import io

from openpyxl import load_workbook

from xiqiao.imports.exports import Sheet, write_workbook

TYPED = ("=1+1", "+1", "-2+3", "@SUM(A1)", '=HYPERLINK("http://192.0.2.1","x")', "\t=1+1", "=cmd|' /C calc'!A0")


def opened(*rows):
    return load_workbook(io.BytesIO(write_workbook([Sheet("表", ["列"] * len(rows[0]), rows, "题", ["尾"])]))).active


def test_nothing_that_people_typed_is_a_formula():
    assert {(cell.data_type, cell.number_format, cell.hyperlink) for cell in opened(TYPED)[3]} == {("s", "@", None)}


def test_a_sheet_prints_whole_on_a4_and_its_columns_are_wide_enough_or_wrapped():
    page = opened(["路", "路"], ["修路" * 5, "修路" * 200])
    setup = page.page_setup
    assert page.print_area.replace("$", "").endswith(page.dimensions)
    assert (str(setup.paperSize), setup.orientation, setup.fitToHeight) == (page.PAPERSIZE_A4, "landscape", 0)
    assert page.sheet_properties.pageSetUpPr.fitToPage
    assert page.column_dimensions["A"].width >= 20
    assert page["B4"].alignment.wrap_text
