"""Files of each format are unpacked into sheets, or refused with what to do."""

import io
import subprocess
import time
import zipfile
from dataclasses import replace
from datetime import datetime
from functools import partial
from unittest.mock import Mock

import pytest
from openpyxl import Workbook

from tests.imports.books import HE, LISTS, archive, book, on_disk, parts_of, roster, saved, word_file
from tests.imports.hostile import FLOODS, flood
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.cells.readers import paragraphs
from xiqiao.imports.formats import unpacking
from xiqiao.imports.formats.workbook import refuse_unsuitable_file, unpack
from xiqiao.imports.settings import LARGEST


def padded(parts, last_size=0):
    """Return an archive with a workbook and these empty parts. Its directory says that the last is `last_size` long."""
    stream = io.BytesIO()
    with zipfile.ZipFile(stream, "w") as made:
        for name in ("xl/workbook.xml", *parts):
            made.writestr(name, "")
        made.filelist[-1].file_size = last_size
    return stream.getvalue()


@pytest.fixture
def sheets_of(tmp_path):
    return lambda content: unpack(on_disk(content, tmp_path), "名册.xlsx")


def test_overlong_cell_is_reported_not_truncated(sheets_of):
    (sheet,) = sheets_of(book([["内容"], ["字" * 2100]]))
    with pytest.raises(ValueError, match="超出 100 个字，最多 2000 个字。"):
        paragraphs(2000)(sheet.rows[-1][-1][0])


def open_document(kind, content="<x/>"):
    """As LibreOffice begins it: the kind of file first, not compressed."""
    return archive(
        {"mimetype": f"application/vnd.oasis.opendocument.{kind}", "content.xml": content}, zipfile.ZIP_STORED
    )


def changed(name, change):
    """Return a sound workbook with one part changed."""
    parts = parts_of({"东一": "<sheetData/>"})
    return archive(parts | {name: change(parts[name])})


GOOD = roster(HE)
OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
#: The end of a part; whoever reads as far finds the workbook damaged instead of too large.
BROKEN = "</nonsense>"
BOMB = b'<!DOCTYPE w [<!ENTITY a "aaaaaaaaaa"><!ENTITY b "&a;&a;&a;&a;&a;&a;&a;&a;">]>'
#: Files that look sound from outside, and words of the sentence that refuses them.
INSIDE = [
    (changed("xl/worksheets/sheet1.xml", lambda part: BOMB + part), "不应有"),  # entities in a sheet
    (changed("xl/workbook.xml", lambda part: b"<!--" + b"x" * 10**6 + b"-->" + BOMB + part), "不应有"),  # entities behind a long remark
    (changed("xl/workbook.xml", lambda part: part.replace(b"http://schemas.openxmlformats.org/spreadsheetml/2006", b"http://purl.oclc.org/ooxml/spreadsheetml")), "另存为普通的"),  # a strict workbook
    (changed("xl/worksheets/sheet1.xml", lambda part: part[:-20]), "打不开"),  # broken markup
    (open_document("spreadsheet", BOMB + b"<x/>"), "不应有"),  # entities in an .ods
    (changed("xl/_rels/workbook.xml.rels", lambda _: b"<x/>"), "打不开"),  # no sheet
    (word_file(), "没有表格"),
]  # fmt: skip


