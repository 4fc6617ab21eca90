"""Several columns below one header that Excel has merged, with headers of their own or none."""

import pytest
from sqlalchemy import select

from tests.imports.books import book
from tests.imports.staged import open_questions, staged_rows
from xiqiao.core.db import db
from xiqiao.imports.batch_files import sheets_path
from xiqiao.imports.importers import Action
from xiqiao.imports.models import StagedRow
from xiqiao.imports.rows import FindingLevel


def read(take_in, kind, rows, *merged, sheet="Sheet1"):
    """What stands in the rows that come in; nothing is to be checked of the sheet."""
    batch = take_in(book(rows, sheet, lambda page: [page.merge_cells(each) for each in merged]), kind)
    of_sheets = select(StagedRow).where(StagedRow.batch_id == batch.id, StagedRow.action.is_(None))
    said = [
        each
        for row in db.session.scalars(of_sheets)
        for each in row.row_findings
        if each.level is not FindingLevel.NOTE
    ]
    assert (said, open_questions(batch)) == ([], [])
    rows = [row for row in staged_rows(batch) if row.action is not Action.ABSENT]
    assert {row.action for row in rows} == {Action.NEW}, rows[0].row_findings
    return [(row.title, {label: new for label, (_, new) in row.changed.items()}) for row in rows]


def test_a_day_and_what_belongs_to_it_stand_below_one_header(take_in):
    for day, rest, when in [
        ("3月5日", "15:00", "2027年3月5日（周五）15:00–17:00"),
        ("3月", "5日", "2027年3月5日（周五）全天"),
        ("3月5日", "周五", "2027年3月5日（周五）全天"),
        ("3月5日", None, "2027年3月5日（周五）全天"),
    ]:
        rows = [["2027年活动计划"], ["活动", "活动时间", None, "地点"], ["学雷锋", day, rest, "广场"]]
        ((_, event),) = read(take_in, "events", rows, "B2:C2")
        assert (event["时间"], event["地点"]) == (when, "广场"), rest


def test_nothing_is_kept_of_an_address_on_two_columns(take_in):
    rows = [["姓名", "性别", "家庭住址", None], ["陆阿金", "女", "甲巷", "九十九号"]]
    batch = take_in(book(rows, "东二", lambda page: page.merge_cells("C1:D1")))
    assert "九十九" not in sheets_path(batch.id).read_text("utf-8")
    batch = take_in(book([rows[0], [None, None, "村", "门牌"], rows[1]], "东二"))
    assert "九十九" not in sheets_path(batch.id).read_text("utf-8")


@pytest.mark.parametrize(
    "header", ["家庭住址", "住  址", "通讯地址", "现居住地", "居住地", "常住地址", "家庭详细地址", "户口地址"]
)
@pytest.mark.parametrize("other_headers", [["姓名", "性别"], ["甲", "乙"]])
def test_no_address_is_stored_however_it_is_written(take_in, other_headers, header):
    batch = take_in(book([[*other_headers, header], ["陆阿金", "女", "现住址：樵东村三巷5号"]], "东二"))
    assert "三巷" not in sheets_path(batch.id).read_text("utf-8")
