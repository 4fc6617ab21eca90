"""What is refused at the door, cheaply and with what to do."""

import io
import re
import time
import zipfile
from datetime import date
from pathlib import Path

import pytest

from tests.imports.books import HE, HEAD, book, on_disk
from tests.imports.hostile import FLOODS, flood
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports import unpacking
from xiqiao.imports.cells import paragraphs
from xiqiao.imports.workbook import refuse_unsuitable_file, unpack


def archive(last_size=None, **parts):
    """With `last_size`, the directory says that the last part is so long."""
    stream = io.BytesIO()
    with zipfile.ZipFile(stream, "w", zipfile.ZIP_DEFLATED) as made:
        for name, content in parts.items():
            made.writestr(name.replace("__", "/").replace("_xml", ".xml").replace("_bin", ".bin"), content)
        if last_size:
            made.filelist[-1].file_size = last_size
    return stream.getvalue()


def test_what_is_too_long_for_a_column_is_said_and_not_cut_before_it_is_read(tmp_path):
    (sheet,) = unpack(on_disk(book([["内容"], ["字" * 2100]]), tmp_path), "清单.xlsx")
    with pytest.raises(ValueError, match="超出 100 个字，最多 2000 个字。"):
        paragraphs(2000)(sheet.rows[-1][-1][0])


def open_document(kind, content="<x/>"):
    """As LibreOffice begins it: the kind of file first, not compressed."""
    stream = io.BytesIO()
    with zipfile.ZipFile(stream, "w") as made:
        made.writestr("mimetype", f"application/vnd.oasis.opendocument.{kind}")
        made.writestr("content.xml", content)
    return stream.getvalue()


def changed(content, name, change):
    """The workbook with one part changed."""
    stream = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(content)) as old, zipfile.ZipFile(stream, "w", zipfile.ZIP_DEFLATED) as new:
        for member in old.infolist():
            part = old.read(member)
            new.writestr(member.filename, change(part) if member.filename == name else part)
    return stream.getvalue()


LISTS = Path(__file__).with_name("lists")
GOOD = book([HEAD, HE])
OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
#: The end of a part; whoever reads as far finds the workbook damaged instead of too large.
BROKEN = "</nonsense>"
BOMB = b'<!DOCTYPE w [<!ENTITY a "aaaaaaaaaa"><!ENTITY b "&a;&a;&a;&a;&a;&a;&a;&a;">]>'
INSIDE = [
    ("entities in a sheet", changed(GOOD, "xl/worksheets/sheet1.xml", lambda part: BOMB + part), "不应有"),
    ("entities behind a long remark", changed(GOOD, "xl/workbook.xml", lambda part: b"<!--" + b"x" * 10**6 + b"-->" + BOMB + part), "不应有"),
    ("a strict workbook", changed(GOOD, "xl/workbook.xml", lambda part: part.replace(b"http://schemas.openxmlformats.org/spreadsheetml/2006", b"http://purl.oclc.org/ooxml/spreadsheetml")), "另存为普通的"),
    ("broken markup", changed(GOOD, "xl/worksheets/sheet1.xml", lambda part: part[:-20]), "打不开"),
    ("entities in an .ods", open_document("spreadsheet", BOMB + b"<x/>"), "不应有"),
    ("no sheet", changed(GOOD, "xl/_rels/workbook.xml.rels", lambda _: b"<x/>"), "打不开"),
]  # fmt: skip


