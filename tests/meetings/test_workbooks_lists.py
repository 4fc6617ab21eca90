"""The lists of tasks and of 应开会议 as workbooks: what the page shows, for whom it shows it, and with its trace."""

from datetime import date, timedelta

import pytest

from tests.actions import close_task
from tests.meetings.conftest import task_given, unit_named
from tests.meetings.duties import bare, enable, final
from tests.meetings.test_papers import logged, name_of
from tests.meetings.test_yearbook import rows_in, sheets_in, twice_a_month
from xiqiao.core.clock import today

HELD = today() - timedelta(days=40)
LAST = today().year - 1
DUE = HELD + timedelta(days=5)


def test_the_tasks_are_those_of_the_page_and_of_its_filter(visitor, in_db):
    with in_db:
        task_given("东一", day=HELD, due=DUE, problem="账目不清")
        close_task(task_given("东一", day=HELD, owner="冯月好"), "每月公开一次")
        task_given("西一", owner="西一的人")
    feng = visitor("feng")
    answer = feng.client.get("/tasks/list.xlsx")
    late, _ = rows_in(answer)
    assert late.pop(6) > 10
    assert late == [
        "中共西樵镇樵东村东一经济社支部委员会",
        "把路量好",
        "整改",
        "村外的人",
        str(DUE),
        "没有办结",
        None,
        "十一月党员大会",
        str(HELD),
    ]
    assert name_of(answer).endswith(f" {today()}.xlsx")
    closed, _ = rows_in(feng.client.get("/tasks/list.xlsx?which=closed"))
    assert closed[2:8] == [None, "冯月好", "没有定", "已办结", None, str(today())]
    assert logged(in_db, "access.") == [
        "冯月好导出了会议任务列表，1 项（情况=没有办结）",
        "冯月好导出了会议任务列表，1 项（情况=已办结）",
    ]


@pytest.fixture
def keys(in_db):
    """东一 and 东二 owed two 主题党日 in each month of last year; 东一 held three. The keys of 东一 and the village."""
    with in_db:
        bare()
        enable("东一", "东二", on=date(LAST, 1, 1))
        twice_a_month("party_day", "branches", date(LAST, 1, 1))
        for month, day in ((5, 9), (5, 10), (6, 9)):
            final("东一", date(LAST, month, day), "party_day")
        return unit_named("东一").id, unit_named("樵东村").id


def test_a_branch_takes_away_each_of_its_duties_with_the_record_that_fulfilled_it(visitor, keys):
    answer = visitor("feng").client.get(f"/duties/{keys[0]}/list.xlsx?year={LAST}&quarter=2")
    assert (
        sheets_in(answer, LAST)
        == """\
# 应开会议
中共西樵镇樵东村东一经济社支部委员会YEAR年第2季度应开会议
单位|会议|时间|截止|应开次数|情况|还差次数|记录日期|不计的原因
东一|主题党日|YEAR年4月|YEAR-04-30|2|逾期|2
东一|主题党日|YEAR年5月|YEAR-05-31|2|已完成||YEAR-05-09、YEAR-05-10
东一|主题党日|YEAR年6月|YEAR-06-30|2|逾期|1|YEAR-06-09
东一|支委会|YEAR年第2季度|YEAR-06-30|1|不计|||YEAR年第2季度没有一个整月有支委会（正式党员达到规定人数，委员至少 3 人），不计。
说明：冯月好 于 TODAY 导出。一般要开的会，记录定稿后才计；不作排名。"""
    )


def test_a_village_takes_away_how_many_lack_a_meeting_and_who(visitor, keys, monkeypatch):
    wen, address = visitor("wen"), f"/duties/{keys[1]}/list.xlsx?year={LAST}&quarter=2"
    answer = wen.client.get(address)
    assert (
        sheets_in(answer, LAST)
        == """\
# 应开会议
中共西樵镇樵东村总支部委员会YEAR年第2季度应开会议
会议|时间|截止|应开的支部、党小组|没有完成的|情况
主题党日|YEAR年4月|YEAR-04-30|2|2|逾期
主题党日|YEAR年5月|YEAR-05-31|2|1|逾期
主题党日|YEAR年6月|YEAR-06-30|2|2|逾期
说明：温家兴 于 TODAY 导出。一般要开的会，记录定稿后才计；不作排名。
# 待办和逾期
中共西樵镇樵东村总支部委员会YEAR年第2季度应开会议：待办和逾期
单位|会议|时间|截止|应开次数|情况|还差次数|记录日期|不计的原因
东一|主题党日|YEAR年4月|YEAR-04-30|2|逾期|2
东二|主题党日|YEAR年4月|YEAR-04-30|2|逾期|2
东二|主题党日|YEAR年5月|YEAR-05-31|2|逾期|2
东一|主题党日|YEAR年6月|YEAR-06-30|2|逾期|1|YEAR-06-09
东二|主题党日|YEAR年6月|YEAR-06-30|2|逾期|2
说明：温家兴 于 TODAY 导出。一般要开的会，记录定稿后才计；不作排名。"""
    )
    count = len(rows_in(answer, "待办和逾期")) - 1
    for most, status in ((count, 200), (count - 1, 409)):
        monkeypatch.setattr("xiqiao.meetings.documents.workbooks.MOST_ROWS", most)
        wen.open(address, status=status)


def test_the_board_leads_to_its_own_time_as_a_workbook_which_leaves_its_trace(visitor, keys, in_db):
    for login, key in zip(("feng", "wen"), keys, strict=True):
        link = f"/duties/{key}/list.xlsx?year={LAST}&quarter=2"
        assert link.replace("&", "&amp;") in visitor(login).open(link.replace("/list.xlsx", ""))
        visitor(login).client.get(link)
    assert logged(in_db, "access.") == [
        f"冯月好导出了 中共西樵镇樵东村东一经济社支部委员会 {LAST}年第2季度的应开会议",
        f"温家兴导出了 中共西樵镇樵东村总支部委员会 {LAST}年第2季度的应开会议",
    ]
