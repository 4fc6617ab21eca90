"""The rows of a batch in groups by outcome, and the next steps after it."""

import io
from collections import Counter
from functools import partial

import pytest
from openpyxl import load_workbook

from tests.imports.books import HE, book, roster, table
from tests.imports.staged import staged_rows, stored_batch
from xiqiao.core.db import db
from xiqiao.imports.batches.next_steps import next_steps
from xiqiao.imports.batches.preview import (
    count_groups,
    count_to_write,
    findings_workbook,
    first_lines,
    groups,
    headers_of,
    is_done,
    left_out_rows,
    lines_of,
    sheet_findings,
    waiting_for,
)
from xiqiao.imports.importers import ASKS, DOUBT, Action
from xiqiao.imports.models import Batch, BatchState, StagedRow
from xiqiao.imports.tables.rows import ERROR, NOTE, WARNING, RowFinding
from xiqiao.imports.tables.texts import FindingKind

ROSTER = table(
    "姓名 性别 入党日期 转正日期 手机 支部 备注 学历 住址",
    "陆金 女 2005-7 2006-7 _ 东二 _ 本科",
    "陆银 女 2005-7 2006-7 75786800011 东二",
    "陆铜 不详 2005-7 2006-7 123 东二",
    "陆铁 女 2005-7 2001-7 _ 东二",
    "陆锡 女 2005-7 2006-7 _ 东九",
    "陆铝 女 2005-7 2006-7 _ 东九",
    "陆锌 女 2005-7 2006-7 _ 东二 已转出",
    "谭永福 男 _ _ 13900000009 东二",
    "冯月好 女 _ _ _ 东一",
)


@pytest.fixture
def batch(take_in):
    """A roster with a row of each outcome, beside another batch that must not show."""
    take_in(book("姓名 性别 民族|卢金 不详 汉"))
    return take_in(book(ROSTER, "表"))


def shown(lines):
    return [(line.row.title, *line.remarks) for line in lines]


def test_preview_groups_rows_by_their_outcome(batch):
    counts = count_groups(batch)
    assert dict(counts) == {
        "absent": counts["absent"],
        "new": 1,
        "look": 1,
        "wrong": 2,
        "asked": 2,
        "out": 1,
        "update": 1,
        "same": 1,
    }
    assert count_to_write(counts) == 3
    look, update, *_, absent = found = groups(batch, counts)
    assert [(group.title, group.is_open, group.lines[0].row.title) for group in found[:4]] == [
        ("请核对", True, "陆银"),
        ("有变", True, "谭永福"),
        ("新增", False, "陆金"),
        ("没有变", False, "冯月好"),
    ]
    assert (absent.key, absent.size) == ("absent", len(absent.lines))
    assert look.lines[0].values == {
        "支部": ("东二", ""),
        "类别": ("正式党员", ""),
        "性别": ("女", ""),
        "入党日期": ("2005-07", ""),
        "转正日期": ("2006-07", ""),
        "手机": ("075786800011", "表里是 75786800011"),
    }
    assert (update.labels, update.lines[0].values) == (["手机"], {"手机": ("13900000009", "系统里是 无")})
    assert shown(first_lines(batch, "wrong", "out")) == [
        (
            "陆铜",
            "“不详”不在可填的内容里，可填：男、女、男性、女性。",
            "E4“123” 这一格没有读入：手机号只能是数字，一格只填一个号码。",
        ),
        ("陆铁", "转正日期（2001年7月1日）早于入党日期（2005年7月1日）。"),
        ("陆锌", "备注写着“已转出”，这一行没有读入。"),
    ]
    assert waiting_for(batch) == {"东九": ["陆锡", "陆铝"]}
    keys = [row.id for row in staged_rows(batch)]
    assert ([row.title for row in left_out_rows(batch, keys)], left_out_rows(batch, keys[:6])) == (["陆锌"], [])