def test_unsuitable_file_is_refused_before_unpacking():
    rows = [
        (b"", "名册.xlsx", "空的"),
        (OLE + b"\x00" * 600 + "WordDocument".encode("utf-16-le"), "名册.doc", "另存为 .docx"),
        (OLE, "名册.ppt", "这不是表格"),
        (OLE + b"\x00" * 60 + "EncryptedPackage".encode("utf-16-le"), "名册.xlsx", "打开密码"),
        (b"a,\x00", "名册.csv", "这不是表格"),
        (OLE + "Book Title".encode("utf-16-le"), "名册.DOC", "另存为 .docx"),
        ("请见附件".encode(), "名册.eml", "这不是表格"),
        (b"\xff\x80\x81,\xfe\xff\xff", "名册.csv", "编码读不出来"),
        (
            b"<html><table><tr><td>x</td></tr></table>",
            "export.xls",
            "网页格式.*“另存为” .xlsx",
        ),
        (b'\xef\xbb\xbf<?xml version="1.0"?><Workbook/>', "export.xls", "“另存为” .xlsx"),
        (open_document("text"), "名册.ods", "不是表格"),
        (b"\x89PNG\r\n\x1a\n" + b"\x00" * 100, "名册.png", "换 Excel 或 Word 原件"),
        (archive({"a.xml": "x"}), "名册.zip", "不是表格"),
        (archive({"ppt/presentation.xml": "x"}), "名册.pptx", "不是表格"),
        (GOOD[:500], "名册.xlsx", "损坏"),
        (padded(["xl/vbaProject.bin"]), "名册.xlsm", "宏"),
        (
            padded(["xl/worksheets/sheet1.xml"], 250_000_000),
            "名册.xlsx",
            "解压后过大",
        ),
        (b"%PDF-".ljust(LARGEST), "名册.pdf", "原件"),
        (b"PK" + b"\x00" * LARGEST, "名册.xlsx", "超过 10 MB（现为 10.0 MB）"),
    ]
    began = time.process_time()
    for content, name, sentence in rows:
        with pytest.raises(RuleBroken, match=sentence):
            refuse_unsuitable_file(content, name)
            pytest.fail(f"taken: {sentence}")
    assert time.process_time() - began < 10, "the directory alone must tell"
    refuse_unsuitable_file(b"a,b", "名册.TXT")


def test_bad_content_inside_a_workbook_is_refused_during_unpacking(sheets_of):
    for content, sentence in INSIDE:
        refuse_unsuitable_file(content, "名册.xlsx")
        with pytest.raises(RuleBroken, match=sentence):
            sheets_of(content)


def test_workbook_part_with_too_many_elements_is_refused_early(sheets_of, monkeypatch):
    """The shared texts are tried with the real limits, and each kind of part with a thirtieth of them."""

    def refuse(part, head, each, _tail, size=1_000_000):
        with pytest.raises(RuleBroken, match=r"请只保留名单|分几次导入"):
            sheets_of(flood(part, head, each, BROKEN, size))

    refuse(*FLOODS[0], size=30_000_000)
    monkeypatch.setattr(unpacking, "SHEET_ELEMENTS_MOST", 50_000)
    monkeypatch.setattr(unpacking, "OTHER_ELEMENTS_MOST", 3_000)
    for each in FLOODS:
        refuse(*each)


@pytest.mark.usefixtures("programs_started")
def test_workbook_is_refused_if_its_unpacking_times_out_or_is_killed(sheets_of, monkeypatch):
    ends = [subprocess.TimeoutExpired("", 1), subprocess.CompletedProcess("", -9, stdout=b"")]
    monkeypatch.setattr(subprocess, "run", Mock(side_effect=ends))
    for sentence in ("时间过长", "读不下"):
        with pytest.raises(RuleBroken, match=sentence):
            sheets_of(GOOD)


@pytest.mark.usefixtures("programs_started")
def test_xls_and_xlsx_of_the_same_list_give_the_same_sheets():
    """Hidden rows, columns and sheets, merged cells, days, hours and errors of formulas (as LibreOffice saves both)."""
    old, new = (unpack(LISTS / f"one-list.{suffix}", "名册") for suffix in ("xls", "xlsx"))
    assert old == new
    (_, _, _, mistake, hidden, *_), is_hidden = new[0].rows, new[1].is_hidden
    assert (mistake[2][6], hidden[1], is_hidden) == ({"e": "#DIV/0!"}, True, True)
    assert old[0].hidden_columns == [7]


def test_xls_with_an_embedded_theme_is_not_mistaken_for_xlsx():
    """Excel since 2013 and WPS store a ZIP inside the .xls."""
    (sheet,) = unpack(LISTS / "with-a-theme.xls", "名册.xls")
    assert [cells[0] for _, _, cells in sheet.rows] == ["姓名", "苏小婉", "温国强"]


def test_xls_dates_in_a_built_in_chinese_format_are_read():
    """Number 31 shows 2005年7月1日; the file does not define it."""
    (sheet,) = unpack(LISTS / "chinese-dates.xls", "名册.xls")
    assert [cells[5] for _, _, cells in sheet.rows[1:]] == [{"d": "2005-07-01"}, {"d": "1985-06-15"}]


