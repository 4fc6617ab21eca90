"""The end of a unit: dissolved when nobody is left, or merged into another of its form; taken back on the same day."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from tests.calendar.conftest import loaded
from tests.cast import account, unit
from tests.database import stored_rows
from tests.meetings.conftest import task_given
from tests.members.people import enter, refused
from tests.organisation.conftest import BASIS, branch, change, member_of, move
from xiqiao.accounts.grant_queries import with_grants
from xiqiao.accounts.grants import give_grant
from xiqiao.accounts.roles import Role
from xiqiao.audit.models import Entry
from xiqiao.calendar.event_actions import cancel_event, restore_event
from xiqiao.calendar.models import Event
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.affiliations import transfer_member
from xiqiao.members.facts import FactKind
from xiqiao.members.models import PostKind
from xiqiao.members.posts import return_to_post, take_post
from xiqiao.organisation.mergers import end_unit_with_undo, undo_ending, undoable_ending
from xiqiao.organisation.models import Ending, UnitForm, UnitKind
from xiqiao.organisation.queries import children, former_children, state_on, states_of
from xiqiao.organisation.terms import begin_term, terms_of
from xiqiao.organisation.units import create_unit


def ago(days):
    return today() - timedelta(days=days)


@pytest.fixture
def end(office):
    """`end(unit)` dissolves it; with another it is merged into that one."""

    def act(each, into=None, on=None):
        end_unit_with_undo(each, into, on=on or today(), basis=BASIS, by=office, at=now())
        db.session.flush()

    return act


def group_of(branch_, short="第一小组"):
    return create_unit(UnitKind.PARTY_GROUP, f"{branch_.short_name}{short}", short, branch_)


def test_a_unit_does_not_end_before_its_last_lower_unit_left(office, end):
    village = create_unit(UnitKind.VILLAGE, "新涌村党总支", "新涌村", unit("西樵镇"))
    move(branch("新一", "新涌村"), unit("樵西村"), office)
    with pytest.raises(RuleBroken, match="还有下级单位"):
        end(village, on=ago(2))
    end(village, on=ago(1))


def test_a_unit_is_dissolved_when_nobody_and_nothing_is_left(office, end):
    new_branch = branch("西二", founded_on=date(2020, 1, 1))
    member, dead = member_of(new_branch), member_of(new_branch, "莫去世")
    enter(dead, FactKind.DIED, str(ago(9)))
    for ended_unit, on, sentence in [
        (new_branch, None, "1 名党员"),
        (unit("樵东村"), None, "下面还有 2 个单位"),
        (unit("东一"), None, "项授权"),
        (unit("西樵镇"), None, "镇党委"),
        (new_branch, ago(-1), "今天以后"),
        (new_branch, date(2019, 12, 31), "早于上一次变更"),
    ]:
        with pytest.raises(RuleBroken, match=sentence):
            end(ended_unit, on=on)
    transfer_member(member, unit("西一"), since=today(), basis="介绍信", by=office, at=now())
    with pytest.raises(RuleBroken, match="最后一天以后才离开"):
        end(new_branch, on=ago(30))
    begin_term(new_branch, began_on=ago(-1), due_on=None, basis=BASIS, by=office)
    end(new_branch, on=ago(1))
    assert (terms_of(new_branch.id), state_on(new_branch, today())) == ([], None)
    assert former_children(unit("樵西村")) == [new_branch]
    with pytest.raises(RuleBroken, match="已经撤销的单位"):
        end(unit("西一"), new_branch)
    assert states_of(new_branch)[0].until == ago(1)
    assert (new_branch.ending, new_branch.ending_basis, new_branch.version) == (Ending.DISSOLVED, BASIS, 2)
    for act in (
        lambda: end(new_branch),
        lambda: group_of(new_branch),
        lambda: change(new_branch, office, phone="86880001"),
        lambda: move(new_branch, unit("樵东村"), office),
    ):
        with pytest.raises(RuleBroken, match="已经撤销"):
            act()
    assert (unit("樵西村"), 1) in children(unit("西樵镇"))


def test_a_unit_does_not_come_back_below_an_ended_one_or_beside_a_namesake(office, end):
    old_branch, other_branch = branch("西二", founded_on=today()), branch("西三")
    group = group_of(other_branch)
    end(group)
    move(other_branch, unit("樵东村"), office)
    assert (other_branch.contains(group), len(states_of(group))) == (True, 1)
    end(other_branch)
    begin_term(old_branch, began_on=today(), due_on=None, basis=BASIS, by=office)
    end(old_branch)
    assert terms_of(old_branch.id)[0].ended_on == today()
    branch("西二")
    for ended_unit in (group, old_branch):
        with pytest.raises(RuleBroken, match="又有变动"):
            undo_ending(ended_unit, by=office, at=now())


def test_a_merger_hands_on_people_and_lower_units_from_the_day_after(office, end, person):
    old_branch, joint, guest = branch("西二"), branch("联合一", form=UnitForm.JOINT_BRANCH), person("gu")
    group, member = group_of(old_branch), member_of(old_branch)
    for began_on in (date(2021, 3, 2), date(2026, 3, 2), ago(-9)):
        begin_term(old_branch, began_on=began_on, due_on=None, basis=BASIS, by=office)
    past_days = {"since": date(2025, 1, 1), "until": date(2025, 12, 31), "reason": "x", "by": None, "at": now()}
    grants = [give_grant(guest, role, old_branch, **past_days) for role in (Role.MEMBER, Role.SECRETARY)]
    namesake = group_of(joint)
    with pytest.raises(RuleBroken, match="联合一下面已有“第一小组”，请先给其中一个改名"):
        end(old_branch, joint, ago(1))
    change(namesake, office, short_name="老小组")
    end(old_branch, joint, ago(1))
    assert (member.branch_id, group.parent_id) == (joint.id, joint.id)
    assert (old_branch.ended_on, old_branch.successor_id, old_branch.ending) == (ago(1), joint.id, Ending.MERGED)
    assert [term.ended_on for term in terms_of(old_branch.id)] == [ago(1), date(2026, 3, 1)]
    assert [state_on(group, ago(days)).parent_id for days in (1, 0)] == [old_branch.id, joint.id]
    assert {(grant.ended_at, grant.unit) for grant in grants} == {(None, old_branch)}, "their time was over"


def test_a_merger_dated_back_needs_its_successor_and_ends_the_posts_on_that_day(office, end):
    old_branch = branch("西二")
    post = take_post(member_of(old_branch), old_branch, PostKind.SECRETARY, since=ago(9), basis=BASIS, by=office)
    post.until = ago(1)
    refused("西三还没有成立", end, old_branch, branch("西三", founded_on=ago(3)), ago(5))
    end(old_branch, unit("西一"), ago(5))
    assert (post.until, post.left_basis) == (ago(5), f"{old_branch.name}并入{unit('西一').name}：{BASIS}")
    refused("已经撤销", return_to_post, post, by=office)


def test_a_unit_merges_only_into_another_of_its_form_and_a_group_within_its_branch(office, end):
    mine, theirs = group_of(unit("西一"), "西一小组"), unit("第一小组")
    for ended_unit, into, sentence in [
        (unit("樵东村"), unit("东一"), "不能并入自己"),
        (unit("东一"), unit("樵西村"), "只能并入同为"),
        (unit("东一"), unit("东一"), "不能并入自己"),
        (unit("东一"), unit("樵园花园"), "只能并入同为"),
        (mine, theirs, "只能并入本支部"),
    ]:
        with pytest.raises(RuleBroken, match=sentence):
            end(ended_unit, into)
    with pytest.raises(RuleBroken, match="不能移到别的支部"):
        move(mine, unit("东一"), office)
    end(unit("第二小组"), theirs)
    assert unit("第二小组").successor_id == theirs.id


def test_a_merger_by_mistake_is_taken_back_whole_on_the_same_day_and_once(office, end):
    task_given("东一", owner="何炳坤")
    old_branch, old_rows = unit("东一"), stored_rows()
    end(old_branch, unit("东二"))
    db.session.commit()
    changed = {name for name, rows in stored_rows().items() if rows != old_rows[name]}
    assert {"account", "event", "member", "member_fact", "role_grant", "task", "unit"} <= changed
    assert undoable_ending(old_branch, now() + timedelta(days=31)) is None
    undo_ending(old_branch, by=office, at=now())
    db.session.commit()
    assert stored_rows() == old_rows
    assert db.session.scalar(select(Entry.act).order_by(Entry.seq.desc()).limit(1)) == "unit.merger_undone"
    with pytest.raises(RuleBroken, match="三十天以内"):
        undo_ending(old_branch, by=office, at=now())


def test_a_merger_is_taken_back_after_a_later_change_was_taken_back_too(office, end):
    old = unit("东一")
    end(old, unit("东二"))
    moved_events = select(Event.id).where(Event.unit_id == unit("东二").id, Event.starts_at > now())
    event = loaded(db.session.scalars(moved_events).first())
    cancel_event(event, "会场停电", by=office, at=now())
    restore_event(event, "取消错了", by=office, at=now())
    undo_ending(old, by=office, at=now())
    assert (old.ended_on, event.unit_id) == (None, old.id)


def test_a_merger_with_which_somebody_went_on_is_not_taken_back(office, end):
    old_branch = branch("西二")
    member_of(old_branch)
    group = group_of(old_branch)
    end(old_branch, unit("西一"))
    change(group, office, short_name="改过的小组")
    db.session.commit()
    merged = stored_rows()
    with pytest.raises(RuleBroken, match="又有变动"):
        undo_ending(old_branch, by=office, at=now())
    db.session.commit()
    assert stored_rows() == merged


def test_nobody_reads_more_after_a_merger(visitor, in_db):
    def held(short):
        accounts = [with_grants(account(login), today()) for login in ("feng", "hebo")]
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
