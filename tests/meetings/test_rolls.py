"""签到 at an event since its record began, taken over when the recorder reads the roll again."""

from datetime import date, timedelta

import pytest

from tests.actions import start_record
from tests.calendar.conftest import published
from tests.meetings.conftest import committed, loaded, unit_named
from xiqiao.calendar.arrivals import arrive
from xiqiao.calendar.models import Answer, Event, Reply
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.attendance import Presence
from xiqiao.meetings.creation import outline_of
from xiqiao.meetings.rolls import call_roll, refresh_roll
from xiqiao.members.models import Member


def begun(days=1):
    """A record of an event of 东一 at which nobody has said anything yet."""
    event = published("东一", today() - timedelta(days), kinds=("members_meeting",))
    (meeting,) = start_record(outline_of(event, [event.unit]), event=event)
    return committed(meeting)


def signs_in(meeting, line):
    event, member = db.session.get_one(Event, meeting.sitting.event_id), db.session.get_one(Member, line.member_id)
    arrive(event, member, by=None, at=now())


def test_who_signed_in_since_the_record_began_is_marked_when_the_roll_is_read_again(visitor, in_db):
    key = in_db(lambda: begun().id)
    feng, address = visitor("feng"), f"/meetings/{key}/attendance"
    with in_db:
        away, there, *_ = loaded(key).attendance
        away.presence = Presence.ABSENT
        signs_in(loaded(key), away)
        signs_in(loaded(key), there)
    answer = feng.fill_in(address, f"/meetings/{key}/roll")
    assert "按活动的签到和请假登记 1 人" in feng.open(answer.location)
    assert in_db(lambda: [line.presence for line in loaded(key).attendance[:2]]) == [Presence.ABSENT, Presence.PRESENT]
    assert "没有变化" in feng.open(feng.post(f"/meetings/{key}/arrivals").location), "the former button"


def test_only_a_leave_for_this_event_as_it_was_held_marks_somebody_absent(context):
    other, meeting = begun(), begun(days=2)
    event, lines = db.session.get_one(Event, meeting.sitting.event_id), meeting.attendance[:5]
    lines[0].note = "住院"
    for line, answer, days in zip(lines, (Answer.EXCUSED,) * 3 + (Answer.ATTEND,), (0, 0, 1, 0), strict=False):
        hours = {"day": event.day - timedelta(days), "starts_at": event.starts_at, "ends_at": event.ends_at}
        db.session.add(
            Reply(
                event_id=event.id, member_id=line.member_id, answer=answer, reason="出差", at=now(), by_name="", **hours
            )
        )
    signs_in(loaded(other.id), lines[4])
    meeting = loaded(meeting.id)
    lines[1].is_entitled_to_elect = not lines[1].is_entitled_to_elect
    assert refresh_roll(meeting, by=None) == [f"应到或表决资格有变化的：{lines[1].name}", "按活动的签到和请假登记 2 人"]
    assert [line.note for line in lines if line.presence is Presence.ABSENT] == ["住院", "出差"]
    assert refresh_roll(meeting, by=None) == []


def test_a_roll_has_somebody_and_not_too_many(context, monkeypatch):
    branch = unit_named("东一")
    with pytest.raises(RuleBroken, match="没有在册的人员"):
        call_roll(branch, [], date(1930, 1, 1))
    count = len(call_roll(branch, [], today()))
    monkeypatch.setattr("xiqiao.meetings.rolls.LONGEST_ROLL", count)
    call_roll(branch, [], today())
    with pytest.raises(RuleBroken, match="分别记录"):
        call_roll(unit_named("樵东村"), [], today())
