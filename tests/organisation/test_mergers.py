"""The end of a unit: dissolved when nobody is left, or merged into another of its form; and undone."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.calendar.helpers import loaded
from tests.meetings.helpers import task_given
from tests.members.people import assert_refused, enter, transfer
from tests.organisation.helpers import BASIS, branch, change, elect, end, group_of, member_of, move, remove_halls
from tests.support.cast import account, person, unit
from tests.support.database import stored_rows
from tests.support.days import ago
from tests.support.helpers import cases
from tests.support.log import log_entries, logged
from xiqiao.accounts.grants.actions import give_grant
from xiqiao.calendar.events.actions import cancel_event, restore_event
from xiqiao.calendar.models import Event
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.roles import Role
from xiqiao.members.facts import FactKind
from xiqiao.organisation.mergers import undo_ending, undoable_ending
from xiqiao.organisation.models import Ending, UnitForm, UnitKind
from xiqiao.organisation.queries import state_on, states_of
from xiqiao.organisation.terms import terms_of

#: Unit, successor; refusal.
MERGERS = """
樵东村 | 东一 | 不能并入自己
东一 | 东一 | 不能并入自己
东一 | 樵西村 | 只能并入同为党支部
樵东村 | 西一 | 只能并入设党总支、党委的村（社区）
东一 | 樵园花园 | 只能并入同为
西一小组 | 第一小组 | 只能并入本支部
"""


def test_unit_cannot_end_before_its_last_change_or_while_it_has_subunits(context):
    village = branch("新涌村", "西樵镇", UnitKind.VILLAGE)
    change(village, name="新涌村党总支", since=ago(9), basis=BASIS)
    move(branch("新一", "新涌村"), "樵西村")
    move(branch("新二", "新涌村"), "樵西村", ago(5))
    assert_refused("早于上一次变更", end, village, on=ago(10))
    assert_refused("还有下级单位", end, village, on=ago(2))
    end(village, on=ago(1))
    assert [state.until for state in states_of(village)] == [ago(1), ago(10)]


def test_only_a_unit_without_members_subunits_and_grants_can_be_dissolved(context):
    place = branch("西二")
    member = member_of(place)
    enter(member_of(place, "莫去世"), FactKind.DIED, str(ago(9)))
    assert_refused("1 名党员", end, place)
    assert_refused("下面还有 2 个单位", end, unit("樵东村"))
    assert_refused("项授权", end, unit("东一"))
    assert_refused("镇党委", end, unit("西樵镇"))
    assert_refused("今天以后", end, place, on=ago(-1))
    transfer(member, "西一")
    assert_refused("最后一天以后才离开", end, place, on=ago(30))
    term = elect(place, today())
    end(place, on=ago(1))
    assert (term.ended_on, place.ending, place.ending_basis, place.version) == (today(), Ending.DISSOLVED, BASIS, 2)
    assert_refused("已经撤销的单位", end, unit("西一"), place)
    assert_refused("已经撤销", end, place)
    assert_refused("已经撤销", group_of, place)
    assert_refused("已经撤销", change, place, phone="86880001")
    assert_refused("已经撤销", move, place, "樵东村")


def test_ended_unit_cannot_be_restored_if_its_parent_has_ended_or_its_name_is_taken(office):
    old_branch, other_branch = branch("西二", founded_on=today()), branch("西三")
    group = group_of(other_branch)
    end(group)
    move(other_branch, "樵东村")
    assert (other_branch.contains(group), len(states_of(group))) == (True, 1)
    end(other_branch)
    end(old_branch)
    branch("西二")
    for ended_unit in (group, old_branch):
        assert_refused("又有变动", undo_ending, ended_unit, by=office, at=now())


def test_merger_moves_members_and_subunits_to_the_successor_on_the_next_day(office, person):
    old, joint = branch("西二"), branch("联合一", form=UnitForm.JOINT_BRANCH, founded_on=today())
    group, member = group_of(old), member_of(old)
    for began_on in (date(2021, 3, 2), date(2026, 3, 2), ago(-9)):
        elect(old, began_on)
    past_days = {"since": date(2025, 1, 1), "until": date(2025, 12, 31), "reason": "x", "by": None, "at": now()}
    grants = [give_grant(person("gu"), role, old, **past_days) for role in (Role.RECORDER, Role.SECRETARY)]
    namesake = group_of(joint)
    assert_refused("联合一还没有成立", end, old, joint, ago(2))
    assert_refused("联合一下面已有“第一小组”", end, old, joint, ago(1))
    change(namesake, short_name="老小组")
    old_count = len(log_entries())
    end(old, joint, ago(1))
    assert {entry.actor_id for entry in log_entries()[old_count:]} == {office.id}
    assert (member.branch_id, group.parent_id, states_of(group)[0].basis) == (joint.id, joint.id, BASIS)
    assert (old.ended_on, old.successor_id, old.ending) == (ago(1), joint.id, Ending.MERGED)
    assert [term.ended_on for term in terms_of(old.id)] == [ago(1), date(2026, 3, 1)]
    assert [state_on(group, ago(days)).parent_id for days in (1, 0)] == [old.id, joint.id]
    assert {(grant.ended_at, grant.unit) for grant in grants} == {(None, old)}, "their time was over"
    assert logged("unit.ended")[-1] == (
        f"{office.name}{old.name} 并入其他组织（{joint.name}），最后一天 {day(ago(1))}：{BASIS}"
    )


def test_merger_refuses_an_unsuitable_successor(context):
    group_of(unit("西一"), "西一小组")
    for short, successor, sentence in cases(MERGERS):
        assert_refused(sentence, end, unit(short), unit(successor))
    end(unit("第二小组"), unit("第一小组"))


def test_merger_can_be_fully_undone_but_only_once_and_within_thirty_days(office):
    task_given("东一", owner="何炳坤")
    remove_halls()
    old_branch, old_rows = unit("东一"), stored_rows()
    end(old_branch, unit("东二"))
    db.session.commit()
    changed = {name for name, rows in stored_rows().items() if rows != old_rows[name]}
    assert {"account", "event", "member", "member_fact", "role_grant", "task", "unit"} <= changed
    assert_refused("三十天以内", undo_ending, old_branch, by=office, at=now() + timedelta(days=31))
    assert undoable_ending(unit("东二"), now()) is None
    undo_ending(old_branch, by=office, at=now() + timedelta(days=29))
    assert logged("unit.merger_undone")[-1].startswith(f"{office.name}撤回了 {old_branch.name} {day(today())} 起的合并")
    assert stored_rows() == old_rows
    assert_refused("三十天以内", undo_ending, old_branch, by=office, at=now())


def test_merger_can_be_undone_after_a_later_change_was_reverted(office):
    old = unit("东一")
    coming_ids = db.session.scalars(select(Event.id).where(Event.unit_id == old.id, Event.starts_at > now())).all()
    end(old, unit("东二"))
    moved_events = select(Event.id).where(Event.unit_id == unit("东二").id, Event.id.in_(coming_ids))
    event = loaded(db.session.scalars(moved_events).first())
    cancel_event(event, "会场停电", by=office, at=now())
    restore_event(event, "取消错了", by=office, at=now())
    undo_ending(old, by=office, at=now())
    assert (old.ended_on, event.unit_id) == (None, old.id)


def test_merger_cannot_be_undone_after_a_later_change(office):
    old_branch = branch("西二")
    member_of(old_branch)
    group = group_of(old_branch)
    end(old_branch, unit("西一"))
    change(group, short_name="改过的小组")
    db.session.commit()
    merged = stored_rows()
    with pytest.raises(RuleBroken, match="又有变动"):
        undo_ending(old_branch, by=office, at=now())
    db.session.commit()
    assert stored_rows() == merged


def test_merger_carries_over_the_member_role_but_not_the_recorder_role(visitor, in_db):
    def held(short):
        accounts = [person(login) for login in ("feng", "hebo")]
        roles = Role.RECORDER, Role.MEMBER
        return [
            (holder.login, role.value) for holder in accounts for role in roles if holder.holds(role, at=unit(short))
        ]

    both = [("feng", "recorder"), ("hebo", "member")]
    assert in_db(lambda: held("东一")) == both
    lin, path = visitor("lin"), f"/units/{in_db(lambda: unit('东一').id)}/end"
    page = lin.open(path)
    assert "接着工作的请安全管理员重新授权" in page
    lin.submit(page, path, successor_id="5", on=str(today()), basis=BASIS, status=303)
    assert in_db(lambda: held("东二")) == both[1:]
    in_db(lambda: undo_ending(unit("东一"), by=account("lin"), at=now()))
    assert in_db(lambda: (held("东一"), held("东二"))) == (both, [])