def test_what_is_no_workbook_of_ours_is_refused_at_once():
    rows = [
        ("empty", b"", "名册.xlsx", "空的"),
        ("an old Word file", OLE + b"\x00" * 600 + "WordDocument".encode("utf-16-le"), "名册.doc", "另存为 .docx"),
        ("old slides", OLE, "名册.ppt", "这不是表格"),
        ("encrypted", OLE + b"\x00" * 60 + "EncryptedPackage".encode("utf-16-le"), "名册.xlsx", "打开密码"),
        ("a letter", "请见附件".encode(), "名册.eml", "这不是表格"),
        ("csv in no encoding", b"\xff\x80\x81,\xfe\xff\xff", "名册.csv", "编码读不出来"),
        (
            "html from a web system",
            b"<html><table><tr><td>x</td></tr></table>",
            "export.xls",
            "网页格式.*“另存为” .xlsx",
        ),
        ("xml from a web system", b'\xef\xbb\xbf<?xml version="1.0"?><Workbook/>', "export.xls", "“另存为” .xlsx"),
        ("an OpenDocument letter", open_document("text"), "名册.ods", "只能上传"),
        ("pdf", b"%PDF-1.7 a, b", "名册.pdf", "换 Excel 或 Word 原件"),
        ("picture", b"\x89PNG\r\n\x1a\n" + b"\x00" * 100, "名册.png", "换 Excel 或 Word 原件"),
        ("another archive", archive(a_xml="x"), "名册.zip", "只能上传"),
        ("cut off", GOOD[:500], "名册.xlsx", "损坏"),
        ("macros", archive(xl__workbook_xml="<w/>", xl__vbaProject_bin="x"), "名册.xlsm", "宏"),
        (
            "a bomb",
            archive(250_000_000, xl__workbook_xml="<w/>", xl__worksheets__sheet1_xml="0"),
            "名册.xlsx",
            "解压后过大",
        ),
        (
            "a million parts",
            archive(xl__workbook_xml="<w/>", **{f"p{n}_xml": "" for n in range(5_100)}),
            "名册.xlsx",
            "解压后过大",
        ),
        ("too large", b"PK" + b"\x00" * (10 * 1024 * 1024), "名册.xlsx", "超过 10 MB"),
    ]
    began = time.process_time()
    for kind, content, name, sentence in rows:
        with pytest.raises(RuleBroken, match=sentence):
            refuse_unsuitable_file(content, name)
            pytest.fail(f"taken: {kind}")
    assert time.process_time() - began < 10, "the directory alone must tell"


@pytest.mark.parametrize(("content", "sentence"), [row[1:] for row in INSIDE], ids=[row[0] for row in INSIDE])
def test_what_only_unpacking_shows_is_refused_there(tmp_path, content, sentence):
    refuse_unsuitable_file(content, "名册.xlsx")
    with pytest.raises(RuleBroken, match=sentence):
        unpack(on_disk(content, tmp_path), "名册.xlsx")


def test_a_part_that_repeats_itself_without_end_is_not_read_to_its_end(tmp_path, monkeypatch):
    """Sheets and their texts in full size; and each kind of part, with a thirtieth of what is read of one."""

    def refuse(flooded, size):
        content = flood(*flooded[:-1], BROKEN, size)
        refuse_unsuitable_file(content, "名册.xlsx")
        with pytest.raises(RuleBroken) as refused:
            unpack(on_disk(content, tmp_path), "名册.xlsx")
        assert re.search("请只保留名单|分几次导入", refused.value.sentence), flooded

    refuse(FLOODS[0], 30_000_000)
    monkeypatch.setattr(unpacking, "SHEET_ELEMENTS_MOST", 50_000)
    monkeypatch.setattr(unpacking, "OTHER_ELEMENTS_MOST", 3_000)
    for each in FLOODS:
        refuse(each, 1_000_000)


def test_more_sheets_than_a_list_has_are_refused_before_each_is_opened(tmp_path):
    sheets = next(each for each in FLOODS if "<sheet " in each[2])
    with pytest.raises(RuleBroken, match="超过 60 张"):
        unpack(on_disk(flood(*sheets[:-1], BROKEN, 1_000_000), tmp_path), "名册.xlsx")


@pytest.mark.usefixtures("programs_started")
def test_one_list_is_the_same_sheets_in_the_old_format_and_in_the_new():
    """Hidden rows, columns and sheets, merged cells, days, hours and faults of formulas (as LibreOffice saves both)."""
    old, new = (unpack(LISTS / f"one-list.{suffix}", "名册") for suffix in ("xls", "xlsx"))
    assert old == new
    (_, _, _, mistake, hidden, *_), is_hidden = new[0].rows, new[1].is_hidden
    assert (mistake[2][6], hidden[1], is_hidden) == ({"e": "#DIV/0!"}, True, True)


def test_a_small_xls_with_the_theme_of_excel_is_no_xlsx():
    """Excel since 2013 and WPS store a ZIP inside the .xls."""
    (sheet,) = unpack(LISTS / "with-a-theme.xls", "名册.xls")
    assert [cells[0] for _, _, cells in sheet.rows] == ["姓名", "苏小婉", "温国强"]


