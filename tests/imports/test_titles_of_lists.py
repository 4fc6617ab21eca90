"""What no column says, a title, the name of the sheet or that of the file does: whose list it is, and of which meetings."""

from sqlalchemy import select

from tests.imports.books import book
from tests.imports.staged import open_questions, staged_rows
from xiqiao.calendar.importer import EventsImporter
from xiqiao.core.db import db
from xiqiao.imports.importers import Action
from xiqiao.imports.models import StagedRow
from xiqiao.imports.tables import read_workbook
from xiqiao.imports.text_sheets import text_sheet
from xiqiao.imports.titles import month_in, title_of_former_members

HEAD = ["时间", "地点", "主持人", "会议类型", "议题", "参会人员"]
ROWS = [
    ["2025-3-5", "会议室", "温家兴", "支委会", "研究计划", "罗耀祥"],
    ["2025-4-5", "会议室", "温家兴", "党课", "学习", "全体"],
]


def read(take_in, rows, kind="meetings_workbook", **more):
    """What is asked, and the unit and the kind of each row."""
    batch = take_in(book(rows, more.pop("sheet", "Sheet1")), kind, **more)
    found = [[row.changed.get(label, ["", "?"])[1] for label in ("单位", "类别")] for row in staged_rows(batch)]
    return open_questions(batch), found


def test_whose_register_it_is_stands_above_it_or_in_its_name(take_in):
    known = ([], [["东一", "支委会"], ["东一", "党课"]])
    for title in (
        ["东一党支部2025年三会一课台账"],
        ["2025年东一党支部三会一课台账"],
        ["东一2025年支委会、党课记录"],
        ["2025年三会一课登记表", "单位：东一", "填表人：温家兴"],
        ["2025年登记表", "支部名称：", "东一"],
        ["2025年登记表", "填报单位：东一（盖章）"],
        ["东一党支部2025年三会一课台账", "填报单位：（盖章）"],
        ["东一党支部2025年三会一课台账", "填报单位：", "2026年3月1日"],
    ):
        assert read(take_in, [title, HEAD, *ROWS]) == known, title
    for name in ("东一党支部2025年三会一课.xlsx", "东一组织生活情况.xlsx"):
        assert read(take_in, [HEAD, *ROWS], name=name) == known, name
    assert read(take_in, [HEAD, *ROWS], sheet="东一") == known


def test_whose_register_it_is_is_asked_once(take_in):
    for rows, name, question in [
        ([HEAD, *ROWS], "台账.xlsx", "“Sheet1”是哪个单位的名单？"),
        ([["东九党支部2025年三会一课"], HEAD, *ROWS], "台账.xlsx", "东九党支部"),
        ([HEAD, *ROWS], "东九党支部三会一课.xlsx", "东九党支部"),
    ]:
        assert read(take_in, rows, name=name)[0] == [question], name


def test_of_which_meetings_it_is_stands_above_them_or_with_them(take_in):
    head, rows = ["日期", "内容"], [["2025-3-5", "研究计划"], ["2025-4-5", "学习"]]
    known = ([], [["东一", "支委会"]] * 2)
    assert read(take_in, [["东一党支部2025年支委会登记表"], head, *rows]) == known
    assert read(take_in, [head, *rows], name="东一党支部支委会记录.xlsx") == known
    assert read(take_in, [["东一党支部2025年记录"], head, *rows], sheet="支委会") == known
    assert read(take_in, [["东一党支部三会一课"], head, *rows])[0] == ["表里没有类别，都是？"]
    named = [["2025-3-5", "支委会研究计划"], ["2025-4-5", "党课：学习"]]
    assert read(take_in, [["东一党支部三会一课"], head, *named]) == ([], [["东一", "支委会"], ["东一", "党课"]])


def test_a_tick_says_which_meeting_of_the_branch_above_it_was(take_in):
    rows = [
        ["东一党支部2025年三会一课登记"],
        ["日期", "支委会", "党课"],
        ["2025-3-5", "√", None],
        ["2025-4-5", None, "√"],
    ]
    assert read(take_in, rows) == ([], [["东一", "支委会"], ["东一", "党课"]])
    assert not list(db.session.scalars(select(StagedRow).where(StagedRow.action.is_(None))))
    hidden = book(rows, arrange=lambda page: page.row_dimensions.group(4, hidden=True))
    assert "隐藏" in str(staged_rows(take_in(hidden, "meetings_workbook"))[1].row_findings)


def test_months_may_stand_apart_from_their_days(take_in):
    rows = [
        ["东一党支部2025年组织生活"],
        ["月份", "会议类型", "日期"],
        ["1月", "支委会", "5日"],
        ["2月", "党课", "6日"],
    ]
    batch = take_in(book(rows), "meetings_workbook")
    assert [(row.action, row.changed["日期"][1]) for row in staged_rows(batch)] == [
        (Action.NEW, "2025年1月5日"),
        (Action.NEW, "2025年2月6日"),
    ]


def test_whose_posts_they_are_stands_in_a_title_that_begins_with_the_year(take_in):
    rows = [["2026年东二党支部党内职务一览表"], ["姓名", "职务", "任职日期"], ["谭永福", "书记", "2026-3-1"]]
    (row,) = staged_rows(take_in(book(rows, "Sheet1"), "posts"))
    assert (row.title, row.changed["职务"][1]) == ("谭永福", "东二书记")


def test_a_title_gives_its_month_to_the_rows_only_if_it_names_one():
    titles = ["2027年3月活动安排", "2027年1～3月活动安排", "1－3月", "1、2月", "1月至3月", "1月和2月"]
    assert [month_in(title) for title in titles] == ["3月", "", "", "", "", ""]


def test_a_day_takes_month_and_year_from_its_heading_or_the_cell_beside_it():
    text = "2026年度活动安排\n月份,标题,日期\n4月份,读书,6日\n2027年1月\n,植树,7日\n2月\n,慰问,8日"
    rows = read_workbook([text_sheet(text.encode(), "表.csv")], EventsImporter.columns, {}).rows
    assert [row.values["day"] for row in rows] == ["2026-04-06", "2027-01-07", "2027-02-08"]


def test_a_title_may_say_that_its_people_have_left():
    for title in ("党员转出名单", "党员死亡情况登记表", "已转出的预备党员名单", "退党人员", "逝世党员"):
        assert title_of_former_members(title) == title
    assert not title_of_former_members(
        "东一支部名册（不含已转出）", "名册（含病故）", "群众艺术馆党支部名册", "已转正党员"
    )
