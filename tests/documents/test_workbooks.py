"""Workbooks that the program hands out open in Excel."""

import io
from datetime import date

from openpyxl import load_workbook

from xiqiao.core.dates import PartialDate
from xiqiao.documents.downloads import as_download
from xiqiao.documents.workbooks import Formula, Sheet, write_workbook
from xiqiao.files.settings import DOCX, XLSX
from xiqiao.imports.cells.columns import Column
from xiqiao.imports.importers import Action, Importer
from xiqiao.imports.list_workbooks import list_workbook
from xiqiao.organisation.models import Unit


def test_sheet_names_are_valid_for_excel_and_unique():
    wanted = ["支部党员大会" * 6, "支部党员大会" * 6, "党课/讲座", "党课 讲座", "", "", "Abc", "abc"]
    names = load_workbook(io.BytesIO(write_workbook(Sheet(name, ["列"], []) for name in wanted))).sheetnames
    assert len({name.casefold() for name in names}) == len(wanted)
    assert max(map(len, names)) <= 31
    assert names[2:6] == ["党课 讲座", "党课 讲座（2）", "表", "表（2）"]


def test_download_has_its_mime_type_and_a_windows_safe_file_name():
    response = as_download(b"1", "甲/乙.docx")
    assert (response.data, response.mimetype, response.cache_control.no_store) == (b"1", DOCX, True)
    assert (
        response.headers["Content-Disposition"]
        == "attachment; filename=\"file.docx\"; filename*=UTF-8''%E7%94%B2%20%E4%B9%99.docx"
    )
    assert 'filename="a b.xlsx"' in as_download(b"", "a/b.xlsx").headers["Content-Disposition"]
    assert [as_download(b"", "a.xlsx", mime).mimetype for mime in ("", "text/csv")] == [XLSX, "text/csv"]


def pages_of(content):
    return load_workbook(io.BytesIO(content)).worksheets


def widths(page):
    return [column.width for column in page.column_dimensions.values()]


def test_exported_sheet_has_the_expected_layout_and_cell_types():
    rows = [["=1+1", Formula("=1+1", "0.0"), 2], ["\x00" + "字" * 33_000]]
    (page,) = pages_of(write_workbook([Sheet("表", ["甲", "乙", "丙"], rows, "题", ["尾"], frozen_columns=1)]))
    cells = [cell for row in page for cell in row if cell.value]
    assert [f"{cell.coordinate} {str(cell.value)[:4]} {cell.data_type} {cell.number_format}" for cell in cells] == [
        "A1 题 s @",
        "A2 甲 s @",
        "B2 乙 s @",
        "C2 丙 s @",
        "A3 =1+1 s @",
        "B3 =1+1 f 0.0",
        "C3 2 n General",
        "A4 字字字字 s @",
        "A6 尾 s @",
    ]
    assert len(page["A4"].value) == 32_000
    assert [cell.value for cell in cells if cell.font.bold] == ["题", "甲", "乙", "丙"]
    assert [cell.value for cell in cells if not cell.border.top.style] == ["题", "尾"]
    assert (page.freeze_panes, page.print_title_rows, page.print_area) == ("B3", "$2:$2", "'表'!$A$1:$C$6")
    setup = page.page_setup
    assert (setup.orientation, setup.paperSize, page.sheet_properties.pageSetUpPr.fitToPage, setup.fitToHeight) == (
        "landscape",
        9,
        True,
        0,
    )


def test_user_text_never_becomes_a_formula_or_a_link():
    typed = ("+1", "-2+3", "@SUM(A1)", '=HYPERLINK("http://192.0.2.1","x")', "\t=1+1", "=cmd|' /C calc'!A0")
    (page,) = pages_of(write_workbook([Sheet("表", ["列"] * len(typed), [typed])]))
    assert {(cell.data_type, cell.number_format, cell.hyperlink) for cell in page[2]} == {("s", "@", None)}


