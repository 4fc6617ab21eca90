"""A party day that 西一 (区文杰) holds together with 东一 (冯月好), which has one of its own in that month."""

import re
from datetime import date, timedelta

import pytest
from sqlalchemy import select, text

from tests.actions import cancel_event, confirm, restore_event, start_record
from tests.calendar.answers import came, excuse, replies
from tests.calendar.helpers import edit, loaded, published
from tests.cast import account, member, unit
from tests.days import ago
from tests.meetings.helpers import committed
from tests.meetings.ready import made_ready
from xiqiao.calendar.agenda.criteria import AgendaCriteria, Scope
from xiqiao.calendar.agenda.queries import lines
from xiqiao.calendar.models import Answer, Event, EventState
from xiqiao.calendar.reminders.queries import moves_and_cancellations
from xiqiao.calendar.replies.arrivals import arrive
from xiqiao.calendar.viewers import viewer_of_member
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.attendance.models import Presence
from xiqiao.meetings.editor.event_records import unrecorded_events
from xiqiao.meetings.records.creation import outline_of

#: Later than the party days of the demonstration.
DAY = date(2031, 12, 5)


def joint_day(day=DAY, host="西一"):
    return published(host, day, title="联合", audience=[host, "东一"], co_holders=[unit("东一")], wants_reply=True)


def own_day(day=DAY, title="自己"):
    return published("东一", day, title=title, wants_reply=True)


def on_card():
    criteria = AgendaCriteria(viewer_of_member(member("何炳坤").id), Scope.MINE, DAY, DAY + timedelta(days=60))
    return [line.title for line in lines(criteria)]


def is_told_as_cancelled(event):
    return event in [notice.event for notice in moves_and_cancellations(viewer_of_member(member("何炳坤").id), now())]


def decide(clerk, joint, own, act="replace", status=303):
    return clerk.fill_in(f"/calendar/events/{joint.id}", f"/calendar/events/{own.id}/joint", act=act, status=status)


def is_record_wanted(event):
    return event in unrecorded_events([unit("东一").id], ["party_day"], since=ago(600), at=now())


@pytest.mark.both_engines
def test_only_the_guest_replaces_her_day_and_replies_come_along_until_she_takes_it_back(visitor, todo):
    joint, own, feng, host = joint_day(), own_day(), visitor("feng"), visitor("jie")
    own_day(date(2032, 1, 5), "一月")
    excuse(loaded(own.id), "何炳坤", "住院")
    assert (on_card(), len(todo("feng", "是否一起办"))) == (["自己", "一月"], 1)
    assert "何炳坤" not in host.open(f"/calendar/events/{joint.id}/replies")
    host.post(f"/calendar/events/{own.id}/joint", status=403, joint=joint.id, act="replace")
    page = feng.open(decide(feng, joint, own).location)
    assert (on_card(), todo("feng", "是否一起办")) == (["联合", "一月"], [])
    assert replies(joint) == {member("何炳坤").id: (Answer.EXCUSED, "住院")}
    assert not is_told_as_cancelled(own)
    feng.fill_in(re.search(r"/undo/\d+", page.html)[0])
    assert (on_card(), replies(joint)) == (["自己", "一月"], {})


def test_a_guest_who_keeps_her_day_goes_to_both_unless_they_clash(visitor, todo):
    own, feng = own_day(), visitor("feng")
    decide(feng, joint_day(), own, "keep")
    assert on_card() == ["自己"]
    later = joint_day(date(2031, 12, 20))
    decide(feng, later, own, "keep")
    assert (on_card(), todo("feng", "是否一起办")) == (["自己", "联合"], [])
    excuse(loaded(own.id), "何炳坤")
    decide(feng, later, own)
    assert replies(later) == {}, "the leave was for another day"
    assert is_told_as_cancelled(own)


def test_the_guest_is_told_when_the_host_drops_out_and_gets_her_replies_back(visitor, todo):
    own, feng = own_day(), visitor("feng")
    for reason, drop_out in (
        ("住院", lambda joint: cancel_event(joint, "停电")),
        ("出差", lambda joint: edit(joint, co_holders=[], audience_units=[unit("西一")])),
    ):
        joint = joint_day()
        decide(feng, joint, own)
        excuse(loaded(joint.id), "何炳坤", reason)
        assert todo("feng", "不再联合") == []
        drop_out(loaded(joint.id))
        assert [line[2] for line in todo("feng", "不再联合")] == [f"/calendar/events/{own.id}"]
        restore_event(loaded(own.id), "自己办")
        assert replies(own) == {member("何炳坤").id: (Answer.EXCUSED, reason)}


