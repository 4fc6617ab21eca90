"""参加 or 请假: who may answer, until when, and that an answer said twice is one."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from tests.actions import move_event
from tests.calendar.answers import acts_of, answer, enter, excuse, member, replies
from tests.calendar.conftest import at, unit_named
from xiqiao.audit.models import Entry
from xiqiao.calendar.models import Answer, Audience
from xiqiao.calendar.own_replies import own_reply
from xiqiao.calendar.participants import expected_people
from xiqiao.calendar.replies import may_answer
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.fact_changes import add_fact, new_fact
from xiqiao.members.facts import FactKind, LeftOutClass, LeftOutScope
from xiqiao.members.models import Standing


@pytest.fixture
def meeting(publish):
    return publish(wants_reply=True)


# -- answering


def test_the_reason_of_a_leave_is_kept_from_the_log(meeting):
    excuse(meeting, "罗耀祥", "住院")
    entry = db.session.scalars(select(Entry).where(Entry.act == "event.replied").order_by(Entry.seq.desc())).first()
    assert "住院" not in entry.details
    assert "请假" in entry.details
    excuse(meeting, "罗耀祥", "住院")
    assert acts_of(meeting) == ["event.replied"], "said twice it is one"
    assert answer(meeting, "罗耀祥", reason="住院").reason == ""


# -- until when


def test_until_the_close_and_not_after_and_the_close_moves_with_the_event(publish):
    event = publish(wants_reply=True, reply_until=at(today() + timedelta(days=5), "18:00"))
    answer(event, "罗耀祥", at=event.reply_until - timedelta(seconds=1))
    with pytest.raises(RuleBroken, match="回复已经截止，请直接联系支部"):
        answer(event, "李丽华", at=event.reply_until)
    closed, later = event.reply_until, timedelta(days=1)
    move_event(event, event.starts_at + later, event.ends_at + later, "台风")
    answer(event, "李丽华", at=closed)
    texts = [own_reply(event, member("罗耀祥"), moment).text for moment in (closed, event.starts_at)]
    assert texts == ["时间改了，请再回复一次。您原来回复的是参加。", ""]
    excuse(event, "罗耀祥", at=closed)
    move_event(event, event.starts_at - later, event.ends_at - later, "台风已过")
    assert own_reply(event, member("罗耀祥"), now()).text == "", "moved back, the first answer holds"


def test_the_branch_enters_what_it_was_told_after_the_close_until_the_start(publish):
    event = publish(wants_reply=True, reply_until=at(today() + timedelta(days=5), "18:00"))
    excuse(event, "李丽华", at=event.starts_at - timedelta(seconds=1), is_on_behalf=True)
    with pytest.raises(RuleBroken, match="活动已经开始"):
        answer(event, "李丽华", at=event.starts_at, is_on_behalf=True)
    assert replies(event) == {member("李丽华").id: (Answer.EXCUSED, "外出务工")}


# -- who


def test_a_meeting_of_the_committee_is_answered_by_its_members(publish):
    event = publish(kinds=("committee_meeting",), wants_reply=True)
    assert {each.name for each in expected_people(event)} == {"温家兴", "罗耀祥", "李丽华"}
    answer(event, "李丽华")
    with pytest.raises(RuleBroken, match="没有通知黄国权"):
        answer(event, "黄国权")


def test_those_who_were_invited_answer_and_nobody_else_and_nobody_waits_for_the_dead(publish):
    guests = [member("谭永福"), member("罗耀祥")]
    event = publish(audience=(), audience_kind=Audience.INVITED, invitees=guests, wants_reply=True)
    assert {each.name for each in expected_people(event)} == {"谭永福", "罗耀祥"}
    answer(event, "谭永福")
    with pytest.raises(RuleBroken, match="没有通知李丽华"):
        answer(event, "李丽华")
    died = new_fact(guests[0], FactKind.DIED, today(), basis="家属告知", by=None, at=now())
    add_fact(guests[0], died, by=None, at=now())
    assert [each.name for each in expected_people(event)] == ["罗耀祥"]


def test_whoever_left_or_died_is_not_concerned(meeting):
    person = member("罗耀祥")
    assert may_answer(meeting, person)
    person.standing = Standing.DIED
    assert not may_answer(meeting, person)


def test_those_who_need_not_attend_are_not_waited_for_and_may_still_answer(meeting, publish, visitor):
    person = member("潘秀珍")
    assert person in expected_people(meeting)
    left_out = {"left_out_class": LeftOutClass.BEDRIDDEN, "left_out_scope": LeftOutScope.EVERY_MEETING}
    fact = new_fact(
        person,
        FactKind.LEFT_OUT,
        today(),
        **left_out,
        basis="支部党员大会",
        consent="本人同意",
        approval="樵东村党总支",
        by=None,
        at=now(),
    )
    add_fact(person, fact, by=None, at=now())
    assert person not in expected_people(meeting)
    answer(meeting, "潘秀珍")
    walk = publish("东二", audience=["东一"], co_holders=[unit_named("东一")], audience_kind=Audience.OPEN)
    enter(walk, "潘秀珍")
    db.session.commit()
    assert "潘秀珍" in visitor("feng").open(f"/calendar/events/{walk.id}/replies")


# -- what pages say of it


def test_a_member_who_moved_to_another_branch_answers_there(publish):
    mine, theirs = publish("东一", wants_reply=True), publish("东二", wants_reply=True)
    person = member("罗耀祥")
    person.branch_id, person.group_id = unit_named("东二").id, None
    db.session.flush()
    assert [may_answer(event, person) for event in (mine, theirs)] == [False, True]
