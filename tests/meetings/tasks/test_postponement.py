"""A record keeps the deadline that its meeting set, and a task's forms say when it appears on a dashboard."""

import json
from datetime import timedelta

import pytest

from tests.meetings.helpers import committed, loaded, started, task_given
from tests.meetings.ready import made_ready, newest
from tests.support.actions import confirm, usual
from tests.support.cast import account, one
from tests.support.days import soon
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.meetings.models import MINUTES, Task
from xiqiao.meetings.proposals.actions import Proposals
from xiqiao.meetings.proposals.differences import TASK, open_differences
from xiqiao.meetings.tasks.actions import hand_on_task, put_off_task
from xiqiao.meetings.tasks.forms import TaskForm
from xiqiao.meetings.tasks.queries import WHOLE_TASK
from xiqiao.meetings.workflow.actions import reopen

FIRST, LATER, LAST = soon(10), soon(60), soon(90)


def whole_task():
    return db.session.get_one(Task, 1, options=WHOLE_TASK, populate_existing=True)


def postpone(*days):
    for due_on in days:
        usual(put_off_task)(whole_task(), due_on, "连日下雨")
        db.session.commit()


def dates():
    task = one(Task)
    return task.first_due_on, task.due_on


@pytest.mark.parametrize("first", [FIRST, None])
def test_corrected_record_keeps_the_first_deadline_of_a_postponed_task(context, first):
    task_given("东一", due=first)
    confirm(made_ready(loaded(1)))
    for due_on in (LATER, LAST):
        postpone(due_on)
        reopen(loaded(1), "地点写错", by=None, at=now())
        confirm(committed(loaded(1)))
        (frozen,) = json.loads(newest(committed(loaded(1))).content)["tasks"]
        assert (frozen["due_on"], dates()) == (first and first.isoformat(), (first, due_on))


def test_record_page_and_correction_form_have_the_deadline_of_the_meeting(visitor, in_db):
    with in_db:
        task_given("东一", due=FIRST)
        postpone(LATER, LAST)
    feng = visitor("feng")
    page = feng.open("/meetings/1")
    assert (f"{day(FIRST)}前" in page, "已延期" in page, day(LAST) in page) == (True, True, False)
    assert f"任务已延期到{day(LAST)}" in feng.open("/tasks/1/edit")
    feng.fill_in("/tasks/1/edit", text="把路量准")
    assert in_db(dates) == (FIRST, LAST)
    feng.fill_in("/tasks/1/edit", due_on=str(soon(11)))
    assert in_db(dates) == (soon(11), LAST)


def written(text):
    meeting = loaded(1)
    meeting.sitting.items[0].text = text
    return Proposals(committed(meeting))


@pytest.mark.parametrize("deadline", ["，明天前", ""])
def test_following_the_text_keeps_a_postponement_and_a_handover(context, deadline):
    first = started("东一", headings=[MINUTES]).day + timedelta(days=1)
    proposals = written("停车线由罗耀祥负责重画，明天前。")
    proposals.take(proposals.open[0].key, by=account("feng"), at=now())
    db.session.commit()
    postpone(LATER)
    usual(hand_on_task)(whole_task(), "李丽华", "调动")
    assert [each for each in open_differences(committed(loaded(1))) if each.kind == TASK] == []
    proposals = written(f"村口停车线由罗耀祥负责重画{deadline}。")
    task = proposals.meeting.tasks[0]
    proposals.follow_passage(task, proposals.reworded_passage(task).key, by=account("feng"))
    assert (task.text[:2], task.owner_name, dates()) == ("村口", "李丽华", (first, LATER))


def test_forms_and_message_say_when_a_task_appears_on_the_dashboard(visitor, in_db):
    in_db(lambda: started("东一"))
    feng, url = visitor("feng"), "/meetings/1/tasks/new"
    assert TaskForm.dashboard_hint in feng.open(url)
    for due_on, message, is_on_dashboard in (
        ("", "没有期限，不会出现在责任人的工作台", False),
        (soon(8), f"有账号的责任人从{day(soon(1))}起在工作台看到", False),
        (soon(7), "有账号的责任人现在就在工作台看到", True),
    ):
        given = feng.fill_in(url, text=f"量路{due_on}号", owner_name="冯月好", due_on=str(due_on))
        page = feng.open(given.location)
        assert f"任务已交办。{message}" in page
        assert (f"量路{due_on}号" in feng.open("/")) is is_on_dashboard
    assert f'<p class="hint">{TaskForm.dashboard_hint}' in page.html, "the hints of fields in a line are hidden"