def finalise(event, name, chair):
    (meeting,) = start_record(outline_of(loaded(event.id), [unit(name)]), event=event)
    meeting.sitting.place = "祠堂"
    confirm(made_ready(committed(meeting), chair, absent=0))


@pytest.mark.both_engines
def test_each_branch_has_its_own_record_and_steps(visitor):
    own, joint, feng = own_day(ago(500)), joint_day(ago(500), "东二"), visitor("feng")
    arrive(own, member("何炳坤"), by=account("feng"), at=now())
    assert (is_record_wanted(own), is_record_wanted(joint)) == (True, False)
    decide(feng, joint, own)
    assert came(joint) == {"何炳坤"}
    finalise(joint, "东二", "谭永福")
    assert (is_record_wanted(own), is_record_wanted(joint)) == (False, True)
    assert "记录 还没有记录" in feng.open(f"/calendar/events/{joint.id}").words
    finalise(joint, "东一", "温家兴")
    assert "东一：已定稿" in feng.open(f"/calendar/events/{joint.id}").words
    assert not is_record_wanted(joint)


def test_a_day_with_a_record_is_not_replaced(visitor):
    joint, own = joint_day(ago(500)), own_day(ago(500))
    start_record(outline_of(own, [own.unit]), event=own)
    assert "已经有会议记录" in decide(visitor("feng"), joint, own, status=None)
    assert own.state is EventState.PUBLISHED


@pytest.mark.parametrize("is_invited", [False, True])
def test_a_joint_record_starts_from_each_list_though_the_guest_never_answered(visitor, is_invited):
    own, other_day = own_day(ago(500)), own_day(ago(540))
    host = joint_day(ago(500), "东二") if is_invited else published("东二", ago(500))
    for event, name in ((own, "何炳坤"), (other_day, "李丽华"), (host, "谭永福")):
        arrive(event, member(name), by=account("wen"), at=now())
    meetings = start_record(outline_of(host, [unit("东二"), unit("东一")]), event=host)
    present = [[row.name for row in meeting.attendance if row.presence is Presence.PRESENT] for meeting in meetings]
    assert present == [["谭永福"], ["何炳坤"]]
    assert (is_record_wanted(own), is_record_wanted(other_day)) == (False, True)
    feng, path = visitor("feng"), f"/calendar/events/{own.id}"
    feng.fill_in(f"{path}/replies", chosen=member("潘秀珍").id, act="arrive")
    page = feng.open(path)
    assert ("现在是实到 2 人" in page, "已开始，还没有定稿" in page) == (True, True)


def test_the_host_ticks_the_guests_members_only_by_name(visitor):
    path = f"/calendar/events/{joint_day(ago(500)).id}/replies"

    def boxes(page):
        """Return for each member id whether 全选 leaves it out."""
        return {int(key): "data-by-name" in rest for key, rest in re.findall(r'id="chosen-(\d+)"([^>]*)', page.html)}

    host, guest, office = (visitor(login).open(path) for login in ("jie", "feng", "zhou"))
    assert {key for key, is_left_out in boxes(host).items() if is_left_out} == set(boxes(guest)) < set(boxes(host))
    assert "何炳坤 东一，未回复" in host.words
    assert not any([*boxes(guest).values(), *boxes(office).values()])


@pytest.mark.parametrize("engine", ["postgresql"], indirect=True)
def test_postgresql_pairs_no_party_days_while_none_is_joint(context):
    for months in range(6):
        for name in ("东一", "东二", "西一"):
            published(name, DAY + timedelta(days=30 * months))
    db.session.execute(text("ANALYZE"))
    query = select(Event.id).where(viewer_of_member(member("何炳坤").id).participant_condition)
    sql = query.compile(db.engine, compile_kwargs={"literal_binds": True})
    reads = [line for line in db.session.scalars(text(f"EXPLAIN ANALYZE {sql}")) if "on event own_event" in line]
    assert reads
    assert all("never executed" in line for line in reads)