def test_struck_out_xls_cells_are_reported_with_the_right_row_numbers(sheets_of):
    plain_font, struck_font = bytes.fromhex("31001500c80000"), bytes.fromhex("31001500c80008")
    content = (LISTS / "chinese-dates.xls").read_bytes().replace(plain_font, struck_font)
    (sheet,) = sheets_of(content)
    assert [number for number, index in sheet.struck if index == 0] == [1, 2, 3]


def test_workbook_with_the_1904_date_system_is_recognised(sheets_of):
    since_1904 = changed(
        "xl/workbook.xml", lambda part: part.replace(b"<sheets>", b'<workbookPr date1904="1"/><sheets>')
    )
    assert [sheets_of(each)[0].is_of_1904 for each in (GOOD, since_1904)] == [False, True]


def test_xlsx_sheet_keeps_values_errors_hidden_rows_and_merged_cells(sheets_of):
    sheet_xml = """<cols><col min="2" max="2"/><col min="59" max="99" hidden="true"/></cols><sheetData>
    <row r="2"><c r="A2"><f>1</f></c><c r="B2"><f>1</f><v>0.30000000000000004</v></c><c r="C2" t="str"><f>""</f></c>
    <c r="D2"/><c r="E2" t="e"><v>#REF!</v></c></row><row hidden="1"><c><v>2.0</v></c></row></sheetData>
    <mergeCells><mergeCell ref="A1"/><mergeCell ref="B2:AB3"/><mergeCell ref="BH1:BH2"/><mergeCell ref="BI1:BI2"/></mergeCells>"""
    sheet, unnamed = sheets_of(archive(parts_of({" 东\u200b一  甲": sheet_xml, " ": "<sheetData/>"}) | {"a.png": b"x"}))
    assert sheet.rows == [[2, False, [{"e": "没有结果"}, 0.3, None, None, {"e": "#REF!"}]], [3, True, [2]]]
    assert (sheet.hidden_columns, sheet.merged) == ([59, 60], [[2, 2, 3, 28], [1, 60, 2, 60]])
    assert (sheet.name, unnamed.name) == ("东一 甲", "第2张表")


DAY = {"d": "2026-07-01"}


def test_date_cell_keeps_its_time_and_is_flagged_if_its_format_hides_the_year_or_day(sheets_of):
    cases = [
        ("07-01", "yyyy-m", DAY | {"dayless": True}),
        ("07-02", "yyyy-m", {"d": "2026-07-02"}),
        ("07-01", "yyyy", DAY),
        ("07-01", "mmm", DAY),
        ("07-01", 'M/D" day"', DAY | {"yearless": True}),
        ("07-01 09:29:40", "yyyy-m", DAY | {"t": "09:30"}),
        ("07-01 23:59", "y/m/d", DAY | {"t": "23:59"}),
        ("07-01 23:59:59", "y/m/d", DAY),
        ("06-30 23:59:17", "y/m/d", DAY | {"was": "2026-06-30 23:59"}),
    ]

    def write(page):
        for column, (moment, pattern, _) in enumerate(cases, 1):
            page.cell(1, column, datetime.fromisoformat(f"2026-{moment}")).number_format = pattern

    assert sheets_of(book([], arrange=write))[0].rows[0][2] == [cell for *_, cell in cases]


ODS = """<x><date-style name="md"><day/></date-style><date-style name="ym"><year/></date-style>
<style name="y" data-style-name="md"/><style name="d" data-style-name="ym"/><style name="h"><p display="false"/><p/></style>
<style name="s"><p text-line-through-style="solid"/><p/></style><table style-name="h"/>
<table><table-column number-columns-repeated="2"/><table-column visibility="collapse" number-columns-repeated="2"/>
<table-row visibility="collapse">
<table-cell style-name="s" number-rows-spanned="2" number-columns-spanned="3">甲<annotation>注</annotation>乙<p>丙</p></table-cell>
<covered-table-cell style-name="s"/><table-cell value-type="percentage" value="1.5"/><table-cell value-type="error">#N/A</table-cell>
</table-row><table-row number-rows-repeated="3"><table-cell/></table-row><table-row number-rows-repeated="2">
<table-cell style-name="y" value-type="date" date-value="2026-07-01"/>
<table-cell style-name="d" value-type="date" date-value="2026-07-01"/>
<table-cell style-name="d" value-type="date" date-value="2026-07-02" number-columns-repeated="2"/></table-row></table></x>"""


