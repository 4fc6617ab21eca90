"""整改清单: what was found, what is done about it, by whom, until when, and how far it has come."""

import io
from datetime import timedelta

import pytest
from openpyxl import load_workbook
from sqlalchemy import select

from tests.actions import close_task, give_task, void
from tests.meetings.conftest import ago, committed, loaded, logged, started
from tests.meetings.test_papers import words_of
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import Reference, db
from xiqiao.meetings.documents.filed_lists import WITHHELD_PROBLEM, rectification_rows
from xiqiao.meetings.models import Task
from xiqiao.meetings.tasks import correct_task, hand_on_task, reopen_task, set_task_target

WENT_WELL = "三月起每月公开。"


def found_wanting(is_criticism=False, has_item=True, **more):
    """A record with a task of its item (or of none) that mends something, and one that mends nothing."""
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


def lines_of(meeting, *, reads=True):
    return list(rectification_rows([meeting], lambda _: reads))


def test_what_was_said_in_criticism_is_withheld_and_so_is_what_came_of_it(context):
    meeting = found_wanting(is_criticism=True)
    for late, state in ((0, "未完成"), (1, "未完成（已过时限）")):
        meeting.tasks[0].due_on = ago(late)
        assert lines_of(meeting)[0][4] == state
    close_task(meeting.tasks[0], WENT_WELL)
    (hidden,) = lines_of(meeting, reads=False)
    assert hidden[0] == WITHHELD_PROBLEM
    assert hidden[4].endswith("办结")
    (seen,) = lines_of(meeting)
    assert seen[0] == "=站务公开不及时"
    assert seen[4].endswith(WENT_WELL)


@pytest.mark.parametrize("has_item", [True, False])
def test_a_task_from_criticism_is_withheld_on_all_pages_also_if_it_hangs_on_no_item(visitor, in_db, has_item):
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


def test_the_form_promises_few_readers_only_for_a_task_that_is_withheld(visitor, hold):
    address, feng = (
        f"/meetings/{hold(found_wanting, is_criticism=True, kinds=('members_meeting',))}/tasks/new",
        visitor("feng"),
    )
    assert ["只给本支部" in feng.open(address + query) for query in ("?item=1", "")] == [True, False]


def test_the_list_of_a_record_can_be_printed_and_had_as_word_and_excel(visitor, hold):
    key = hold(
        found_wanting,
    )
    feng = visitor("feng")
    assert "每月公开站务" in feng.open(f"/meetings/{key}/documents/rectification")
    assert "公开不及时" in visitor("liang").open("/tasks/1"), "its item is not marked as criticism"
    words = words_of(feng.client.get(f"/meetings/{key}/documents/rectification.docx").data)
    for text in ("整改清单", "每月公开站务", "=站务公开不及时", "党支部书记（签字）"):
        assert text in words
    assert "买两盏灯" not in words
    page = load_workbook(io.BytesIO(feng.client.get(f"/meetings/{key}/documents/rectification.xlsx").data)).active
    assert " ".join(cell.value for cell in page[2]) == "序号 查出的问题 整改措施 责任人 整改时限 完成情况 会议"
    assert [cell.value for cell in page[3][:4]] == [1, "=站务公开不及时", "每月公开站务", "李丽华"]


def test_the_year_of_a_branch_holds_all_its_meetings_but_not_what_is_void(visitor, hold, in_db):
    last = ago(3)
    first = last - timedelta(days=400)
    hold(found_wanting, day=first)
    hold(found_wanting, day=last, title="十一月")
    gone = hold(found_wanting, day=last, title="作废的", headings=["别的"])
    in_db(lambda: void(loaded(gone), "记错了"))
    feng = visitor("feng")
    unit = in_db(lambda: loaded(gone).unit_id)
    page = feng.open(f"/meetings/books/{unit}/rectification?year={last.year}")
    assert page.html.count("每月公开站务") == 1
    assert f"东一，{last:%Y-%m-%d}" in page
    assert "没有写明问题的任务" in feng.open(f"/meetings/books/{unit}/rectification?year=2019")
    words = words_of(feng.client.get(f"/meetings/books/{unit}/rectification.docx?year={first.year}").data)
    assert f"东一，{first:%Y-%m-%d}" in words
    assert feng.client.get(f"/meetings/books/{unit}/rectification.xlsx").status_code == 200
    assert len(in_db(lambda: logged("access.rectifications_exported"))) == 2


def test_the_log_names_no_task_given_in_criticism_and_tells_nothing_of_it(context):
    """Nothing can be taken out of the log again, and who reads it belongs to no branch."""
    meeting = found_wanting(is_criticism=True)
    task = meeting.tasks[0]
    said = Task(text="每月公开站务账目", owner_name=task.owner_name, due_on=task.due_on, problem="账目不清")
    correct_task(task, said, drawn_from=task.version, by=None)
    set_task_target(task, Reference("matter", 1, "站务公开栏"), drawn_from=task.version, by=None)
    close_task(task, WENT_WELL)
    db.session.refresh(task, ["notes"])
    reopen_task(task, "账目又没有公开", by=None, at=now())
    hand_on_task(task, "甲", "不懂账目", by=None, at=now())
    entries = db.session.scalars(select(Entry).where(Entry.ref_kind == "task", Entry.ref_id == task.id)).all()
    assert len(entries) == 6
    for entry in entries:
        for words in ("公开站务", "账目", WENT_WELL, "站务公开不及时"):
            assert words not in f"{entry.ref_title} {entry.details}", entry.act
