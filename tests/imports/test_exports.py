"""Workbooks that the program hands out open in Excel."""

import io

from openpyxl import load_workbook

from xiqiao.imports.exports import Sheet, write_workbook


def test_sheets_have_names_that_excel_takes_and_no_two_alike():
    wanted = ["支部党员大会" * 6, "支部党员大会" * 6, "党课/讲座", "党课 讲座", "", "", "Abc", "abc"]
    names = load_workbook(io.BytesIO(write_workbook(Sheet(name, ["列"], []) for name in wanted))).sheetnames
    assert len({name.casefold() for name in names}) == len(wanted)
    assert max(map(len, names)) <= 31
    assert names[2:6] == ["党课 讲座", "党课 讲座（2）", "表", "表（2）"]


def test_a_text_that_looks_like_a_formula_stays_a_text():
    page = load_workbook(io.BytesIO(write_workbook([Sheet("表", ["列"], [["=1+1"]], "题", ["尾"])]))).active
    assert ([cell.value for cell in page["A"]], page["A3"].data_type) == (["题", "列", "=1+1", "尾"], "s")


def test_a_short_row_leaves_the_later_columns_their_width():
    sheet = Sheet("表", ["列", "很长的表头" * 2], [["合计"]])
    assert load_workbook(io.BytesIO(write_workbook([sheet]))).active.column_dimensions["B"].width == 22
