"""Plans in the shapes in which offices keep them, each with what it says of the days."""

import re

import pytest

from tests.imports.books import across, book, table
from tests.imports.staged import staged_rows, tables_of
from tests.support.batches import actions, confirmed
from xiqiao.calendar.importing.importer import EventsImporter
from xiqiao.imports.importers import Action

#: The rows, the merged cells, and the title and days of each event.
PLANS = [
    # a month for several rows, and beside it until when
    (
        "2027年工作要点|月份 重点工作 完成时限|1月 民主评议 1月25日前|_ 制定计划 1月底|3月 植树 3月12日前后",
        "A3:A4",
        "民主评议 1月1日至25日 待定|制定计划 1月21日至31日 待定|植树 3月9日至15日 待定",
    ),
    # months as headings
    (
        "2027年工作安排|序号 工作内容 时间|一月|1 述职会 15日|2 慰问 上旬|3 培训 18-19日|二月|1 党课 待定",
        "A3:C3 A7:C7",
        "述职会 1月15日|慰问 1月1日至10日 待定|培训 1月18日至1月19日|党课 2月 待定",
    ),
    # beginning and end in a column each, without hours
    (
        "2027年活动|活动名称 计划时间|_ 开始 结束|读书月 4月1日 4月30日|运动会 5月20日",
        "A2:A3 B2:C2",
        "读书月 4月1日至4月30日|运动会 5月20日",
    ),
    # a week, whose year stands beside its days
    (
        "一周工作安排（2027年3月1日—7日）|日期 时间 内容|3月1日（周一） 上午9:00 党委会|_ 下午 调研",
        "A3:A4",
        "党委会 3月1日09:00–11:00|调研 3月1日下午",
    ),
    # a day and what belongs to it below one header
    (
        "2027年活动|活动 活动时间|学雷锋 3月5日 周五|植树 3月12日 15:00",
        "B2:C2",
        "学雷锋 3月5日|植树 3月12日15:00–17:00",
    ),
    # days that Excel took for numbers
    ([*table("2027年活动|日期 活动"), [3.15, "植树"], [3.5, "学雷锋"]], "", "植树 3月15日|学雷锋 3月5日"),
    # what a meeting is called, and what it deals with
    (
        "东二支部2027年“三会一课”计划表|时间 会议名称 主要议题|1月上旬 支委会 研究计划|3月5日 党课 书记讲课",
        "A1:C1",
        "支委会 1月1日至10日 待定|党课 3月5日",
    ),
    # months as numbers alone, as Excel keeps them or as text
    (
        [*table("2027年活动计划|月份 活动主题|2 慰问|3月份 植树"), [12, "述职"]],
        "",
        "慰问 2月 待定|植树 3月 待定|述职 12月 待定",
    ),
    # a theme and a number is no second activity
    ("2027年活动计划|月份 活动主题 活动内容|1月 主题1 内容1", "", "主题1 1月 待定"),
]


def when(row):
    """Return the time of an event in short: 1月5日, 1月18日至1月19日, or 1月 待定 of an open day."""
    return re.sub(r"2027年|（周.）|全天| [^至]*", "", row.changed["时间"][1]).replace("（日子待定）", " 待定")


@pytest.mark.parametrize(("rows", "merged", "events"), PLANS)
def test_event_plan_is_imported_with_its_dates_and_a_second_import_changes_nothing(take_in, rows, merged, events):
    content = book(rows, "Sheet1", across(*merged.split()))
    batch = take_in(content, "events")
    assert "|".join(f"{row.title} {when(row)}" for row in staged_rows(batch)) == events
    confirmed(batch)
    assert {*actions(take_in(content, "events"))} == {Action.SAME}


def test_event_kind_is_taken_from_the_title_of_the_plan(take_in):
    rows = table("樵西村总支部委员会2027年主题党日计划|时间 主题 内容|1月5日 学雷锋 清扫|2月5日 _ 走访")
    found = staged_rows(take_in(book(rows), "events"))
    assert [(row.title, row.changed["类别"][1]) for row in found] == [("学雷锋", "主题党日"), ("走访", "主题党日")]


def test_times_of_day_are_not_read_as_dates():
    rows = tables_of(EventsImporter, "时间 内容|9:00 签到|上午9:10-9:30 升旗|9点半 党课|下午3时至4时 走访").rows
    assert [row.findings[0].sentence[:14] for row in rows] == ["读不出日期，请写成 3月5日"] * 4
