"""任务: given on a record, on the owner's desk, late in working days, first on the next agenda until it is closed."""

from datetime import date, timedelta
from functools import partial

import pytest
from sqlalchemy import select

from tests.actions import confirm, give_task, reopen
from tests.meetings.conftest import loaded, started, task_given
from tests.meetings.ready import made_ready
from tests.meetings.test_chairs import leaves
from xiqiao.accounts.models import Account
from xiqiao.audit.models import Entry
from xiqiao.calendar.holidays import known_days
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.meetings.models import Task, TaskOwner
from xiqiao.meetings.settings import TASKS_AHEAD
from xiqiao.meetings.snapshot import content_of
from xiqiao.meetings.tasks import working_days_late
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Member

HELD = today() - timedelta(days=40)


@pytest.fixture
def hebo(in_db):
    """The member that hebo's account belongs to: (id, name)."""
    found = select(Member.id, Member.name).join(Account, Account.member_id == Member.id).where(Account.login == "hebo")
    return in_db(lambda: tuple(db.session.execute(found).one()))


@pytest.fixture
def given(in_db, hebo):
    """A task of hebo's that was due a month ago: its id."""
    return in_db(lambda: task_given("东一", owner=hebo[1], day=HELD, due=HELD + timedelta(days=5)).id)


def reported(meeting):
    """Somebody spoke of the tasks of earlier meetings, so the record names them."""
    meeting.sitting.items[0].text = "逐项说明了进展。"
    db.session.commit()
    return meeting


def test_a_task_is_given_on_the_record_to_somebody_of_the_roll(visitor, in_db, begin, hebo):
    key = begin("东一", headings=["修路"])
    item = in_db(lambda: loaded(key).sitting.items[0].id)
    feng = visitor("feng")
    address = f"/meetings/{key}/tasks/new?item={item}"
    page = feng.open(address)
    soon = today() + timedelta(days=3)
    assert "期限不能早于" in feng.submit(page, address, status=422, text="量路", owner_name="甲", due_on="2020-1-1")
    answer = feng.submit(page, address, status=303, text="量路", owner_name=hebo[1], due_on=str(soon))
    assert f"{hebo[1]}：量路" in feng.open(answer.location.partition("#")[0])
    stored = select(Task.item_id, TaskOwner.member_id, Task.due_on).join(Task.owners)
    assert in_db(lambda: tuple(db.session.execute(stored).one())) == (item, hebo[0], soon)


def test_a_late_task_stands_on_the_desk_of_its_owner_alone(visitor, given):
    for login, is_own in (("hebo", True), ("feng", False)):
        person = visitor(login)
        assert ("<small>会议任务</small>" in person.open("/")) is is_own, login
        assert "个工作日" in person.open("/tasks"), "the branch sees it there"


def test_a_task_stands_on_the_desk_of_its_owner_a_week_before_its_day(visitor, in_db, hebo):
    in_db(lambda: task_given("东一", owner=hebo[1], due=today() + TASKS_AHEAD).id)
    assert "<small>会议任务</small>" in visitor("hebo").open("/")


@pytest.mark.parametrize(
    ("due", "on", "late"),
    [
        (date(2026, 9, 30), date(2026, 9, 30), 0),
        (date(2026, 9, 30), date(2026, 10, 1), 0),  # 国庆: no working day has passed
        (date(2026, 9, 30), date(2026, 10, 8), 1),
        (date(2026, 3, 6), date(2026, 3, 9), 1),  # over a weekend
        (None, date(2026, 3, 9), 0),
    ],
)
def test_lateness_is_counted_in_working_days(context, due, on, late):
    assert working_days_late(Task(due_on=due), on, known_days()) == late


