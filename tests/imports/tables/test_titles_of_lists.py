"""Titles, headings and the names of sheet and file say whose list it is, of which meetings and of which year."""

from tests.imports.books import HE, HEAD, LU, book, table
from tests.imports.staged import open_questions, staged_rows
from xiqiao.imports.importers import Action
from xiqiao.imports.tables.titles import (
    currency_unit_in,
    month_heading,
    month_in,
    title_of_former_members,
    values_in_titles,
)
from xiqiao.meetings.external.importer import RegisterImporter

REGISTER = "时间 地点 主持人 会议类型 议题 参会人员|2025-3-5 会议室 温家兴 支委会 研究计划 罗耀祥|2025-4-5 会议室 温家兴 党课 学习 全体"
KNOWN = [], ["东一 支委会", "东一 党课"]


def register(take_in, *texts, sheet="Sheet1", name="台账.xlsx"):
    """Upload a register of meetings. Return its questions, and the unit and the kind of each new row."""
    batch = take_in(book(table(*texts), sheet), "meetings_workbook", name=name)
    rows = [row.changed for row in staged_rows(batch) if row.action is Action.NEW]
    return open_questions(batch), [f"{row['单位'][1]} {row['类别'][1]}" for row in rows]


def test_meeting_register_takes_its_unit_from_the_title_file_or_sheet_name(take_in):
    for title in (
        "东一党支部2025年三会一课台账",
        "2025年东一党支部三会一课台账",
        "东一2025年支委会、党课记录",
        "2025年三会一课登记表 单位：东一 填表人：温家兴",
        "2025年登记表 支部名称： 东一",
        "2025年登记表 填报单位：东一（盖章）",
        "东一党支部2025年三会一课台账 填报单位：（盖章）",
        "东一党支部2025年三会一课台账 填报单位： 2026年3月1日",
    ):
        assert register(take_in, title, REGISTER) == KNOWN, title
    for name in ("东一党支部2025年三会一课.xlsx", "东一组织生活情况.xlsx"):
        assert register(take_in, REGISTER, name=name) == KNOWN, name
    assert register(take_in, REGISTER, sheet="东一") == KNOWN


def test_import_asks_once_for_the_unknown_unit_of_a_meeting_register(take_in):
    assert register(take_in, REGISTER)[0] == ["“Sheet1”是哪个单位的名单？"]
    assert register(take_in, REGISTER, name="东九党支部三会一课.xlsx")[0] == ["东九党支部"]


def test_import_asks_for_the_meeting_kind_unless_the_file_name_or_topic_gives_it(take_in):
    rows = "日期 内容|2025-3-5 研究计划"
    assert register(take_in, rows, name="东一党支部支委会记录.xlsx") == ([], ["东一 支委会"])
    assert register(take_in, "东一党支部三会一课", rows)[0] == ["表里没有类别，都是？"]
    assert register(take_in, "东一党支部三会一课|日期 内容|2025-3-5 支委会研究计划|2025-4-5 党课：学习") == KNOWN


def test_tick_in_a_kind_column_gives_the_meeting_kind(take_in):
    text = "东一党支部2025年三会一课登记|日期 支委会 党课|2025-3-5 √|2025-4-5 _ √"
    assert register(take_in, text) == KNOWN
    hidden = book(text, arrange=lambda page: page.row_dimensions.group(4, hidden=True))
    assert "隐藏" in str(staged_rows(take_in(hidden, "meetings_workbook"))[1].row_findings)


def test_title_supplies_the_month_only_if_it_names_exactly_one_month():
    titles = ["2027年3月活动安排", "2027年1～3月活动安排", "1－3月", "1、2月", "1月至3月", "1月和2月"]
    assert [month_in(title) for title in titles] == ["3月", "", "", "", "", ""]
    assert (month_in("计划", "4月", "5月"), month_in("1月计划和2月总结", "5月")) == ("4月", "")
    assert [*map(month_heading, table("_ 十一月份|2027年二月|1月 植树|1月计划"))] == ["11月", "2月", "", ""]


def test_unit_labelled_above_a_table_overrides_the_unit_in_its_title_or_sheet_name():
    def values(titles, sheet="表", file="表"):
        missing = [column for column in RegisterImporter.columns if column.is_required]
        return values_in_titles(titles.split(), sheet=sheet, file=file, missing=missing)

    assert values("东一党支部会议 单位：东二", "东三党支部") == {"unit": "东二"}
    assert values("东一党支部2025年党课", "东三党支部2025年支委会") == {"unit": "东一党支部", "kinds": "党课"}
    assert values("支委会、党课", "东三党支部2025年党课", "东四党支部2025年支委会") == {
        "unit": "东三党支部",
        "kinds": "党课",
    }
    assert values("单位：万元 各党支部会议", "东一经济社") == {"unit": "东一经济社"}
    assert values("樵东村“两委”班子成员名单") == {"unit": "樵东村"}
    assert values("三会一课", "支部") == {}
    assert [*map(currency_unit_in, ["单位：万元", "单位: 元", "5万元"])] == ["万元", "元", ""]


def test_title_of_a_list_of_former_members_is_recognised():
    for title in ("党员转出名单", "党员死亡情况登记表", "已转出的预备党员名单", "退党人员", "逝世党员"):
        assert title_of_former_members(title) == title
    assert not title_of_former_members(
        "东一支部名册（不含已转出）", "名册（含病故）", "群众艺术馆党支部名册", "已转正党员"
    )


def test_roster_title_helps_to_identify_the_branch(take_in):
    for text, sheet, branches in [
        ("东二党支部党员名册|姓名 性别 转正日期|陆金 女 2006-7", "Sheet1", ["东二"]),
        ("樵东村党员名册|姓名 性别 转正日期|陆金 女 2006-7", "东二", ["东二"]),
        ("樵东村党员名册|党支部 姓名 性别 转正日期|东一 陆金 女 2006-7|东二 陆银 女 2006-7", "表", ["东一", "东二"]),
        ("樵西村党员名册|党支部 姓名 性别 转正日期|东二 陆金 女 2006-7", "Sheet1", []),  # asked
    ]:
        batch = take_in(book(text, sheet))
        assert [row.changed["支部"][1] for row in staged_rows(batch) if row.action is Action.NEW] == branches, text
        assert bool(batch.questions) is not bool(branches)


def test_year_in_the_title_overrides_the_year_in_the_upload_form(take_in):
    (row,) = staged_rows(batch := take_in(book("2025年清单|项目名称 责任单位|停车场 樵东村"), "projects"))
    assert (batch.day.year, row.changed["完成时限"][1]) == (2025, "2025年12月31日")


def test_members_listed_under_a_new_heading_are_not_imported_into_the_previous_branch(take_in):
    """A heading names its branch, or the clerk is asked which it is."""
    named = "东二党支部2人|东二党支部 书记：谭永福|党支部名称：东二|东二经济社党支部：2人|东二党支部（书记：谭永福，党员12名）"
    asked = "离退休人员|其他|外出务工|以下为借调人员|2026年新来的"
    for headings, expected in {named: Action.NEW, asked: Action.CONFLICT}.items():
        for heading in headings.split("|"):
            rows = [["序号", *HEAD], ["东一党支部"], [1, *HE], [heading], [2, *LU]]
            above, below, *_ = staged_rows(take_in(book(rows, "Sheet1")))
            assert (above.changed["支部"][1], below.action) == ("东一", expected), heading
            assert below.changed.get("支部") in (None, ["", "东二"]), heading