def test_days_of_an_xls_in_a_chinese_format_without_a_pattern_are_read():
    """Number 31 shows 2005年7月1日; the file does not define it."""
    (sheet,) = unpack(LISTS / "chinese-dates.xls", "名册.xls")
    assert [cells[5] for _, _, cells in sheet.rows[1:]] == [{"d": "2005-07-01"}, {"d": "1985-06-15"}]


def test_struck_cells_of_an_xls_keep_the_numbers_of_their_rows(tmp_path):
    plain_font, struck_font = bytes.fromhex("31001500c80000"), bytes.fromhex("31001500c80008")
    content = (LISTS / "chinese-dates.xls").read_bytes().replace(plain_font, struck_font)
    (sheet,) = unpack(on_disk(content, tmp_path), "名册.xls")
    assert [number for number, index in sheet.struck if index == 0] == [1, 2, 3]


def test_a_formula_that_nobody_reckoned_is_told(tmp_path):
    content = book([[*HEAD, "人数"], [*HE[:5], '=A1&""', "=1+1"]])
    (sheet,) = unpack(on_disk(content, tmp_path), "名册.xlsx")
    assert sheet.rows[1][2][5:] == [{"e": "没有结果"}, {"e": "没有结果"}]


def test_a_workbook_of_a_mac_counts_its_days_from_1904(tmp_path):
    since_1904 = changed(
        GOOD, "xl/workbook.xml", lambda part: part.replace(b"<sheets>", b'<workbookPr date1904="1"/><sheets>')
    )
    assert [unpack(on_disk(each, tmp_path), "名册.xlsx")[0].is_of_1904 for each in (GOOD, since_1904)] == [False, True]


def test_a_sum_of_fractions_is_what_excel_shows(tmp_path):
    (sheet,) = unpack(on_disk(book([[0.1 + 0.2, 92.50000000000001]]), tmp_path), "名册.xlsx")
    assert sheet.rows[0][2] == [0.3, 92.5]


ODS = """<x><date-style name="md"><day/></date-style><date-style name="ym"><year/></date-style>
<style name="y" data-style-name="md"/><style name="d" data-style-name="ym"/><style name="h"><p display="false"/></style>
<style name="s"><p text-line-through-style="solid"/></style><table style-name="h"/>
<table><table-column/><table-column visibility="collapse"/><table-row visibility="collapse">
<table-cell style-name="s" number-rows-spanned="2">甲<annotation>注</annotation></table-cell>
<table-cell value-type="float" value="1.5"/><table-cell value-type="error">#N/A</table-cell>
<table-cell style-name="y" value-type="date" date-value="2026-07-01"/>
<table-cell style-name="d" value-type="date" date-value="2026-07-01"/></table-row></table></x>"""
DAY = {"d": "2026-07-01"}


def test_an_open_document_keeps_its_values_and_marks(tmp_path):
    hidden, sheet = unpack(on_disk(open_document("spreadsheet", ODS), tmp_path), "名册.ods")
    assert sheet.rows == [[1, True, ["甲", 1.5, {"e": "#N/A"}, DAY | {"yearless": True}, DAY | {"dayless": True}]]]
    assert (hidden.is_hidden, sheet.is_hidden, sheet.hidden_columns) == (True, False, [2])
    assert (sheet.merged, sheet.struck) == ([[1, 1, 2, 1]], [[1, 0]])


def test_a_day_that_is_shown_as_a_month_is_one_only_on_the_first(tmp_path):
    def as_months(page):
        for cell in page[1]:
            cell.number_format = "yyyy-m"

    content = book([[date(2026, 7, 1), date(2026, 7, 2), "#N/A"]], arrange=as_months)
    (sheet,) = unpack(on_disk(content, tmp_path), "名册.xlsx")
    assert sheet.rows[0][2] == [DAY | {"dayless": True}, {"d": "2026-07-02"}, {"e": "#N/A"}]


def test_each_format_has_the_limits_of_sheets_and_of_size(monkeypatch):
    for limit, sentence in (("SHEETS_MOST", "分几次导入"), ("PART_MOST", "内容过多|解压后过大")):
        monkeypatch.setattr(unpacking, limit, 0)
        for name in ("one-list.ods", "lecturers-in-word.docx", "one-list.xls" + "x" * (limit == "PART_MOST")):
            with pytest.raises(RuleBroken, match=sentence):
                unpack(LISTS / name, name)
        monkeypatch.undo()
