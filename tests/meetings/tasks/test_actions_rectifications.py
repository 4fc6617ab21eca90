"""整改清单: what was found, what is done about it, by whom, until when, and how far it has come."""

from datetime import date, timedelta

import pytest

from tests.meetings.helpers import committed, started
from tests.meetings.papers.helpers import name_of, sheets_in, words_of
from tests.support.actions import close_task, give_task, void
from tests.support.days import ago
from tests.support.log import log_entries, logged
from xiqiao.core.clock import now, today
from xiqiao.core.db import Reference, db
from xiqiao.core.display.formatting import day
from xiqiao.meetings.models import Task
from xiqiao.meetings.tasks.actions import correct_task, hand_on_task, reopen_task, set_task_target
from xiqiao.meetings.yearbook.filed_lists import WITHHELD_PROBLEM, rectification_rows

WENT_WELL = "三月起每月公开。"


def found_wanting(is_criticism=False, has_item=True, **more):
    """Return a record with a task that names a problem, and another that names none."""
    meeting = started(**{"headings": ["对照检查"], "kinds": ("life_meeting",), **more})
    item = meeting.sitting.items[0]
    item.is_criticism = is_criticism
    give_task(
        meeting,
        item if has_item else None,
        Task(
            text="每月公开站务", owner_name="李丽华", due_on=meeting.day + timedelta(days=30), problem="=站务公开不及时"
        ),
    )
    give_task(meeting, item, Task(text="买两盏灯", owner_name="李丽华"))
    return committed(meeting)


def test_rectification_list_marks_overdue_tasks_and_hides_the_text_of_criticism(context):
    meeting = found_wanting(is_criticism=True)
    for late, state in ((0, "未完成"), (1, "未完成（已过时限）")):
        meeting.tasks[0].due_on = ago(late)
        assert next(rectification_rows([meeting], lambda _: True))[4] == state
    close_task(meeting.tasks[0], WENT_WELL)
    (hidden,) = rectification_rows([meeting], lambda _: False)
    assert (hidden[0], hidden[4]) == (WITHHELD_PROBLEM, f"{day(today())}办结")


@pytest.mark.parametrize("has_item", [True, False])
def test_criticism_task_is_withheld_on_all_pages_even_without_an_agenda_item(visitor, in_db, has_item):
    """The form at the foot of the page gives it to the meeting as a whole."""
    with in_db:
        meeting = found_wanting(is_criticism=has_item, has_item=has_item)
        close_task(meeting.tasks[0], WENT_WELL)
        key, task, unit, year = meeting.id, meeting.tasks[0].id, meeting.unit_id, meeting.day.year
    places = (
        f"/tasks/{task}",
        "/search?words=站务",
        f"/meetings/{key}/documents/rectification",
        f"/meetings/{key}/documents/print",
        f"/meetings/books/{unit}/rectification?year={year}",
    )
    for login, reads in (("feng", True), ("lin", True), ("liang", False), ("ji", False)):
        asked = visitor(login)
        for place in places:
            assert ("公开不及时" in asked.open(place)) is reads, (login, place)
        page = asked.open(places[0])
        assert ("每月公开站务" in page, WENT_WELL in page) == (True, reads), login
    liang = visitor("liang")
    assert f"/tasks/{task}/edit" not in liang.open(f"/meetings/{key}/minutes").html
    for page in ("edit", "owner"):
        liang.open(f"/tasks/{task}/{page}", status=403)
    liang.post(f"/tasks/{task}/withdrawal", status=403)
    visitor("feng").fill_in(f"/tasks/{task}/edit", owner_name="甲、何炳坤、麦小苗")
    assert "不及时" in visitor("hebo").open(f"/tasks/{task}"), "an owner reads it"


def test_task_form_mentions_restricted_access_only_for_a_criticism_item(visitor, hold):
    url, feng = (
        f"/meetings/{hold(found_wanting, is_criticism=True, kinds=('members_meeting',))}/tasks/new",
        visitor("feng"),
    )
    assert ["只给本支部" in feng.open(url + query) for query in ("?item=1", "")] == [True, False]


