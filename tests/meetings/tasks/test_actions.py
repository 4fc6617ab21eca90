"""任务: given on a record, on the owner's dashboard, late in working days, first on the next agenda until it is closed."""

import re
from datetime import date, timedelta
from functools import partial

import pytest

from tests.meetings.helpers import loaded, started, task_given
from tests.meetings.ready import made_ready
from tests.members.people import enrol
from tests.support.actions import close_task, confirm, give_task, reopen
from tests.support.cast import member, one, unit
from tests.support.days import ago, soon
from tests.support.log import logged
from xiqiao.audit.models import Entry
from xiqiao.calendar.days.holidays import known_days
from xiqiao.core.clock import today
from xiqiao.core.display.formatting import day
from xiqiao.meetings.attendance.roll_names import among_members
from xiqiao.meetings.models import Task, TaskOwner
from xiqiao.meetings.tasks.queries import working_days_late
from xiqiao.meetings.workflow.content import content_of

HELD = ago(40)
DUE = ago(35)
#: Days on which a task can be neither closed nor handed on.
WRONG_DAYS = (str(ago(41)), str(ago(-1)))


@pytest.fixture
def given(in_db):
    """Return the id of a task of hebo's that was due a month ago."""
    return in_db(lambda: task_given("东一", owner="何炳坤", day=HELD, due=DUE).id)


def test_task_owners_are_matched_to_the_roll_and_unknown_names_are_reported(visitor, in_db, begin):
    key = begin("东一", headings=["修路"])
    feng = visitor("feng")
    url = f"/meetings/{key}/tasks/new?item=1"
    page = feng.open(url)
    held = ago(3)
    assert "期限不能早于" in feng.submit(page, url, status=422, text="量路", owner_name="甲", due_on="2020-1-1")
    response = feng.submit(page, url, status=303, text="量路", owner_name="甲/何炳坤", due_on=str(held))
    shown = feng.open(response.location)
    assert all(words in shown for words in ("没有对上“甲”", "何炳坤：量路"))
    assert in_db(lambda: logged("task.given")) == [f"冯月好交办任务 量路：甲/何炳坤，期限 {day(held)}"]
    assert in_db(lambda: (one(Task).item_id, one(TaskOwner).member_id) == (1, member("何炳坤").id))


def test_task_added_by_htmx_is_rendered_into_the_task_list(visitor, begin):
    feng, url = visitor("feng"), f"/meetings/{begin('东一', headings=['修路'])}/tasks/new?item=1"
    page = feng.open(url)
    for text, status in (("", 422), ("买灯", 200)):
        fields = page.form(url)["fields"] | {"text": text, "owner_name": "甲"}
        part = feng.client.post(url, data=fields, headers=feng.headers(True) | {"HX-Target": "tasks"})
        assert (part.status_code, part.headers["HX-Retarget"]) == (status, "#tasks")


def test_lateness_is_counted_in_working_days_while_a_task_is_open(context):
    due = date(2026, 9, 30)
    for task, days, late in (
        (Task(due_on=due), -7, 0),
        (Task(due_on=due), 1, 0),  # 国庆: no working day has passed
        (Task(due_on=due), 8, 1),
        (Task(due_on=due, closed_on=due), 8, 0),
        (Task(), 8, 0),
    ):
        assert working_days_late(task, due + timedelta(days), known_days()) == late, days


def test_task_owner_can_add_progress_notes_but_cannot_change_the_task(visitor, given, in_db):
    hebo, feng = visitor("hebo"), visitor("feng")
    page = hebo.open(f"/tasks/{given}")
    assert f"/tasks/{given}/closing" not in page
    assert "个工作日" in page
    assert "个工作日" in hebo.open("/tasks")
    hebo.submit(page, f"/tasks/{given}/notes", status=303, text="量了一半")
    for action in ("closing", "reopening", "target", "owner", "edit", "withdrawal"):
        hebo.post(f"/tasks/{given}/{action}", status=403)
    page = feng.open(f"/tasks/{given}")
    assert '量了一半</span> <span class="soft">何炳坤' in page
    assert "请写明情况" in feng.submit(page, f"/tasks/{given}/notes", status=422, text="")
    assert in_db(lambda: logged("task.noted")) == ["何炳坤登记了任务 把路量好 的进展"]


