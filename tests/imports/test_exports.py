"""Workbooks that the program hands out open in Excel."""

import io

from openpyxl import load_workbook

from xiqiao.imports.downloads import as_download
from xiqiao.imports.exports import Sheet, list_workbook, write_workbook
from xiqiao.members.import_posts import PostsImporter


def test_sheets_have_names_that_excel_takes_and_no_two_alike():
    wanted = ["支部党员大会" * 6, "支部党员大会" * 6, "党课/讲座", "党课 讲座", "", "", "Abc", "abc"]
    names = load_workbook(io.BytesIO(write_workbook(Sheet(name, ["列"], []) for name in wanted))).sheetnames
    assert len({name.casefold() for name in names}) == len(wanted)
    assert max(map(len, names)) <= 31
    assert names[2:6] == ["党课 讲座", "党课 讲座（2）", "表", "表（2）"]


def test_a_file_has_a_name_that_windows_takes():
    assert 'filename="a b.xlsx"' in as_download(b"", "a/b.xlsx").headers["Content-Disposition"]


def test_a_template_says_which_columns_are_required():
    page = load_workbook(io.BytesIO(list_workbook(PostsImporter()))).worksheets[1]
    assert ("职务", "必填") in page.iter_rows(max_col=2, values_only=True)


def test_a_text_that_looks_like_a_formula_stays_a_text():
    page = load_workbook(io.BytesIO(write_workbook([Sheet("表", ["列"], [["=1+1"]], "题", ["尾"])]))).active
    assert ([cell.value for cell in page["A"]], page["A3"].data_type) == (["题", "列", "=1+1", "尾"], "s")
    assert page.freeze_panes == "A3"
    assert page.print_title_rows == "$2:$2"


def test_a_short_row_leaves_the_later_columns_their_width():
    sheet = Sheet("表", ["列", "很长的表头" * 2], [["合计"]])
    assert load_workbook(io.BytesIO(write_workbook([sheet]))).active.column_dimensions["B"].width == 22
