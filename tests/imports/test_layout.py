"""Layouts that are not read are refused with one sentence, which names the form that works."""

from datetime import date

import pytest
from sqlalchemy import select

from tests.imports.books import HE, HEAD, LU, across, book
from tests.imports.staged import open_questions, staged_rows
from xiqiao.core.db import db
from xiqiao.imports.batch_files import sheets_path
from xiqiao.imports.importers import Action
from xiqiao.imports.models import StagedRow
from xiqiao.imports.raw_sheets import RawSheet
from xiqiao.imports.tables import read_workbook
from xiqiao.members.import_posts import PostsImporter


@pytest.mark.parametrize(
    ("kind", "rows", "sentence"),
    [
        ("members", [[cell for pair in zip(HEAD[at : at + 2], HE[at : at + 2], strict=True) for cell in pair] for at in (0, 2, 4)], "一张卡片"),
        ("members", [*zip(HEAD, HE, LU, strict=True)], "一列写一个"),
        ("members", [[*HEAD[:5], *HEAD[:5]], [*HE[:5], *LU[:5]]], "左右并排"),
        ("events", [["时间", "工作内容", "时间", "工作内容"], ["2027-1-5", "述职会", "2027-7-1", "表彰"]], "左右并排"),
        ("members", [["姓名", "性别", "入党年", "入党月"], [*HE[:2], 2005, 7]], "年、月、日分成了几列"),
        ("events", [["年", "月", "日", "活动"], [2027, 3, 12, "植树"]], "年、月、日分成了几列"),
        ("events", [["月", "日", "活动"], [3, 12, "植树"]], "年、月、日分成了几列"),
        ("meetings_workbook", [["支部", "1月", "2月"], ["东一", "支委会", "党课"]], "表头是月份"),
        ("units", [HEAD, HE, LU], "人员名单"),
        ("units", [[*HEAD, "所在党支部"], [*HE, "东一"]], "人员名单"),
    ],
)  # fmt: skip
def test_a_layout_that_is_not_read_is_named(take_in, kind, rows, sentence):
    batch = take_in(book(rows, "东二"), kind)
    assert not [row for row in staged_rows(batch) if row.action is not Action.ABSENT]
    of_sheets = select(StagedRow).where(StagedRow.batch_id == batch.id, StagedRow.action.is_(None))
    assert [sentence in each.cell_text for row in db.session.scalars(of_sheets) for each in row.row_findings] == [True]
    assert open_questions(batch) == []


def test_nothing_is_kept_of_an_address_on_a_card(take_in):
    card = [[HEAD[at], HE[at]] for at in range(5)] + [["家庭住址", "甲巷九十九号"]]
    batch = take_in(book(card, "东二"))
    assert not batch.fault
    assert "九十九" not in sheets_path(batch.id).read_text("utf-8")


def test_a_column_for_each_post_or_year_is_read(take_in):
    head = [["支部", "书记", None, "组织委员", None, "任职时间"], [None, "姓名", "电话", "姓名", "电话", None]]
    rows = [*head, ["东二", "谭永福", "13900000011", "苏雪梅", "13900000012", "2026-3-1"]]
    rows.append(["东一", "待定", None, "空缺", None, None])
    batch = take_in(book(rows, arrange=across("A1:A2", "B1:C1", "D1:E1", "F1:F2")), "posts")
    assert [(row.title, row.changed["职务"][1]) for row in staged_rows(batch)] == [
        ("谭永福", "东二书记"),
        ("苏雪梅", "东二组织委员"),
    ]
    assert [row.cells["phone"] for row in staged_rows(batch)] == ["13900000011", "13900000012"]


def test_posts_may_stand_below_a_header_of_several(take_in):
    head = [["支部", "书记", "委员", None, "任职时间"], [None, None, "组织委员", "宣传委员", None]]
    rows = [*head, ["东二", "谭永福", "苏雪梅", "温家兴", "2026-3-1"]]
    merged = "A1:A2", "B1:B2", "C1:D1", "E1:E2"
    batch = take_in(book(rows, arrange=across(*merged)), "posts")
    assert [row.changed["职务"][1] for row in staged_rows(batch)] == ["东二书记", "东二组织委员", "东二宣传委员"]


def test_one_header_may_stand_above_the_first_and_the_last_day(take_in):
    rows = [["活动名称", "起止时间", None], ["培训班", date(2027, 3, 1), date(2027, 3, 3)]]
    (row,) = staged_rows(take_in(book(rows, arrange=across("B1:C1")), "events"))
    assert row.changed["时间"][1].startswith("2027年3月1日（周一）至3月3日")


def test_of_stars_by_year_only_the_unknown_column_is_asked_about(take_in, read_again):
    name = "东一经济社党群服务站"
    rows = [["党群服务中心", 2023, 2024, 2025], [name, "三星", "四星", "未评"]]
    batch = take_in(book(rows, "Sheet1"), "star_history")
    assert open_questions(batch) == ["党群服务中心"]
    found = [row.cells for row in staged_rows(read_again(batch, {"党群服务中心": "name"}))]
    assert found == [{"name": name, "star": star, "year": 2023 + at} for at, star in enumerate((3, 4, 0))]


def test_only_the_private_columns_of_a_roster_are_erased(take_in):
    batch = take_in(book([["姓名（与身份证一致）", *HEAD[1:5], "地址"], [*HE[:5], "甲巷九十九号"]], "东二"))
    stored = sheets_path(batch.id).read_text("utf-8")
    assert HE[0] in stored
    assert "九十九" not in stored


def test_a_struck_row_is_left_out_of_a_table_with_a_column_for_each_post():
    rows = [(1, False, ["党支部", "书记", "组织委员"]), (2, False, ["东一", "王明", "李亮"])]
    sheet = RawSheet("班子", False, rows, [], [], is_cut=False, struck=[(2, 0), (2, 1), (2, 2)])
    assert [row.is_sound for row in read_workbook([sheet], PostsImporter().columns, {}).rows] == [False, False]