def test_the_branch_closes_and_reopens_a_task(visitor, given, in_db):
    feng = visitor("feng")
    assert "还没有办结" in feng.post(f"/tasks/{given}/reopening", text="再办")
    feng.post(f"/tasks/{given}/closing", status=303, text="路已量好", done_on=str(HELD))
    for how, more in (("closing", {}), ("notes", {}), ("notes", {"due_on": "明天"}), ("owner", {"owner_name": "甲"})):
        assert "已经办结" in feng.post(f"/tasks/{given}/{how}", status=422, text="又", reason="又", **more), how
    feng.fill_in(f"/tasks/{given}", f"/tasks/{given}/reopening", text="量错了")
    assert "办结结果：路已量好\n重开：量错了" in feng.open(f"/tasks/{given}")
    assert in_db(lambda: one(Task).closing_note) == ""
    feng.post(f"/tasks/{given}/closing", status=303, done_on=str(today()))
    assert in_db(lambda: one(Task).version) == 4
    assert in_db(lambda: logged("task.noted", "task.closed", "task.reopened")) == [
        "冯月好办结任务 把路量好：路已量好",
        "冯月好重开任务 把路量好：量错了",
        "冯月好办结任务 把路量好：办好了",
    ]


def test_task_is_closed_with_the_entered_completion_date(visitor, given, in_db, begin):
    """Records are mostly written afterwards, and tell what had been done by their day."""
    evening = begin(day=ago(1))
    in_db(lambda: setattr(loaded(evening).sitting.items[0], "text", "逐项说明了进展。"))
    feng, closing = visitor("feng"), f"/tasks/{given}/closing"
    assert f"{day(DUE)}前" in feng.open(f"/meetings/{evening}")
    for wrong in WRONG_DAYS:
        assert "办结的日期" in feng.post(closing, text="已张贴", done_on=wrong), wrong
    assert "请按“办结”" in feng.post(f"/tasks/{given}/notes", status=422, text="已张贴", done_on="昨天")
    feng.post(closing, status=303, done_on="昨天")
    assert in_db(lambda: one(Task).closed_on) == ago(1)
    assert "已办结：办好了" in feng.open(f"/meetings/{evening}")
    in_db(lambda: confirm(made_ready(loaded(evening))))
    feng.post(f"/tasks/{given}/reopening", text="再办")
    assert "把路量好（何炳坤）：办好了" in feng.open(f"/meetings/{evening}"), "as it was finalised"
    feng.fill_in(f"/meetings/{evening}/void", reason="重复")
    assert "把路量好（何炳坤）：办好了" in feng.open(f"/meetings/{evening}")


def test_task_can_be_postponed_with_a_reason(visitor, given, in_db):
    feng, notes = visitor("feng"), f"/tasks/{given}/notes"
    due = soon(30)
    visitor("hebo").post(notes, status=403, text="下雨", due_on=str(due))
    assert "期限不能早于会议的日期" in feng.post(notes, status=422, text="下雨", due_on=str(ago(41)))
    feng.fill_in(f"/tasks/{given}", notes, text="下雨没干成", due_on=str(due))
    assert in_db(lambda: (one(Task).due_on, one(Task).version)) == (due, 2)
    assert f"期限从{day(DUE)}改为{day(due)}：下雨没干成" in feng.open(f"/tasks/{given}")
    assert in_db(lambda: one(Entry, act="task.corrected").facts["changes"]) == {"期限": [day(DUE), day(due)]}


def test_a_task_is_closed_with_one_press_at_the_next_meeting(visitor, given, in_db, begin):
    feng, held = visitor("feng"), ago(1)
    later = begin(day=held)
    response = feng.fill_in(f"/meetings/{later}/minutes", f"/tasks/{given}/closing")
    assert response.location.startswith(f"/meetings/{later}/minutes")
    assert in_db(lambda: one(Task).closed_on) == held


def test_task_list_can_be_filtered_and_is_sorted_by_due_date(visitor, in_db, given):
    with in_db:
        meeting = loaded(1)
        values = ({"due_on": HELD}, {"problem": "账目不清"}, {"owner_name": "冯月好", "due_on": HELD})
        done, wrong, own = (
            give_task(meeting, None, Task(**{"text": "量路", "owner_name": "甲"} | each)).id for each in values
        )
        close_task(meeting.tasks[1], "好了")
    feng = visitor("feng")
    for query, keys in (
        ("which=x&number=-3", [own, given, wrong]),
        ("which=all", [own, given, wrong, done]),
        ("which=closed", [done]),
        ("mine=y", [own]),
        ("rectify=y", [wrong]),
    ):
        assert [*map(int, re.findall(r'href="/tasks/(\d+)"', feng.open(f"/tasks?{query}").html))] == keys, query
    assert "没有要办的任务" in visitor("jie").open("/tasks")
    visitor("jie").open(f"/tasks/{given}", status=404)


