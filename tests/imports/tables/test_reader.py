"""Sheets as clerks have them become rows; everything odd is said with sheet, row, cell and what to do."""

import pytest
from openpyxl.styles import Font

from tests.imports.books import book, on_disk, raw_sheet, roster
from tests.imports.staged import reading, tables_of
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.formats.text_sheets import text_sheet
from xiqiao.imports.formats.workbook import unpack
from xiqiao.imports.tables.rows import NOTE, WARNING
from xiqiao.members.importing.importer import MembersImporter


def test_roster_copied_from_a_pdf_or_chat_is_normalised():
    head = "姓\u3000名* 性\u00ad别 出⽣年⽉ 入党\n时间 转正日期： ⼿机"
    copied = "2.\u3000王⼤明同志 ⼥ 一九八六年七月 2005—7—1 ２００６。7。1 \u202d+86\u3000139-0000-0003\u202c"
    assert (
        reading(MembersImporter, f"{head}|{copied}")[0]
        == "2 name=王大明 sex=female birth=1986-07 joined=2005-07-01 confirmed=2006-07-01 phone=13900000003"
    )


def test_headerless_sheet_gives_a_warning_only_if_no_other_sheet_has_the_list():
    notes = raw_sheet("请如实填写", name="说明")
    assert reading(MembersImporter, notes) == [
        "说明：请核对 前 15 行里没有找到表头（要有：姓名、性别），这张表没有读入。 no_header"
    ]
    assert [
        finding.level
        for finding in tables_of(MembersImporter, notes, "姓名 性别", raw_sheet("性别 手机", name="乙")).findings
    ] == [NOTE, WARNING]


def test_warning_names_a_typed_separator_that_split_no_line():
    (warning,) = reading(MembersImporter, text_sheet("名册\n姓名，性别\n陆金，女".encode(), "表.csv"))
    assert "各列是用“，”或“|”隔开的" in warning


def test_header_shared_by_several_sheets_points_to_the_sheet_where_it_excludes_rows():
    first = raw_sheet("性别 手机|女 1", name="甲")
    second = raw_sheet("姓名 性别 其他|陆金 女 退休", name="乙")
    third = raw_sheet("姓名 性别 其他|陆银 女 已转出", name="丙")
    tables = tables_of(MembersImporter, first, second, third)
    assert {word: heading.sheet for word, heading in tables.headings.items()} == {
        "姓名": "乙",
        "性别": "乙",
        "其他": "丙",
    }
    assert ([row.sheet for row in tables.rows], tables.titles) == (["乙", "丙"], {})
    assert [*tables_of(MembersImporter, first).headings] == ["性别", "手机"]


def test_file_is_reported_as_empty_only_if_every_sheet_is_empty():
    assert reading(MembersImporter, "", raw_sheet("", name="东二")) == [
        "东一、东二：请核对 里面是空的，请核对是不是传错了文件，或者没有保存。"
    ]
    assert reading(MembersImporter, "姓名 性别", raw_sheet("", name="东二")) == []


def test_sheets_with_duplicate_names_are_refused():
    assert (
        reading(MembersImporter, "姓名 性别|陆金 女", "姓名 性别|陆银 女")
        == ["东一：有误 两张工作表同名，没有读入，请改名后重新导入。"] * 2
    )


def test_hidden_and_struck_cells_are_read_and_reported(tmp_path):
    def mark(page):
        page.row_dimensions[2].hidden = True
        page.column_dimensions.group("B", "C", hidden=True)
        for cell in page[3]:
            cell.font = Font(strike=True)

    content = book("姓名 性别 支部|陆金 女|陆银 女", arrange=mark)
    assert reading(MembersImporter, *unpack(on_disk(content, tmp_path), "名册.xlsx")) == [
        "2 name=陆金 sex=female",
        "请核对 A2 这一行在表格里是隐藏的（常见于已转出的人），请核对是否该导入。",
        "3 name=陆银 sex=female",
        "有误 A3 划掉了，这一行没有读入。 struck",
        "东一：说明 B1 性别 这一列是隐藏的，也读入了。",
        "东一：说明 C1 支部 这一列是隐藏的，也读入了。",
    ]


def test_sheet_that_is_too_long_is_refused_whole():
    with pytest.raises(RuleBroken, match="“东一”超过 20000 行，没有导入任何内容"):
        reading(MembersImporter, raw_sheet("姓名 性别", is_cut=True))


def test_export_artefacts_and_null_placeholders_are_stripped_from_cells(tmp_path):
    content = roster(
        "陆金_x000D_\n \u00a0女 '1980-05-01 nan / '13900000001", "陆银 女 — NULL _ 13900000002.0 —", more="备注"
    )
    assert reading(MembersImporter, *unpack(on_disk(content, tmp_path), "名册.xlsx")) == [
        "2 name=陆金 sex=female birth=1980-05-01 phone=13900000001",
        "3 name=陆银 sex=female phone=13900000002",
    ]