def test_import_findings_can_be_listed_and_downloaded(batch):
    findings = sheet_findings(batch)
    assert [headers_of(findings * 2, kind) for kind in (FindingKind.UNREAD, FindingKind.PRIVATE)] == [
        ["学历"],
        ["住址"],
    ]
    page = load_workbook(io.BytesIO(findings_workbook(batch))).active
    assert [" ".join(filter(None, row)) for row in page.values] == [
        "名册.xlsx：要改的地方",
        "工作表 行 单元格 性质 姓名或名称 表格里写的 怎么办",
        "表 3 E3 请核对 陆银 75786800011 表里是 75786800011",
        "表 4 B4 有误 陆铜 不详 “不详”不在可填的内容里，可填：男、女、男性、女性。",
        "表 4 E4 请核对 陆铜 123 这一格没有读入：手机号只能是数字，一格只填一个号码。",
        "表 8 G8 有误 陆锌 已转出 备注写着“已转出”，这一行没有读入。",
        "表 1 H1 说明 学历 学历 这一列不认识，没有读入。",
        "表 1 I1 说明 住址 住址 本系统不收身份证号和住址，这一列没有读入。",
    ]


def test_import_preview_classifies_a_row_by_its_action_and_questions_and_findings(context):
    for key, action, changed, finding in [
        ("look", Action.UPDATE, {DOUBT: ["", "甲"]}, (NOTE, "")),
        ("new", Action.NEW, {ASKS: ["甲"], "备注": ["", DOUBT]}, (NOTE, "")),
        ("same", Action.SAME, {}, (WARNING, "")),
        ("out", Action.ERROR, {}, (ERROR, "candidate")),
        ("asked", Action.ERROR, {ASKS: ["甲"]}, (ERROR, "left_out")),
        ("wrong", Action.CONFLICT, {}, (ERROR, "left_out")),
    ]:
        batch = stored_batch()
        row = {"sheet": "表", "number": 2, "title": "陆金", "action": action, "changed": changed, "findings": [finding]}
        db.session.add(StagedRow(batch_id=batch.id, **row))
        assert count_groups(batch) == {key: 1}


def test_preview_line_shows_the_original_value_and_dropped_cells():
    findings = [
        RowFinding(WARNING, "表", sentence="没有读入。", label="手机"),
        RowFinding(WARNING, "表", cell_text="隐 藏", sentence="隐藏的。"),
    ]
    row = StagedRow(action=Action.NEW, changed={"进度": ["完工", "完成"], DOUBT: ["", "同名"]}, findings=findings)
    values = {"进度": ("完成", "表里是 完工"), "手机": ("—", "没有读入。")}
    assert lines_of([row, row]) == (["进度", "手机"], [(row, values, ["同名", "隐藏的。"])] * 2)


def test_preview_collapses_a_long_group_of_new_rows_and_lists_at_most_fifty(take_in):
    people = [[f"陆{chr(0x4E00 + number)}", *HE[1:]] for number in range(51)]
    for count, is_open in ((15, True), (16, False), (51, False)):
        batch = take_in(roster(*people[:count], ["谭永福", "男"]))
        new, _, absent = groups(batch, count_groups(batch))
        assert (new.size, len(new.lines), new.is_open, absent.is_open) == (count, min(count, 50), is_open, True)
    assert len(first_lines(batch, "new")) == 50


def test_batch_is_done_once_confirmed_or_if_no_row_needs_importing():
    keys = ["look", "new", "update", "asked", "wrong", "same", "absent", "out"]
    for state, expected in {BatchState.READY: keys[5:], BatchState.CONFIRMED: keys, BatchState.READING: []}.items():
        assert [key for key in keys if is_done(Batch(state=state), Counter([key]))] == expected


def test_unit_import_links_to_the_five_latest_own_imports_with_unknown_units(app, context):
    lacking = partial(stored_batch, unclear={"units": ["东九"]})
    for name in "甲乙丙丁":
        lacking(name=name)
    lacking(name="戊", state=BatchState.READING)
    lacking(name="己")  # replaced by the next
    last = stored_batch(name="己", unclear={"units_before": ["东九"]})
    lacking(name="别人的", by_id=2)
    lacking(name="单位", kind="units")
    lacking(name="导入了", state=BatchState.CONFIRMED)
    stored_batch(name="不缺")
    units = stored_batch(kind="units")
    with app.test_request_context():
        steps = next_steps(units)
        assert [step.title for step in next_steps(stored_batch(kind="lessons"))] == ["看党史大课堂"]
    assert [step.title for step in steps if step.action == "继续"] == [f"接着导入{name}" for name in "己戊丁丙乙"]
    assert steps[0].url == f"/imports/batches/{last.id}"
    assert "查看" not in [step.action for step in steps]