def test_column_widths_and_row_heights_fit_the_cell_text():
    rows = [["字" * 11, "甲\n乙a", Formula("=1")], ["字" * 10], ["甲\n\n乙"], ["字" * 999]]
    (page,) = pages_of(write_workbook([Sheet("表", ["甲", "乙", "丙", "很长的表头", "头" * 11], rows, widest=20)]))
    assert widths(page) == [20, 5, 8, 12, 20]
    assert [page.row_dimensions[number].height for number in range(1, 6)] == [32, 32, None, 48, 409]
    assert [cell.alignment.wrap_text for cell in page[2][:3]] == [True, True, None]
    assert page.freeze_panes == "A2"


class Lecturers(Importer):
    title = "讲师"
    explanation = "一人一行。"
    columns = (
        Column("name", "姓名", str, is_required=True, hint="全名", example="欧阳丽华"),
        Column("sex", "性别", str, suggestions=("男", "女")),
        Column("place", "地点", str, suggestions=("长" * 256,), example="长" * 30),
    )


def test_import_template_has_dropdown_choices_and_instructions():
    page, notes = pages_of(list_workbook(Lecturers()))
    assert (page.title, page.oddHeader.center.text, page.max_row, widths(page)) == ("讲师", "讲师", 26, [10, 6, 40])
    assert [cell.value for cell in page[1]] == ["姓名*", "性别", "地点"]
    assert page.column_dimensions["C"].number_format == "@", "Excel changes no text"
    assert [(str(rule.sqref), rule.formula1) for rule in page.data_validations.dataValidation] == [
        ("B2:B2000", '"男,女"')
    ]
    assert [*notes.values][1:4] == [
        ("整张表", None, "一人一行。", None),
        ("姓名", "必填", "全名", "欧阳丽华"),
        ("性别", None, "男、女", None),
    ]


def test_records_are_exported_in_an_importable_format():
    values = [True, False, None, 0, ("甲", "乙"), PartialDate(1986, 7), date(2026, 7, 1), Action.NEW, Unit(name="东一")]
    page, _ = pages_of(list_workbook(Lecturers(), [Unit(name="东二"), *({"name": value} for value in values)]))
    assert [cell.value for cell in page["A"][1:]] == [
        "东二",
        "是",
        "否",
        None,
        0,
        "甲\n乙",
        "1986-07",
        "2026-07-01",
        "新增",
        "东一",
    ]


def test_import_template_with_many_columns_uses_narrower_widths():
    importer = Lecturers()
    for times, widest in ((3, 26), (8, 12)):
        importer.columns = Lecturers.columns * times
        assert max(widths(pages_of(list_workbook(importer))[0])) == widest


def test_filter_covers_header_and_data_without_total_or_footer():
    sheets = [
        Sheet("表", ["甲", "乙"], [["一", 1]], "题", ["尾"], total=["合计", 1]),
        Sheet("定", ["甲"], [[1]], is_sortable=False),
    ]
    page, fixed = pages_of(write_workbook(sheets))
    assert [row[0] for row in page.values] == ["题", "甲", "一", "合计", None, "尾"]
    assert (page.auto_filter.ref, fixed.auto_filter.ref) == ("A2:B3", None)


def test_cells_of_one_column_keep_their_own_format_and_alignment():
    rows = [["甲"], [1], ["—"], ["长" * 60], [Formula("=1", "0.0")]] * 2
    header, *cells = load_workbook(io.BytesIO(write_workbook([Sheet("表", ["列"], rows)]))).active["A"]
    looks = [("@", None, None), ("General", None, None), ("@", "right", None), ("@", None, True), ("0.0", None, None)]
    assert [(cell.number_format, cell.alignment.horizontal, cell.alignment.wrap_text) for cell in cells] == looks * 2
    assert header.font.bold
    assert all(cell.border.left.style == "thin" and not cell.font.bold for cell in cells)
