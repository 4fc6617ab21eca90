"""参加 or 请假: who may answer, until when, and that an answer said twice is one."""

from datetime import date, timedelta

import pytest

from tests.calendar.answers import activity, answer, excuse, member
from tests.calendar.helpers import at, drawn_up, invited, published, put_off
from tests.support.actions import plan_event
from tests.support.cast import one, unit
from tests.support.days import soon
from tests.support.log import logged
from xiqiao.calendar.replies.actions import ReplySummary, may_answer, summary_of
from xiqiao.calendar.replies.own_replies import OwnReply, own_reply
from xiqiao.calendar.replies.participants import expected_people
from xiqiao.core.clock import now, today
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.facts import FactKind, LeftOutClass, LeftOutScope
from xiqiao.members.models import Post
from xiqiao.members.register.fact_actions import add_fact, new_fact


@pytest.fixture
def meeting(context):
    return published(wants_reply=True)


def names(people):
    return [person.name for person in people]


def note(name, kind, **values):
    fact = new_fact(member(name), kind, today(), basis="支部决定", by=None, at=now(), **values)
    add_fact(member(name), fact, by=None, at=now())


# -- answering


def test_latest_reason_for_leave_is_stored_but_not_logged(meeting):
    for reason, days in (("住院", 1), ("外出", 2), ("外出", 3)):
        row = excuse(meeting, "罗耀祥", reason, at=at(soon(days)))
    assert (row.reason, row.at) == ("外出", at(soon(2))), "said twice it is one"
    assert logged(about=meeting)[2:] == ["系统回复活动 十二月主题党日：罗耀祥 请假（罗耀祥）"] * 2
    assert answer(meeting, "罗耀祥", reason="住院").reason == ""


def test_reply_summary_of_a_moved_event_separates_valid_from_outdated_replies(meeting):
    people = [member(name) for name in ("罗耀祥", "李丽华", "黄国权")]
    answer(published(wants_reply=True), "黄国权")
    first = answer(meeting, "罗耀祥")
    other = answer(meeting, "何炳坤")
    for days, reply in ((8, answer), (9, excuse)):
        put_off(meeting, soon(days))
        excuse(meeting, "罗耀祥")
        last = reply(meeting, "李丽华")
    put_off(meeting, soon(7))
    assert summary_of(meeting, people) == ReplySummary(
        [first], [], [people[1]], {people[1].id: last}, [other], {people[2].id}
    )
    assert own_reply(meeting, people[0], now()).row is first
    assert own_reply(meeting, people[1], now()).text == "时间改了，请再回复一次。您原来回复的是请假。"
    assert own_reply(meeting, people[1], meeting.starts_at) == OwnReply(False, None, "", "活动已经开始，不能再回复。")
    put_off(meeting, soon(7), "19:00", "20:00")
    assert meeting.is_answered_by(answer(meeting, "罗耀祥")), "the same answer counts for the new hour"


# -- until when


def test_after_the_deadline_replies_can_be_entered_only_on_behalf_of_members(context):
    event = published(wants_reply=True, reply_until=at(soon(5), "18:00"))
    answer(event, "罗耀祥", at=event.reply_until - timedelta(seconds=1))
    with pytest.raises(RuleBroken, match="回复已经截止，请直接联系支部"):
        answer(event, "李丽华", at=event.reply_until)
    excuse(event, "李丽华", at=event.starts_at - timedelta(seconds=1), is_on_behalf=True)
    with pytest.raises(RuleBroken, match="活动已经开始"):
        answer(event, "李丽华", at=event.starts_at, is_on_behalf=True)


# -- who


def test_only_committee_members_can_reply_to_a_committee_meeting(context):
    event = published(kinds=("committee_meeting",), wants_reply=True)
    assert names(expected_people(event)) == ["李丽华", "罗耀祥", "温家兴"]
    answer(event, "李丽华")
    with pytest.raises(RuleBroken, match="没有通知黄国权"):
        answer(event, "黄国权")
    post = one(Post, member_id=member("李丽华").id)
    post.until, post.left_basis = soon(1), "换届"
    assert names(expected_people(event)) == ["罗耀祥", "温家兴"]
    post.unit_id, post.member_id, post.until = unit("东二").id, member("谭永福").id, None
    joint = published(kinds=("committee_meeting",), audience=["东一", "东二"])
    assert {"谭永福", "罗耀祥"} <= set(names(expected_people(joint)))


def test_only_living_invitees_are_expected_to_reply(context):
    event = published(**invited("谭永福", "罗耀祥"), wants_reply=True)
    assert names(expected_people(event)) == ["罗耀祥", "谭永福"]
    assert [may_answer(event, member(name)) for name in ("谭永福", "李丽华")] == [True, False]
    assert expected_people(published(day=date(2022, 1, 1), **invited("周外来"))) == [], "not yet a guest then"
    note("谭永福", FactKind.DIED)
    assert (names(expected_people(event)), may_answer(event, member("谭永福"))) == (["罗耀祥"], False)


def test_guest_member_is_asked_to_reply_only_to_branch_events_that_need_replies(meeting):
    guest = member("周外来")
    assert own_reply(meeting, guest, now())
    for event in (published(), plan_event(drawn_up(wants_reply=True)), published("东二", wants_reply=True)):
        assert own_reply(event, guest, now()) is None


def test_exempt_members_are_not_expected_but_may_still_reply(meeting, visitor):
    person = member("潘秀珍")
    note(
        "潘秀珍",
        FactKind.LEFT_OUT,
        left_out_class=LeftOutClass.BEDRIDDEN,
        left_out_scope=LeftOutScope.EVERY_MEETING,
        consent="本人同意",
        approval="樵东村党总支",
    )
    assert person not in expected_people(meeting)
    assert person in expected_people(published(day=today())), "a decision counts from the day after it"
    answer(meeting, "潘秀珍")
    walk = activity("潘秀珍", unit="东二", audience=["东一"], co_holders=[unit("东一")])
    assert expected_people(walk) == []
    assert "潘秀珍" in visitor("feng").open(f"/calendar/events/{walk.id}/replies")