def test_every_task_form_says_who_can_read_the_task(visitor, hold):
    """The form at the foot of a record knows of no item, and an item may become criticism while the page is open."""
    key, feng = (
        hold(found_wanting, is_criticism=True, kinds=("members_meeting",), headings=["甲", "乙"]),
        visitor("feng"),
    )
    for url in (f"/meetings/{key}/minutes", f"/meetings/{key}/tasks/new", "/tasks/1/edit"):
        assert "上级也看得到这一句" in feng.open(url), url
    assert "整改清单，上级也看得到" in feng.open(f"/meetings/{key}/tasks/new")
    assert "看得到查出的问题" in feng.open("/tasks/1/owner")


def test_reassigning_a_criticism_task_is_offered_only_to_readers_of_the_criticism(visitor, hold):
    hold(found_wanting, is_criticism=True)
    assert ["变更责任人" in visitor(login).open("/tasks/1") for login in ("feng", "liang")] == [True, False]


def test_printed_rectification_list_shows_problems_that_are_not_criticism(visitor, hold):
    url = f"/meetings/{hold(found_wanting)}/documents/rectification"
    liang = visitor("liang")
    assert "公开不及时" in liang.open("/tasks/1")
    for text in (liang.open(url), words_of(liang.client.get(f"{url}.docx").data)):
        for words in ("支部委员会《十一月党员大会》", "=站务公开不及时", "党组织书记（签字）"):
            assert words in text


def test_yearly_rectification_list_omits_problems_from_void_records(visitor, in_db):
    year = today().year - 2
    with in_db:
        found_wanting(day=date(year - 1, 12, 31))
        void(found_wanting(day=date(year, 1, 1)), "记错了")
        meeting = found_wanting(day=date(year, 5, 2))
        give_task(meeting, None, Task(text="修好", owner_name="何某", problem="灯暗"))
        close_task(meeting.tasks[0], "已公开", done_on=date(year, 7, 1))
        url = f"/meetings/books/{meeting.unit_id}/rectification"
    feng = visitor("feng")
    assert "没有写明问题的任务" in feng.open(f"{url}?year={year + 1}")
    assert f"{url}.xlsx?year={year}" in feng.open(f"{url}?year={year}")
    response = feng.client.get(f"{url}.xlsx?year={year}")
    assert name_of(response) == f"整改清单 东一 {year}年.xlsx"
    assert (
        sheets_in(response, year)
        == """\
# 整改清单
中共西樵镇樵东村东一经济社支部委员会YEAR年度整改清单
序号|查出的问题|整改措施|责任人|整改时限|完成情况|会议
1|=站务公开不及时|每月公开站务|李丽华|YEAR年6月1日|YEAR年7月1日办结：已公开|东一，YEAR-05-02
2|灯暗|修好|何某|没有定|未完成|东一，YEAR-05-02
说明：冯月好 于 TODAY 生成，共 2 项。含个人信息，用后妥善保管。"""
    )
    assert in_db(lambda: logged("access.")) == [
        f"冯月好导出了 中共西樵镇樵东村东一经济社支部委员会 {year}年的整改清单，2 项"
    ]


def test_audit_log_contains_no_text_of_a_criticism_task(context):
    """Nothing can be taken out of the log again, and who reads it belongs to no branch."""
    meeting = found_wanting(is_criticism=True)
    task = meeting.tasks[0]
    said = Task(text="每月公开站务账目", owner_name=task.owner_name, due_on=task.due_on, problem="账目不清")
    correct_task(task, said, version=task.version, by=None)
    set_task_target(task, Reference("matter", 1, "站务公开栏"), version=task.version, by=None)
    close_task(task, WENT_WELL)
    db.session.refresh(task, ["notes"])
    reopen_task(task, "账目又没有公开", by=None, at=now())
    hand_on_task(task, "甲", "不懂账目", by=None, at=now())
    entries = log_entries(about=task)
    assert len(entries) == 6
    for entry in entries:
        for words in ("公开站务", "账目", WENT_WELL, "站务公开不及时"):
            assert words not in f"{entry.ref_title} {entry.details}", entry.act
