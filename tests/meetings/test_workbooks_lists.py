"""The lists of tasks and of 应开会议 as workbooks: what the page shows, for whom it shows it, and with its trace."""

from datetime import date, timedelta

import pytest

from tests.actions import close_task
from tests.meetings.conftest import task_given, unit_named
from tests.meetings.duties import bare, enable, final
from tests.meetings.test_yearbook import rows_in, traces
from xiqiao.core.clock import today
from xiqiao.core.db import db

HELD = today() - timedelta(days=40)
LAST = today().year - 1
MAY = f"{LAST}年5月"


@pytest.fixture
def tasks(in_db):
    """东一 has a task that is late and one that is done, 西一 one that is to do."""
    with in_db:
        task_given("东一", day=HELD, due=HELD + timedelta(days=5), problem="账目不清")
        close_task(task_given("东一", day=HELD, due=HELD, owner="冯月好"), "每月公开一次")
        task_given("西一", owner="西一的人")
        db.session.commit()


def test_the_tasks_are_those_of_the_page_and_of_its_filter(visitor, tasks, in_db):
    feng = visitor("feng")
    *rows, footer = rows_in(feng.client.get("/tasks/list.xlsx"))
    ((unit, text, mends, owner, due, state, late, closed, meeting, held),) = rows
    assert unit == "中共西樵镇樵东村东一经济社支部委员会"
    assert (text, mends, owner, state, closed) == ("把路量好", "整改", "村外的人", "没有办结", None)
    assert (due, held) == (str(HELD + timedelta(days=5)), str(HELD))
    assert late > 10
    assert meeting == "十一月党员大会"
    assert footer[0].startswith("说明：冯月好 于 ")
    *rows, _ = rows_in(feng.client.get("/tasks/list.xlsx?which=closed"))
    assert [(row[3], *row[5:8]) for row in rows] == [("冯月好", "已办结", None, str(today()))]
    assert [facts["count"] for *_, facts in traces(in_db, "access.tasks_exported")] == [1, 1]


@pytest.fixture
def keys(in_db):
    """东一 and 东二 owed all of last year; 东一 held one meeting. The keys of 东一 and the village."""
    in_db(bare)
    in_db(lambda: enable("东一", "东二", on=date(LAST, 1, 1)))
    in_db(lambda: final("东一", date(LAST, 5, 9), "party_day"))
    return in_db(lambda: (unit_named("东一").id, unit_named("樵东村").id))


def test_a_branch_takes_away_each_of_its_duties_with_the_record_that_fulfilled_it(visitor, keys):
    *rows, footer = rows_in(visitor("feng").client.get(f"/duties/{keys[0]}/list.xlsx?year={LAST}&quarter=2"))
    party_days = {row[2]: row[3:8] for row in rows if row[:2] == ["东一", "主题党日"]}
    assert party_days[MAY] == [f"{LAST}-05-31", 1, "已完成", None, f"{LAST}-05-09"]
    assert party_days[f"{LAST}年4月"] == [f"{LAST}-04-30", 1, "逾期", 1, None]
    assert "没有一个整月有支委会" in next(row[8] for row in rows if row[1] == "支委会")
    assert footer[0].startswith("说明：冯月好 于 ")


def test_a_village_takes_away_how_many_lack_a_meeting_and_who(visitor, keys):
    answer = visitor("wen").client.get(f"/duties/{keys[1]}/list.xlsx?year={LAST}&quarter=2")
    lines = {(row[0], row[1]): row[3:] for row in rows_in(answer, "应开会议")}
    assert lines["主题党日", MAY] == [2, 1, "逾期"]
    lacking = [row[0] for row in rows_in(answer, "待办和逾期") if row[1:3] == ["主题党日", MAY]]
    assert lacking == ["东二"]


def test_the_board_leads_to_its_own_time_as_a_workbook_which_leaves_its_trace(visitor, keys, in_db):
    for login, key in zip(("feng", "wen"), keys, strict=True):
        page = visitor(login).open(f"/duties/{key}?year={LAST}&quarter=2")
        (link,) = [a["href"] for a in page.document.all("a") if "list.xlsx" in a.get("href", "")]
        assert link == f"/duties/{key}/list.xlsx?year={LAST}&quarter=2"
        visitor(login).client.get(link)
    period = {"period": f"{LAST}年第2季度"}
    assert traces(in_db, "access.duties_exported") == [("冯月好", keys[0], period), ("温家兴", keys[1], period)]
