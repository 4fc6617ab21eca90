"""A record is drawn as of its own day: with the rights before the meeting's own decisions, the committee that could act
then, and the tasks that were open. Sources: docs/rules.md#days-of-decisions, and the regulations beside each case."""

from datetime import date, timedelta

import pytest
from sqlalchemy import delete, update

from tests.actions import close_task
from tests.cast import unit
from tests.meetings.conftest import ago, loaded, started, task_given
from tests.members.people import enrol, enter
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.attendance import counts
from xiqiao.meetings.rolls import refresh_roll
from xiqiao.meetings.snapshot import content_of
from xiqiao.members.affiliations import transfer_member
from xiqiao.members.facts import FactKind as K
from xiqiao.members.facts import LeftOutClass, LeftOutScope
from xiqiao.members.models import Post, PostKind
from xiqiao.members.post_queries import posts_held
from xiqiao.members.posts import leave_post
from xiqiao.organisation.models import UnitState

pytestmark = pytest.mark.usefixtures("context")

DAY = ago(10)
YEAR = timedelta(days=365)


def day(offset=0):
    """So many days after the meeting, as the register is told."""
    return (DAY + timedelta(days=offset)).isoformat()


def figures(meeting, member=None):
    """应到, of them 有表决权 and 有选举权; of one person: what the record counts there for them."""
    lines = [line for line in meeting.attendance if member is None or line.member_id == member.id]
    expected = counts(lines)
    return expected.expected, expected.entitled, counts(lines, electing=True).entitled


def probationer(name="麦小禾"):
    joined = (DAY - YEAR - timedelta(days=2)).isoformat()
    return enrol(name, short="东一", joined=joined, confirmed="", since=joined, birth="1999-01")


def full(name="麦小禾"):
    return enrol(name, short="东一")


def joins(since):
    return lambda name: enrol(name, short="东一", joined=since, confirmed="", since=since, birth="1999-01")


def happens(who, kind, since, until=None, **more):
    def do(name):
        member = who(name)
        enter(member, kind, since, until, **more)
        return member

    return do


def moves(to, since):
    """From one branch to another: 组织关系 goes by a letter, and no meeting decides on it."""

    def do(name):
        member = enrol(name, short="东二" if to == "东一" else "东一")
        transfer_member(
            member, unit(to), since=date.fromisoformat(since), destination="", basis="介绍信", by=None, at=now()
        )
        return member

    return do


LEFT_OUT = {"left_out_class": LeftOutClass.BEDRIDDEN, "left_out_scope": LeftOutScope.EVERY_MEETING}


def consented(consent, approval):
    return {**LEFT_OUT, "consent_on": date.fromisoformat(consent), "approval_on": date.fromisoformat(approval)}


# What the register says of somebody in the branch; what they count in 应到, 有表决权 and 有选举权; source.
CASES = {
    "转正 is dated to the end of 预备期 and registered after the meeting": (
        happens(probationer, K.CONFIRMED, day(-2)), (1, 0, 0), "党章第七条; 细则第三十二条"),
    "转正 dated to the meeting": (happens(probationer, K.CONFIRMED, day()), (1, 0, 0), "细则第三十二条"),
    "转正 approved the day before the meeting": (
        happens(probationer, K.CONFIRMED, day(-2), consent_on=DAY - timedelta(days=1)), (1, 1, 1), "细则第三十三条"),
    "转正 approved on the day of the meeting": (
        happens(probationer, K.CONFIRMED, day(-2), consent_on=DAY), (1, 0, 0), "细则第三十三条"),
    "转正 approved before 预备期 ended": (
        happens(probationer, K.CONFIRMED, day(), consent_on=DAY - timedelta(days=5)), (1, 1, 1), "党章第七条"),
    "预备期 extended by the meeting": (
        happens(probationer, K.PROBATION_EXTENDED, day(), day(9)), (1, 0, 0), "党章第七条"),
    "接收预备党员 by the meeting": (joins(day()), (0, 0, 0), "细则第十九条"),
    "接收预备党员 by the meeting before": (joins(day(-1)), (1, 0, 0), "细则第十九条"),
    "取消预备党员资格 by the meeting": (happens(probationer, K.LEFT_PARTY, day()), (1, 0, 0), "党章第七条"),
    "除名 or 开除 by the meeting": (happens(full, K.LEFT_PARTY, day()), (1, 1, 1), "党章第九条、第四十一条"),
    "除名 by the meeting, dated back": (
        happens(full, K.LEFT_PARTY, day(-90), consent_on=DAY), (1, 1, 1), "党章第九条: 六个月"),
    "除名 the day before": (happens(full, K.LEFT_PARTY, day(-1)), (0, 0, 0), "党章第九条"),
    "留党察看 by the meeting": (happens(full, K.DISCIPLINARY_PROBATION, day()), (1, 1, 1), "党章第四十一条"),
    "留党察看 the day before": (happens(full, K.DISCIPLINARY_PROBATION, day(-1)), (1, 0, 0), "党章第四十一条"),
    "恢复党员权利 by the meeting": (
        happens(full, K.DISCIPLINARY_PROBATION, day(-365), day()), (1, 0, 0), "纪律处分条例"),
    "恢复党员权利 the day before": (
        happens(full, K.DISCIPLINARY_PROBATION, day(-365), day(-1)), (1, 1, 1), "纪律处分条例"),
    "停止党籍 on the day": (happens(full, K.SUSPENDED, day()), (1, 1, 1), "党员教育管理工作条例第三十一条"),
    "转入 on the day": (moves("东一", day()), (1, 1, 1), "支部工作条例第十一条"),
    "转出 on the day": (moves("东二", day()), (0, 0, 0), "支部工作条例第十一条"),
    "died on the day": (happens(full, K.DIED, day()), (0, 0, 0), "counted nowhere"),
    "不计入应到, approved by the meeting": (
        happens(full, K.LEFT_OUT, day(-300), **consented(day(-1), day())), (1, 1, 1), "五种情形"),
    "不计入应到, approved by the meeting, 上级 later": (
        happens(full, K.LEFT_OUT, day(-300), **consented(day(1), day(-9))), (1, 1, 1), "五种情形"),
    "不计入应到, both the day before": (
        happens(full, K.LEFT_OUT, day(-300), **consented(day(-1), day(-1))), (0, 0, 0), "五种情形"),
    "不计入应到, without 党员大会": (
        happens(full, K.LEFT_OUT, day(-300), **LEFT_OUT, consent_on=DAY - YEAR), (1, 1, 1), "五种情形"),
}  # fmt: skip