def test_the_owner_notes_progress_and_the_branch_closes_and_reopens(visitor, given, in_db):
    hebo, feng = visitor("hebo"), visitor("feng")
    page = hebo.open(f"/tasks/{given}")
    assert f"/tasks/{given}/closing" not in page
    hebo.submit(page, f"/tasks/{given}/notes", status=303, text="量了一半")
    assert hebo.post(f"/tasks/{given}/closing", text="完").status == 403
    page = feng.open(f"/tasks/{given}")
    assert "量了一半" in page
    assert "请写明情况" in feng.submit(page, f"/tasks/{given}/notes", status=422, text="")
    assert feng.post(f"/tasks/{given}/closing", text="路已量好").status == 303
    page = feng.open(f"/tasks/{given}")
    assert "路已量好" in page
    again = feng.post(f"/tasks/{given}/closing", text="又办结")
    assert again.status == 422
    assert "已经办结" in again
    feng.submit(page, f"/tasks/{given}/reopening", status=303, text="量错了")
    shown = feng.open(f"/tasks/{given}")
    assert "重开：量错了" in shown
    assert "路已量好" in shown


def test_a_task_is_closed_on_the_day_on_which_it_was_done(visitor, given, in_db):
    """Records are mostly written afterwards: that of the evening then tells what had been done by then."""
    held = in_db(lambda: db.session.get(Task, given).meeting_id)
    evening = in_db(lambda: reported(started("东一", title="下一次", day=today() - timedelta(days=1))).id)
    feng, closing = visitor("feng"), f"/tasks/{given}/closing"
    assert "哪天办结" in feng.open(f"/tasks/{given}")
    early = in_db(lambda: loaded(held).day) - timedelta(days=1)
    for wrong in (early, today() + timedelta(days=1)):
        assert "办结的日期" in feng.post(closing, text="已张贴", done_on=str(wrong)), wrong
    assert feng.post(closing, done_on="昨天").status == 303, "what came of it is plain"
    assert in_db(lambda: db.session.get(Task, given).closed_on) == today() - timedelta(days=1)
    assert "已办结：办好了" in feng.open(f"/meetings/{evening}")
    assert "哪天办结" not in feng.open(f"/tasks/{given}")
    assert "哪天办结" not in visitor("hebo").open(f"/tasks/{given}")


def test_a_task_is_put_off_with_the_reason_and_closed_with_one_press_at_the_next_meeting(visitor, given, in_db):
    held = today() - timedelta(days=1)
    later = in_db(lambda: started("东一", title="下一次", day=held).id)
    feng, notes = visitor("feng"), f"/tasks/{given}/notes"
    due = today() + timedelta(days=30)
    assert visitor("hebo").post(notes, text="下雨", due_on=str(due)).status == 403
    too_early = str(HELD - timedelta(days=1))
    refused = feng.fill_in(f"/tasks/{given}", notes, status=422, text="下雨没干成", due_on=too_early)
    assert "期限不能早于会议的日期" in refused.html
    feng.fill_in(f"/tasks/{given}", notes, text="下雨没干成", due_on=str(due))
    assert in_db(lambda: db.session.get(Task, given).due_on) == due
    answer = feng.fill_in(f"/meetings/{later}/minutes", f"/tasks/{given}/closing")
    assert answer.location.startswith(f"/meetings/{later}/minutes")
    assert in_db(lambda: db.session.get(Task, given).closed_on) == held


def test_the_lists_filter_and_survive_nonsense(visitor, in_db, given):
    in_db(lambda: task_given("东一", title="组织生活会", problem="账目不清"))
    feng = visitor("feng")
    rectify = feng.open("/tasks?rectify=y")
    assert "整改清单" in rectify
    assert rectify.html.count("/tasks/") < feng.open("/tasks").html.count("/tasks/")
    assert "没有符合条件的任务" in feng.open("/tasks?which=closed")
    assert "没有符合条件的任务" in feng.open("/tasks?mine=y")
    assert "把路量好" in feng.open("/tasks?which=x&number=-3")
    assert "没有要办的任务" in visitor("jie").open("/tasks")
    visitor("jie").open(f"/tasks/{given}", status=404)


