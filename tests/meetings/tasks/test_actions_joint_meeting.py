"""季度联席会议: its tasks reach the 挂钩 cadres of other branches, and the next one asks about them."""

from tests.meetings.helpers import loaded, started, task_given
from tests.members.people import enrol
from tests.support.actions import give_task
from tests.support.cast import member, one
from tests.support.days import ago
from xiqiao.meetings.models import Task
from xiqiao.meetings.proposals.text import mentions_in
from xiqiao.meetings.reading.tasks import TaskReading

JOINT = ("joint_meeting",)


def owner_ids(task):
    return {owner.member_id for owner in task.owners}


def test_joint_meeting_task_can_be_assigned_to_a_cadre_of_another_branch(visitor, in_db, begin):
    wen, url = visitor("wen"), f"/meetings/{begin('樵东村', kinds=JOINT)}/tasks/new"
    given = wen.fill_in(url, text="协调改造公交站", owner_name="陈立民")
    branch = in_db(lambda: member("陈立民").branch.short_name)
    assert f"陈立民（{branch}）也看得到这项任务" in wen.open(given.location)
    assert "协调改造公交站" in visitor("chen").open("/tasks?mine=y")
    wen.fill_in("/tasks/1/owner", owner_name="陈立民、周小敏、何炳坤", reason="一起办")
    assert in_db(lambda: owner_ids(one(Task)) == {member(name).id for name in ("陈立民", "周小敏", "何炳坤")})


def test_ambiguous_or_ineligible_task_owner_from_another_branch_is_not_linked(context):
    assert not owner_ids(task_given("东一", owner="陈立民"))
    meeting = started("樵东村", kinds=JOINT, headings=["批评"])
    meeting.sitting.items[-1].is_criticism = True
    assert not owner_ids(give_task(meeting, meeting.sitting.items[-1], Task(text="改正", owner_name="陈立民")))
    enrol("周小敏", short="西一")
    enrol("何炳坤", short="西一")
    task = give_task(loaded(meeting.id), None, Task(text="量路", owner_name="周小敏、何炳坤"))
    assert owner_ids(task) == {line.member_id for line in meeting.attendance if line.name == "何炳坤"}


def test_minutes_propose_a_task_for_a_cadre_of_another_branch(context):
    meeting = started("樵东村", kinds=JOINT, headings=["公交站"])
    meeting.sitting.items[0].text = "会议决定：由陈立民负责协调镇交通办改造村口公交站。"
    facts = [mention.fact for mention in mentions_in(meeting)]
    assert [fact.owners for fact in facts if isinstance(fact, TaskReading)] == [("陈立民",)]


def test_joint_meeting_reviews_only_the_tasks_of_earlier_joint_meetings(context):
    task_given("樵东村", day=ago(100))
    task = task_given("樵东村", kinds=JOINT, day=ago(90))
    assert [each.id for each in started("樵东村", kinds=JOINT).sitting.items[0].followed] == [task.id]


def test_minutes_editor_accepts_observers_even_if_the_minutes_mention_none(visitor, in_db, begin):
    wen, key = visitor("wen"), begin("樵东村", kinds=JOINT)
    page = wen.open(f"/meetings/{key}/minutes")
    assert 'aria-label="列席"' in page
    wen.submit(page, f"/meetings/{key}/answers", question="guests", value="梁姨（居民代表）\n何站长")
    assert in_db(lambda: loaded(key).sitting.observers) == "梁姨（居民代表）\n何站长"