def test_a_meeting_works_with_the_rights_before_its_own_decisions():
    """Whether the record is begun before the register is told, after it, or reads the roll again."""
    before = started("东一", day=DAY)
    people = {case: register(f"党员{number}") for number, (case, (register, *_)) in enumerate(CASES.items())}
    after = started("东一", day=DAY)
    refresh_roll(before, by=None)
    for case, (_, counted, source) in CASES.items():
        assert figures(after, people[case]) == counted, f"{case}: {source}"
        assert figures(before, people[case]) == counted, f"{case}, read again: {source}"


# -- 委员


def seated(on=DAY):
    return {line.name for line in started("东一", kinds=("committee_meeting",), day=on).attendance}


def holder(kind=PostKind.ORGANISATION_OFFICER):
    return next(post.member for post in posts_held(unit("东一").id, DAY) if post.kind is kind)


@pytest.mark.parametrize(
    ("kind", "since", "is_seated", "source"),
    [
        (K.DIED, day(), False, "支部工作条例第十二条"),
        (K.LEFT_PARTY, day(-1), False, "党章第九条"),
        (K.LEFT_PARTY, day(), True, "the meeting's own day"),
        (K.SUSPENDED, day(-1), False, "党员教育管理工作条例第三十一条"),
        (K.DISCIPLINARY_PROBATION, day(-1), False, "纪律处分条例: 党内职务自然撤销"),
        (K.DISCIPLINARY_PROBATION, day(), True, "the meeting's own day"),
        (K.AWAY, day(-1), True, "组织关系 stays"),
    ],
)
def test_the_committee_is_those_who_can_act_on_that_day(kind, since, is_seated, source):
    before, member = seated(), holder()
    enter(member, kind, since)
    assert before - seated() == (set() if is_seated else {member.name}), source
    assert seated(DAY - timedelta(days=2)) == before


@pytest.mark.parametrize("last", [day(), day(-1)])
def test_on_the_day_of_the_election_the_new_committee_meets(last):
    """Whether the register ends the old posts on that day or on the day before; 党员大会 is opened by the old one."""
    branch, old, secretary = unit("东一"), seated(), holder(PostKind.SECRETARY)
    for post in posts_held(branch.id, DAY):
        leave_post(post, until=date.fromisoformat(last), basis="换届", by=None)
    db.session.flush()
    new = [enrol(f"新委{number}", short="东一") for number in "甲乙丙"]
    kinds = (PostKind.SECRETARY, PostKind.ORGANISATION_OFFICER, PostKind.DISCIPLINE_OFFICER)
    for member, kind in zip(new, kinds, strict=True):
        db.session.add(Post(unit_id=branch.id, member_id=member.id, kind=kind, since=DAY, basis="换届"))
    db.session.commit()
    assert seated() == {"新委甲", "新委乙", "新委丙"}
    assert seated(DAY - timedelta(days=1)) == old
    assert started("东一", kinds=("committee_meeting",), day=DAY).chair_name == "新委甲"
    if last == day():
        assert started("东一", day=DAY).chair_name == secretary.name


def test_a_group_is_chaired_by_its_leader_and_a_record_has_the_name_that_its_unit_had():
    group, leader = unit("第一小组"), holder()
    db.session.execute(delete(Post))
    db.session.add(Post(unit=group, member=leader, kind=PostKind.GROUP_LEADER, since=DAY, basis="推选"))
    meeting = started("第一小组", day=DAY)
    db.session.execute(update(UnitState).filter_by(unit_id=group.id).values(short_name="老一组"))
    assert (meeting.chair_id, content_of(meeting)["unit_short"]) == (leader.id, "老一组")


# -- 任务


def followed(meeting):
    """Of the tasks that are followed up, what the record says where something was said."""
    for item in meeting.sitting.items:
        item.text = "逐项说明了进展。"
    return [task["text"] + task["state"] for item in content_of(meeting)["agenda"] for task in item["followed"]]


def test_a_record_of_an_earlier_day_knows_nothing_of_later_tasks_and_outcomes(person):
    task = task_given("东一", day=DAY)
    assert followed(started("东一", day=DAY - timedelta(days=30))) == []
    between = started("东一", day=DAY + timedelta(days=3))
    assert content_of(between)["agenda"] == [], "nothing is written about the task"
    close_task(task, "已张贴", by=person("feng"))
    db.session.commit()
    assert followed(loaded(between.id)) == ["把路量好"], "nobody said there that it was not done"
    assert followed(started("东一", day=DAY + timedelta(days=4))) == ["把路量好"]
    assert followed(started("东一", day=today(), starts="00:00")) == ["把路量好已张贴"]