@pytest.fixture
def draft_task(in_db, begin, hebo):
    """Task of a record that is still being written: (record, task)."""
    key = begin("东一")
    return key, in_db(lambda: given_on(key, f"{hebo[1]}、罗耀样"))


def given_on(key, owners):
    task = give_task(loaded(key), None, Task(text="量路", owner_name=owners))
    return task.id


def owners_of(task):
    return select(TaskOwner.member_id).where(TaskOwner.task_id == task)


def test_a_task_is_corrected_and_withdrawn_as_long_as_its_record_is_open(visitor, in_db, draft_task, hebo):
    record, task = draft_task
    feng, address = visitor("feng"), f"/tasks/{task}/edit"
    assert address in feng.open(f"/meetings/{record}/minutes")
    assert "没有对上“罗耀样”" in feng.open(feng.fill_in(address).location)
    page = feng.open(address)
    feng.submit(page, address, status=303, owner_name="罗耀祥、何炳坤", due_on="2031-2-3")
    assert len(in_db(lambda: db.session.scalars(owners_of(task)).all())) == 2
    corrected = select(Entry).where(Entry.act == "task.corrected")
    changes = in_db(lambda: db.session.scalars(corrected).one().facts["changes"])
    assert changes["期限"][1] == "2031年2月3日", "as the log writes every day"
    assert feng.submit(page, address, owner_name="别人").status == 409, "drawn before the correction"
    assert "期限不能早于" in feng.fill_in(address, status=422, due_on="2020-1-1")
    later = in_db(lambda: started("东一", day=today() - timedelta(days=1)).id)
    assert "已经跟进了" in feng.post(f"/tasks/{task}/withdrawal")
    feng.post(f"/meetings/{later}/items/{in_db(lambda: loaded(later).sitting.items[0].id)}/removal")
    feng.fill_in(address, f"/tasks/{task}/withdrawal")
    assert "量路" not in feng.open(f"/meetings/{record}")


def test_a_task_of_a_final_record_goes_to_somebody_else_and_the_paper_keeps_the_old_name(visitor, in_db):
    """The new one came after the meeting and stands on no roll of it."""

    def told():
        task = task_given("东一", owner="温家兴", day=today() - timedelta(days=9))
        meeting = made_ready(loaded(task.meeting_id))
        confirm(meeting)
        return task.id, task.meeting_id

    key, record = in_db(told)
    feng, hebo = visitor("feng"), visitor("hebo")
    assert "把路量好" not in hebo.open("/tasks")
    handing_on = partial(feng.fill_in, f"/tasks/{key}/owner", owner_name="何炳坤", reason="换届")
    assert "会议以后" in handing_on(status=422, since=str(HELD))
    assert "本来就由" in handing_on(status=422, owner_name="温家兴")
    handing_on(owner_name="何炳坤同志")
    assert "不能更早" in handing_on(status=422, owner_name="冯月好", since="昨天")
    shown = feng.open(f"/tasks/{key}")
    assert "起由何炳坤同志办理，原来是温家兴。原因：换届" in shown
    assert "把路量好" in hebo.open("/tasks")
    assert "温家兴" in feng.open(f"/meetings/{record}/versions/1")
    assert "温家兴：把路量好" in feng.open(f"/meetings/{record}"), "as the paper has it"
    in_db(lambda: reopen(loaded(record), "漏记"))
    owners = in_db(lambda: [task["owner"] for task in content_of(loaded(record))["tasks"]])
    assert owners == ["温家兴"], "also when it is written anew"


def test_the_branch_is_told_when_the_owner_of_a_task_is_gone(visitor, in_db, given):
    assert "何炳坤已不在" not in visitor("feng").open("/")
    in_db(lambda: leaves("何炳坤", FactKind.DIED))
    assert "何炳坤已不在" in visitor("feng").open("/")
