"""A record is rendered as of its own day: with the rights before the meeting's own decisions, the committee that
could act then, and the open tasks. Sources: docs/rules.md#days-of-decisions, and the regulations beside each case."""

import pytest
from sqlalchemy import delete, update

from tests.meetings.helpers import kinds_of, loaded, started, task_given
from tests.members.people import enrol, enter, probationer
from tests.support.actions import close_task
from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.attendance.rolls import call_roll
from xiqiao.meetings.workflow.content import content_of
from xiqiao.members.facts import FactKind as K
from xiqiao.members.facts import LeftOutClass, LeftOutScope
from xiqiao.members.models import Post, PostKind
from xiqiao.members.posts.actions import leave_post
from xiqiao.members.posts.holders import posts_held
from xiqiao.members.register.affiliations import transfer_member
from xiqiao.organisation.models import UnitState

pytestmark = pytest.mark.usefixtures("context")

DAY, EVE = ago(10), ago(11)
FULL = {}
PROBATIONER = {"joined": str(ago(377)), "since": str(ago(377)), "confirmed": ""}
LEFT_OUT = {"left_out_class": LeftOutClass.BEDRIDDEN, "left_out_scope": LeftOutScope.EVERY_MEETING}
#: Case, member, fact with its first day and its details, whether the member then counts in 应到 and has a vote, source.
DECISIONS = [
    ("转正 dated to the end of 预备期", PROBATIONER, K.CONFIRMED, ago(12), {}, (1, 0), "党章第七条; 细则第三十二条"),
    ("转正 approved the day before", PROBATIONER, K.CONFIRMED, ago(12), {"consent_on": EVE}, (1, 1), "细则第三十三条"),
    ("转正 approved on the day", PROBATIONER, K.CONFIRMED, ago(12), {"consent_on": DAY}, (1, 0), "细则第三十三条"),
    ("转正 approved before 预备期 ended", PROBATIONER, K.CONFIRMED, DAY, {"consent_on": ago(15)}, (1, 1), "党章第七条"),
    ("除名 by the meeting", FULL, K.LEFT_PARTY, DAY, {}, (1, 1), "党章第九条、第四十一条"),
    ("除名 by the meeting, dated back", FULL, K.LEFT_PARTY, ago(100), {"consent_on": DAY}, (1, 1), "党章第九条: 六个月"),
    ("除名 the day before", FULL, K.LEFT_PARTY, EVE, {}, (0, 0), "党章第九条"),
    ("留党察看 by the meeting", FULL, K.DISCIPLINARY_PROBATION, DAY, {}, (1, 1), "党章第四十一条"),
    ("留党察看 the day before", FULL, K.DISCIPLINARY_PROBATION, EVE, {}, (1, 0), "党章第四十一条"),
    ("恢复党员权利 by the meeting", FULL, K.DISCIPLINARY_PROBATION, ago(375), {"until": str(DAY)}, (1, 0), "纪律处分条例"),
    ("恢复党员权利 the day before", FULL, K.DISCIPLINARY_PROBATION, ago(375), {"until": str(EVE)}, (1, 1), "纪律处分条例"),
    ("停止党籍 on the day", FULL, K.SUSPENDED, DAY, {}, (1, 1), "党员教育管理工作条例第三十一条"),
    ("died on the day", FULL, K.DIED, DAY, {}, (0, 0), "counted nowhere"),
    ("不计入应到, by the meeting", FULL, K.LEFT_OUT, ago(300), LEFT_OUT | {"consent_on": EVE, "approval_on": DAY}, (1, 1), "五种情形"),
    ("不计入应到, 上级 later", FULL, K.LEFT_OUT, ago(300), LEFT_OUT | {"consent_on": ago(9), "approval_on": EVE}, (1, 1), "五种情形"),
    ("不计入应到, both the day before", FULL, K.LEFT_OUT, ago(300), LEFT_OUT | {"consent_on": EVE, "approval_on": EVE}, (0, 0), "五种情形"),
    ("不计入应到, without 党员大会", FULL, K.LEFT_OUT, ago(300), LEFT_OUT | {"consent_on": EVE}, (1, 1), "五种情形"),
]  # fmt: skip


def figures():
    """Return for each name on the roll of the meeting whether it counts in 应到 and has a vote."""
    return {line.name: (line.is_expected, line.is_entitled) for line in started("东一", day=DAY).attendance}


def test_decision_on_a_member_does_not_change_their_voting_rights_at_the_same_meeting():
    for number, (_, dates, kind, since, details, *_) in enumerate(DECISIONS):
        enter(enrol(f"党员{number}", short="东一", **dates), kind, str(since), **details)
    roll = figures()
    for number, (case, *_, counted, source) in enumerate(DECISIONS):
        assert roll.get(f"党员{number}", (0, 0)) == counted, f"{case}: {source}"


