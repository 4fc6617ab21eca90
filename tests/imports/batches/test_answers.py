"""A list is read with the answers for it and for earlier lists, and gets its year."""

from datetime import date
from functools import partial

import pytest

from tests.imports.books import raw_sheet
from tests.imports.staged import finding_text, lines_read, stored_batch
from xiqiao.imports.batches.answers import apply_answers, read_sheets
from xiqiao.imports.importers import importers
from xiqiao.imports.models import BatchState
from xiqiao.imports.tables.texts import ANSWER_READ, ANSWER_SKIP, WHETHER_STRUCK, WHICH_YEAR

pytestmark = pytest.mark.usefixtures("context")


def answered(batch, *sheets):
    importer = importers()[batch.kind]
    tables = read_sheets(batch, importer, sheets)
    apply_answers(batch, importer, tables)
    return tables


def test_column_mapping_is_reused_from_the_last_import_with_the_same_headers():
    headings = [["姓名", "name"], ["性别", "sex"], ["组织", ""]]
    imported = partial(stored_batch, state=BatchState.CONFIRMED, headings=headings)
    for key in ("note", "branch"):
        imported(answers={"columns": {"组织": key}})
    imported()
    for other in (
        {"kind": "posts"},
        {"state": BatchState.READY},
        {"headings": headings[1:]},
        {"headings": [*headings, ["甲", ""]]},
    ):
        imported(answers={"columns": {"组织": "group"}}, **other)
    batch, sheet = stored_batch(), raw_sheet("姓名 性别 组织|陆金 女 东二")
    assert lines_read(answered(batch, sheet)) == [
        "2 name=陆金 sex=female branch=东二",
        "各列：说明 表头和上次导入的一样的列，按上次的说明读入。",
    ]
    assert batch.answers_about("columns") == {"组织": "branch"}
    assert lines_read(answered(stored_batch(answers={"columns": {"组织": "group"}}), sheet)) == [
        "2 name=陆金 sex=female group=东二"
    ]


def test_latest_answer_about_a_unit_name_is_reused_in_later_imports():
    stored_batch(answers={"units": dict.fromkeys("甲乙丙丁戊", "东一")}, state=BatchState.CONFIRMED)
    stored_batch(answers={"units": {"甲": "东二", "乙": ""}})
    stored_batch(answers={"units": {"甲": "西一"}}, state=BatchState.ROLLED_BACK)
    batch = stored_batch(name="丙.xlsx", state=BatchState.READING, answers={"units": {"丁": "", "己": "西一"}})
    (row,) = answered(batch, raw_sheet("乙名册|姓名 性别 支部|陆金 女 甲丁")).rows
    assert row.list_names == ("乙名册", "东一", "丙")
    assert (row.earlier_units, row.answers) == ({"甲": "东二", "乙": "东一", "丙": "东一"}, {"己": "西一"})


def test_user_decides_whether_excluded_spreadsheet_rows_are_imported():
    def findings(answers):
        sheet = raw_sheet("姓名 性别 状态|陆金 女|陆银 女 群众|陆铜 女 已转出|陆铁", struck=[(2, 0), (2, 1)])
        rows = answered(stored_batch(answers=answers), sheet).rows
        return [row.findings[0].kind or f"{row.findings[0].level.label} {row.findings[0].sentence}" for row in rows]

    assert findings({"rows": dict.fromkeys(["东二 2", "东一 3", "东一 4", "东一 5"], ANSWER_READ)}) == [
        "struck",
        "请核对 还不是党员，按说明照样读入。",
        "请核对 表里写着不算在内，按说明照样读入。",
        "missing",
    ]
    assert findings({"units": {WHETHER_STRUCK: ANSWER_READ}})[:2] == ["请核对 划掉了，按说明照样读入。", "candidate"]
    assert findings({"units": {WHETHER_STRUCK: ANSWER_SKIP}})[:2] == ["left_out", "candidate"]


def test_missing_year_of_an_imported_date_comes_from_the_user_or_the_file_name():
    def day(**fields):
        return (
            answered(stored_batch(kind="events", **fields), raw_sheet("标题 日期|植树 3月5日"))
            .rows[0]
            .values.get("day")
        )

    assert day() is None
    assert day(name="2027年.xlsx") == "2027-03-05"
    assert day(name="2027年.xlsx", answers={"units": {WHICH_YEAR: "2028"}}) == "2028-03-05"
    days = answered(stored_batch(kind="days"), raw_sheet("日期 类型|1月1日 休"))
    assert "2026-01-01" in days.rows[0].values.values(), "a yearly list has the year of its upload"


def test_import_prefers_the_year_in_the_title_to_the_sheet_name_and_upload_date():
    def year_of(*sheets):
        batch = stored_batch(kind="projects")
        tables = answered(
            batch, *(raw_sheet(f"{title}|项目名称 责任单位|路灯 东一", name=name) for title, name in sheets)
        )
        return batch.day, [*map(finding_text, tables.findings)], [row.is_sound for row in tables.rows]

    assert year_of(("2025年", "2024年"), ("清单", "表")) == (
        date(2025, 1, 1),
        ["请核对 表里写的是2025年，按2025年的读入。"],
        [True, True],
    )
    assert year_of(("清单", "2026年")) == year_of(("清单", "表")) == (date(2026, 1, 1), [], [True])
    assert year_of(("清单", "2025年"), ("清单", "2026年"), ("清单", "表")) == (
        date(2026, 1, 1),
        [],
        [False, True, True],
    )
    roster = stored_batch(name="2025年.xlsx")
    answered(roster, raw_sheet("姓名 性别|陆金 女"))
    assert roster.day.year == 2026


def test_empty_year_cell_takes_the_year_of_its_sheet():
    sheets = (
        raw_sheet("站点名称 星级 年度|甲站 三星|乙站 三星 2020", name=name) for name in ("2023年", "2024年", "表")
    )
    rows = answered(stored_batch(kind="star_history"), *sheets).rows
    assert [row.values["year"] for row in rows] == [2023, 2020, 2024, 2020, 2026, 2020]
