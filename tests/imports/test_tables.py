"""Sheets as clerks have them become rows; everything odd is said with sheet, row, cell and what to do."""

from datetime import datetime

import pytest
from openpyxl.styles import Font

from tests.imports.books import HE, HEAD, LU, across, book, on_disk
from xiqiao.imports import sheet_table, unpacking
from xiqiao.imports.raw_sheets import RawSheet
from xiqiao.imports.rows import FindingLevel
from xiqiao.imports.tables import read_workbook
from xiqiao.imports.workbook import unpack
from xiqiao.members.import_posts import PostsImporter
from xiqiao.members.importer import MembersImporter

COLUMNS = MembersImporter.columns


@pytest.fixture
def read(tmp_path):
    def make(rows, **more):
        tables = read_workbook(unpack(on_disk(book(rows, **more), tmp_path), "名册.xlsx"), COLUMNS, {})
        return tables.rows, tables.findings

    return make


def said(findings):
    return [(finding.cell, finding.sentence) for finding in findings]


def names(rows):
    return [row.values.get("name") for row in rows]


def test_a_plain_list_is_read(read):
    rows, findings = read([HEAD, HE, LU])
    assert names(rows) == ["陆阿金", "卢阿银"]
    assert rows[0].values == {
        "name": "陆阿金",
        "sex": "female",
        "birth": "1980-05",
        "joined": "2005-07-01",
        "confirmed": "2006-07-01",
        "phone": "13900000001",
    }
    assert (rows[0].sheet, rows[0].number, findings) == ("东一", 2, [])


def test_a_branch_ends_only_those_who_left_the_branch_before_it(read):
    branches = [["东一党支部"], HE, ["东二党支部"], LU]
    for sheet, lines, expected in [
        ("已转出党员", [HEAD, *branches], [False, False]),
        ("表", [["已转出党员名单"], HEAD, *branches], [False, False]),
        ("表", [HEAD, ["二、已转出党员"], *branches], [False, False]),
        ("表", [HEAD, ["东一党支部"], ["已转出党员"], HE, ["东二党支部"], LU], [False, True]),
    ]:
        assert [row.is_sound for row in read(lines, sheet=sheet)[0]] == expected, lines


def test_a_long_remark_is_no_heading(read):
    rows, _ = read([HEAD, ["东一党支部"], HE, ["请认真核对，" * 20], LU], arrange=across("A4:F4"))
    assert [row.values["branch"] for row in rows] == ["东一党支部"] * 2


def test_the_last_second_of_a_day_belongs_to_it(read):
    rows, _ = read([HEAD, [*HE[:3], datetime(2005, 7, 1, 23, 59, 59)]])  # noqa: DTZ001  # cells have no zone
    assert rows[0].values["joined"] == "2005-07-01"


def test_one_person_with_two_posts_keeps_the_whole_phone(tmp_path):
    content = book([["姓名", "职务", "手机"], ["陆阿金", "书记、组织委员", "0757/86881234"]])
    tables = read_workbook(unpack(on_disk(content, tmp_path), "班子.xlsx"), PostsImporter.columns, {})
    assert [row.values["phone"] for row in tables.rows] == ["075786881234"] * 2


def test_a_wider_second_table_does_not_hide_the_first(read):
    rows, _ = read([HEAD, HE, [*HEAD, "备注"], LU])
    assert names(rows) == ["陆阿金", "卢阿银"]


def test_subtotals_of_excel_are_no_rows(read):
    counted = [["东一 计数", 1], ["总计数", 1]]
    rows, findings = read([["所在支部", *HEAD], ["东一", *HE], *counted, ["东一 计数", *LU]])
    assert names(rows) == ["陆阿金", "卢阿银"]
    assert said(findings) == [(cell, "看来是合计或说明，没有读入。") for cell in ("A3", "A4")]
    rows, _ = read([HEAD, HE, ["其余见附件"]], arrange=lambda page: page.merge_cells("A3:B3"))
    assert names(rows) == ["陆阿金"], "a remark merged over two columns"


def test_a_list_out_of_a_pdf_or_a_chat_is_read_as_it_looks(read):
    head = ["姓名", "性\u00ad别", "出⽣年⽉", "入党日期", "转正日期", "⼿机"]
    copied = ["2. 王⼤明同志", "⼥", "一九八六年七月", "2005—7—1", "２００６。7。1", "\u202d+86 139-0000-0003\u202c"]
    rows, findings = read([head, copied])
    assert findings == []
    assert rows[0].values == {
        "name": "王大明",
        "sex": "female",
        "birth": "1986-07",
        "joined": "2005-07-01",
        "confirmed": "2006-07-01",
        "phone": "13900000003",
    }


@pytest.mark.parametrize("above", [1, 3, 13])
def test_titles_above_the_header_are_passed_over(read, above):
    rows, _ = read([*[["西樵镇东一党支部党员名册"]] * above, HEAD, HE])
    assert (names(rows), rows[0].number) == (["陆阿金"], above + 2)


def test_headers_are_known_by_other_words_and_with_what_people_add(read):
    head = ["姓 名*", "性别（必填）", "出生日期", "入党\n时间", "转正时间：", "联系电话"]
    rows, findings = read([head, HE])
    assert rows[0].values["joined"] == "2005-07-01"
    assert findings == []


