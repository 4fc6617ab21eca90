"""签到 at an event since its record began, taken over when the recorder reads the roll again."""

from datetime import timedelta

from tests.actions import start_record
from tests.calendar.conftest import published
from tests.meetings.conftest import committed, loaded
from xiqiao.calendar.models import Event
from xiqiao.calendar.replies import arrive
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.attendance import Presence
from xiqiao.meetings.creation import outline_of
from xiqiao.members.models import Member


def begun():
    """A record of an event of 东一 at which nobody has said anything yet."""
    event = published("东一", today() - timedelta(days=1), kinds=("members_meeting",))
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