def test_a_task_is_corrected_as_long_as_its_record_is_open(visitor, in_db, begin):
    record = begin("东一")
    task = in_db(lambda: give_task(loaded(record), None, Task(text="量路", owner_name="何炳坤、罗耀样、")).id)
    feng, url = visitor("feng"), f"/tasks/{task}/edit"
    assert "没有对上“罗耀样”" in feng.open(feng.fill_in(url).location)
    page = feng.open(url)
    feng.submit(page, url, status=303, owner_name="罗 耀 祥 何炳坤", due_on="2031-2-3", text="量路宽", problem="窄")
    with in_db:
        stored = one(Task)
        assert (len(stored.owners), stored.text, stored.problem, stored.due_on.year) == (2, "量路宽", "窄", 2031)
        changes = one(Entry, act="task.corrected").facts["changes"]
        assert [changes[label][1] for label in ("任务", "责任人", "期限", "问题")] == [
            "量路宽",
            stored.owner_name,
            "2031年2月3日",
            "窄",
        ]
    feng.submit(page, url, status=409, owner_name="别人")
    assert "期限不能早于" in feng.fill_in(url, status=422, due_on="2020-1-1")


def test_task_can_be_withdrawn_unless_a_later_meeting_has_followed_it_up(visitor, in_db, begin):
    feng, record = visitor("feng"), begin("东一")
    task = in_db(lambda: give_task(loaded(record), None, Task(text="量路", owner_name="何炳坤")).id)
    begin("东一", day=ago(1))
    assert "已经跟进了" in feng.post(f"/tasks/{task}/withdrawal")
    other = in_db(lambda: give_task(loaded(record), None, Task(text="买灯", owner_name="甲")).id)
    feng.fill_in(f"/tasks/{other}/edit", f"/tasks/{other}/withdrawal")
    assert in_db(lambda: (one(Task).id, logged("task.withdrawn"))) == (task, ["冯月好撤销了任务 买灯"])


def test_task_of_a_final_record_can_be_reassigned_and_papers_keep_the_old_owner(visitor, in_db):
    """The new one came after the meeting and stands on no roll of it."""
    with in_db:
        task = task_given("东一", owner="温家兴", day=HELD)
        key, record = task.id, task.meeting_id
        confirm(made_ready(loaded(record)))
    feng, hebo = visitor("feng"), visitor("hebo")
    handing_on = partial(feng.fill_in, f"/tasks/{key}/owner", owner_name="何炳坤", reason="换届")
    for wrong in WRONG_DAYS:
        assert "会议以后" in handing_on(status=422, since=wrong)
    assert "没有对上“甲”" in feng.open(handing_on(owner_name="冯月好、甲", since=str(HELD)).location)
    handing_on(owner_name="黄国权", since=str(HELD))
    assert "本来就由" in handing_on(status=422, owner_name="黄国权")
    handing_on(owner_name="何炳坤同志")
    assert "不能更早" in handing_on(status=422, owner_name="冯月好", since="昨天")
    assert "起由何炳坤同志办理，原来是黄国权。原因：换届" in feng.open(f"/tasks/{key}")
    assert ("把路量好" in hebo.open("/tasks"), in_db(lambda: one(Task).version)) == (True, 4)
    assert (
        in_db(lambda: logged("task.handed_on")[0])
        == f"冯月好任务 把路量好 从 {day(HELD)} 起由 温家兴 改由 冯月好、甲 办理：换届"
    )
    assert "温家兴：把路量好" in feng.open(f"/meetings/{record}"), "as the paper has it"
    with in_db:
        reopen(loaded(record), "漏记")
        assert content_of(loaded(record))["tasks"][0]["owner"] == "温家兴", "also when it is written anew"
    assert "换过人" in feng.fill_in(f"/tasks/{key}/edit", status=422, owner_name="李丽华")
    feng.fill_in(f"/tasks/{key}/edit", text="量路")
    with in_db:
        between = started()
        between.sitting.items[0].text = "还在量。"
        assert content_of(between)["agenda"][0]["followed"][0]["owner"] == "黄国权", "who had it on that day"


def test_birth_month_in_an_owners_name_selects_the_right_namesake(context):
    _, younger = (enrol("陈伟强", short="东一", birth=born) for born in ("1950-02", "1990-07"))
    assert among_members(unit("东一"), ["陈伟强（1990-07生）", "陈伟强"]) == [younger.id, None]


@pytest.mark.parametrize(
    ("kind", "readers"), [("members_meeting", "以后开会的人和上级看得到"), ("life_meeting", "只给本支部和党建办看")]
)
def test_field_of_the_outcome_says_who_reads_it(visitor, in_db, kind, readers):
    in_db(lambda: task_given("东一", kinds=(kind,)))
    clerk = visitor("feng")
    refused = clerk.post("/tasks/1/closing", status=422, text="办好了", done_on="2000-1-1")
    for page in (clerk.open("/tasks/1"), refused):
        assert f"办结时写的，{readers}" in page