def test_new_member_joins_the_roll_the_day_after_admission_or_on_transfer_day():
    """细则第十九条; 支部工作条例第十一条: no meeting decides on a transfer."""
    for name, joined in (("当天接收", DAY), ("此前接收", EVE)):
        probationer(name, str(joined), short="东一")
    for name, old, new in (("当天转入", "东二", "东一"), ("当天转出", "东一", "东二")):
        transfer_member(enrol(name, short=old), unit(new), since=DAY, destination="", basis="介绍信", by=None, at=now())
    roll = figures()
    assert [roll.get(name) for name in ("当天接收", "此前接收", "当天转入", "当天转出")] == [None, (1, 0), (1, 1), None]


# -- 委员


def seated(on=DAY):
    return {line.name for line in call_roll(unit("东一"), kinds_of("committee_meeting"), on)}


def holder(kind=PostKind.ORGANISATION_OFFICER):
    return next(post.member for post in posts_held(unit("东一").id, DAY) if post.kind is kind)


@pytest.mark.parametrize(
    ("kind", "since", "is_seated", "source"),
    [
        (K.DIED, DAY, False, "支部工作条例第十二条"),
        (K.LEFT_PARTY, EVE, False, "党章第九条"),
        (K.LEFT_PARTY, DAY, True, "the meeting's own day"),
        (K.SUSPENDED, EVE, False, "党员教育管理工作条例第三十一条"),
        (K.DISCIPLINARY_PROBATION, EVE, False, "纪律处分条例: 党内职务自然撤销"),
        (K.DISCIPLINARY_PROBATION, DAY, True, "the meeting's own day"),
        (K.AWAY, EVE, True, "组织关系 stays"),
    ],
)
def test_committee_roll_excludes_deceased_departed_and_suspended_members(kind, since, is_seated, source):
    before, member = seated(), holder()
    enter(member, kind, str(since))
    assert before - seated() == (set() if is_seated else {member.name}), source
    assert seated(ago(12)) == before


@pytest.mark.parametrize("last", [DAY, EVE])
def test_committee_roll_on_election_day_lists_the_newly_elected_members(last):
    """Whether the register ends the old posts on that day or on the day before; 党员大会 is opened by the old one."""
    branch, old, secretary = unit("东一"), seated(), holder(PostKind.SECRETARY)
    for post in posts_held(branch.id, DAY):
        leave_post(post, until=last, basis="换届", by=None)
    db.session.flush()
    for name, kind in (("新委甲", PostKind.SECRETARY), ("新委乙", PostKind.ORGANISATION_OFFICER)):
        db.session.add(Post(unit=branch, member=enrol(name, short="东一"), kind=kind, since=DAY, basis="换届"))
    db.session.commit()
    assert seated() == {"新委甲", "新委乙"}
    assert seated(EVE) == old
    assert started("东一", kinds=("committee_meeting",), day=DAY).chair_name == "新委甲"
    if last == DAY:
        assert started("东一", day=DAY).chair_name == secretary.name


def test_record_of_a_party_group_is_chaired_by_its_leader_and_keeps_the_old_group_name():
    group, leader = unit("第一小组"), holder()
    db.session.execute(delete(Post))
    db.session.add(Post(unit=group, member=leader, kind=PostKind.GROUP_LEADER, since=DAY, basis="推选"))
    meeting = started("第一小组", day=DAY)
    db.session.execute(update(UnitState).filter_by(unit_id=group.id).values(short_name="老一组"))
    assert (meeting.chair_id, content_of(meeting)["unit_short"]) == (leader.id, "老一组")


# -- 任务


def followed(meeting):
    """Write something under each item, and return the earlier tasks with their outcomes as the record has them."""
    for item in meeting.sitting.items:
        item.text = "逐项说明了进展。"
    return [task["text"] + task["state"] for item in content_of(meeting)["agenda"] for task in item["followed"]]


def test_backdated_record_excludes_later_tasks_and_outcomes(person):
    task = task_given("东一", day=DAY)
    assert followed(started("东一", day=ago(40))) == []
    between = started("东一", day=ago(7))
    assert content_of(between)["agenda"] == [], "nothing is written about the task"
    close_task(task, "已张贴", by=person("feng"))
    db.session.commit()
    assert followed(loaded(between.id)) == ["把路量好"], "nobody said there that it was not done"
    assert followed(started("东一", day=today(), starts="00:00")) == ["把路量好已张贴"]