def test_ods_reader_returns_the_values_and_marks_hidden_or_merged_or_struck_cells(sheets_of):
    hidden, sheet = sheets_of(open_document("spreadsheet", ODS))
    days = [DAY | {"yearless": True}, DAY | {"dayless": True}, *[{"d": "2026-07-02"}] * 2]
    assert sheet.rows == [[1, True, ["甲乙\n丙", None, "150%", {"e": "#N/A"}]], [5, False, days], [6, False, days]]
    assert (hidden.is_hidden, sheet.is_hidden, sheet.hidden_columns) == (True, False, [3, 4])
    assert (sheet.merged, sheet.struck) == ([[1, 1, 2, 3]], [[1, 0]])


@pytest.mark.parametrize("name", ["one-list.ods", "one-list.xls", "one-list.xlsx", "lecturers-in-word.docx"])
def test_limits_on_rows_and_sheets_apply_to_every_import_file_format(monkeypatch, name):
    read = partial(unpack, LISTS / name, name)
    whole, *others = read()
    monkeypatch.setattr(unpacking, "SHEETS_MOST", len(others) + 1)
    monkeypatch.setattr(unpacking, "ROWS_MOST", whole.rows[-1][0])
    assert read()[0] == whole
    monkeypatch.setattr(unpacking, "ROWS_MOST", whole.rows[-1][0] - 1)
    assert read()[0] == replace(whole, rows=whole.rows[:-1], is_cut=True)
    monkeypatch.setattr(unpacking, "SHEETS_MOST", len(others))
    with pytest.raises(RuleBroken, match="分几次导入"):
        read()
    monkeypatch.setattr(unpacking, "PART_MOST", 0)
    monkeypatch.setattr(unpacking, "SHEETS_MOST", 9)
    if not name.endswith(".xls"):
        with pytest.raises(RuleBroken, match=r"内容过多|解压后过大"):
            read()


WORD = """<body><p><t>名</t><tab/><t>册 </t></p><p/><tbl><tblGrid><gridCol/><gridCol/></tblGrid>
<tr><tc><tcPr><gridSpan val="2"/></tcPr><r><rPr><dstrike/></rPr><t>甲</t></r><r/></tc></tr><tr><tc/></tr>
<tr><trPr><gridBefore val="1"/></trPr><tc><r><rPr><strike/></rPr><t>乙</t></r><r><br/><t>丙</t></r></tc></tr></tbl>
<p><t>续</t></p><tbl><tblGrid><gridCol/><gridCol/></tblGrid>
<tr><tc><tcPr><vMerge/></tcPr><r><rPr><strike val="0"/></rPr><t>丁</t></r></tc></tr>
<tr><tc><tcPr><vMerge/></tcPr></tc><tc><r><rPr><strike/></rPr><t>戊</t></r></tc></tr></tbl>
<tbl><tr><tc><t>己</t></tc></tr></tbl></body>"""


def test_word_tables_with_the_same_column_count_are_merged_into_one_sheet(sheets_of):
    first, second = sheets_of(archive({"word/document.xml": WORD}))
    assert first.rows == [
        [1, False, ["名 册"]],
        [2, False, ["甲", None]],
        [4, False, [None, "乙\n丙"]],
        [5, False, ["续"]],
        [6, False, ["丁"]],
        [7, False, [None, "戊"]],
    ]
    assert (first.merged, first.struck) == ([[1, 1, 1, 2], [2, 1, 2, 2], [5, 1, 5, 2], [6, 1, 7, 1]], [[2, 0], [7, 1]])
    assert (first.name, second.name, second.rows) == ("表1", "表2", [[1, False, ["己"]]])


@pytest.mark.parametrize(("value", "is_cut"), [('=IF(B20005="","",1)', False), ("何秀英", True), (0, True)])
def test_formulas_without_a_result_below_the_last_row_make_no_sheet_too_long(sheets_of, value, is_cut):
    made = Workbook()
    made.active["A1"], made.active["A20005"] = "姓名", value
    assert sheets_of(saved(made))[0].is_cut is is_cut