def test_a_sheet_without_header_is_not_read_and_says_what_was_looked_for(read):
    rows, findings = read([HEAD, HE], 说明=[["填表说明"], ["请如实填写"]])
    assert len(rows) == 1
    assert findings[0].sheet == "说明"
    assert "没有找到表头（要有：姓名、性别）" in findings[0].sentence


@pytest.mark.parametrize(("second_cell", "warnings"), [(None, []), ("丙", ["这一列没有表头，没有读入。"])])
def test_a_single_cell_beside_the_table_is_no_column(read, second_cell, warnings):
    _, findings = read([HEAD, [*HE, "甲、乙"], [*LU, second_cell]])
    assert [finding.sentence for finding in findings] == warnings


def test_two_sheets_of_one_name_are_not_read():
    sheet = RawSheet("东一", False, [(1, False, HEAD), (2, False, HE)], [], frozenset(), False)
    tables = read_workbook([sheet, sheet], COLUMNS, {})
    assert (tables.rows, {finding.sentence for finding in tables.findings}) == (
        [],
        {"两张工作表同名，没有读入，请改名后重新导入。"},
    )


LAST_ROWS = "合计|总 计|合计：2人|共2人|制表人：冯月好|填表日期|注：以上属实|党组织书记签名：|以上共计1人|正式党员1人|单位（盖章）"


@pytest.mark.parametrize("last", LAST_ROWS.split("|"))
def test_totals_and_signatures_below_the_list_are_no_rows(read, last):
    rows, findings = read([HEAD, HE, [last, None, None, None, None, 2]])
    assert names(rows) == ["陆阿金"]
    assert said(findings) == [("A3", "看来是合计或说明，没有读入。")]


def test_empty_rows_between_are_passed_over(read):
    rows, _ = read([HEAD, HE, [], ["", None], LU])
    assert [row.number for row in rows] == [2, 5]


def test_id_numbers_are_never_read_and_their_values_never_shown(read):
    rows, findings = read([[*HEAD, "身份证号", "家庭住址"], [*HE, "440682198005011234", "东一经济社3巷"]])
    assert "440682198005011234" not in repr((rows, findings))
    assert "3巷" not in repr((rows, findings))
    assert [finding.sentence for finding in findings] == ["本系统不收身份证号和住址，这一列没有读入。"] * 2


def test_unknown_and_doubled_columns_are_named(read):
    _, findings = read([[*HEAD, "学历", "姓名"], [*HE, "本科", "x"]])
    assert said(findings) == [
        ("G1", "这一列不认识，没有读入。"),
        ("H1", "这一列不认识，没有读入。"),
    ]


def test_a_value_merged_over_rows_holds_for_each_of_them(read):
    head = ["所在支部", *HEAD]
    rows, findings = read(
        [head, ["东一", *HE], [None, *LU], ["东二", *HE]], arrange=lambda page: page.merge_cells("A2:A3")
    )
    assert [row.values["branch"] for row in rows] == ["东一", "东一", "东二"]
    assert said(findings) == [("A2", "合并的单元格，2到3行都按“东一”读入。")]


def test_hidden_rows_and_sheets_are_read_and_said(read):
    def hide(page):
        page.row_dimensions[3].hidden = True
        page.column_dimensions["F"].hidden = True

    rows, findings = read([HEAD, HE, LU], arrange=hide)
    assert [[finding.level for finding in row.findings] for row in rows] == [[], [FindingLevel.WARNING]]
    assert said(rows[1].findings) == [("A3", "这一行在表格里是隐藏的（常见于已转出的人），请核对是否该导入。")]
    assert said(findings) == [("F1", "这一列是隐藏的，也读入了。")]


def test_an_error_names_its_cell_and_what_stands_there(read):
    rows, _ = read([HEAD, [*HE[:2], "不详", *HE[3:]]])
    (finding,) = rows[0].findings
    assert (finding.sheet, finding.row, finding.cell, finding.cell_text) == ("东一", 2, "C2", "不详")
    assert "请写成" in finding.sentence

    def strike_out(page):
        for cell in page[3]:
            cell.font = Font(strike=True)

    rows, _ = read([HEAD, HE, LU], arrange=strike_out)
    assert [finding.cell for row in rows for finding in row.findings] == ["A3"], "a row that is struck out"


def test_a_required_cell_may_not_be_empty(read):
    rows, _ = read([HEAD, [None, *HE[1:]]])
    assert said(rows[0].findings) == [("A2", "没有填姓名。")]


def test_far_cells_cost_nothing(tmp_path):
    def far(page):
        page["XFD1048576"] = "x"

    sheets = unpack(on_disk(book([HEAD, HE], arrange=far), tmp_path), "名册.xlsx")
    assert len(sheets[0].rows) == 2
    assert sheets[0].is_cut


def test_more_rows_than_a_list_has_are_said(tmp_path, monkeypatch):
    for module in (unpacking, sheet_table):
        monkeypatch.setattr(module, "ROWS_MOST", 20)
    for count, is_said in ((19, False), (20, True)):
        tables = read_workbook(unpack(on_disk(book([HEAD, *[HE] * count]), tmp_path), "名册.xlsx"), COLUMNS, {})
        assert any("20 行以后" in finding.sentence for finding in tables.findings) == is_said, count
        assert len(tables.rows) == 19, count
