"""Arrival, seat, reply, register: the staff's list, a record's proposal and the joint page read them in this order."""

from random import Random

import pytest
from flask_login import login_user

from tests.calendar.answers import answer, enter, excuse
from tests.calendar.helpers import bring_home, published
from tests.meetings.helpers import committed
from tests.members.people import enter as enter_fact
from tests.support.actions import start_record
from tests.support.cast import account, person, unit
from tests.support.days import ago
from xiqiao.calendar.models import Audience
from xiqiao.calendar.replies.arrivals import arrive
from xiqiao.calendar.replies.attendance_list import own_attendance_list
from xiqiao.calendar.replies.participants import expected_people
from xiqiao.calendar.replies.seats import assign_seats
from xiqiao.calendar.replies.sign_ups import seats_at
from xiqiao.core.clock import now
from xiqiao.core.dates import ONE_DAY
from xiqiao.meetings.attendance.models import AbsenceReason, Presence
from xiqiao.meetings.attendance.rolls import event_list
from xiqiao.meetings.editor.together import JointMeeting
from xiqiao.meetings.records.creation import outline_of
from xiqiao.members.facts import FactKind

BRANCHES = ("东一", "东二")


def random_day(random, *, has_sign_up, has_ticks):
    """Return a past party day of two branches, and the fact that counts for each member: the last one entered."""
    event = published("樵东村", ago(1), audience=BRANCHES, wants_reply=True, online="腾讯会议")
    people = expected_people(event)
    before = event.starts_at - ONE_DAY
    facts = dict.fromkeys(people, "unknown")

    def some(fact):
        chosen = random.sample(people, 5)
        facts.update(dict.fromkeys(chosen, fact))
        return chosen

    for member in some("away"):
        enter_fact(member, FactKind.AWAY, str(ago(5)))
    for fact in random.sample(["coming", "online", "leave"], 3):
        for member in some(fact):
            if fact == "leave":
                excuse(event, member.name, random.choice(["", "住院"]), at=before)
            else:
                answer(event, member.name, is_online=fact == "online", is_on_behalf=True, at=before)
    if has_sign_up:
        event.audience = Audience.OPEN
        for member in some("coming"):
            enter(event, member.name, at=before)
        assign_seats(before)
    if has_ticks:
        arrive(event, *some("arrived"), by=account("zhou"), at=now())
    return event, {member.id: fact for member, fact in facts.items()}


@pytest.mark.parametrize("seed", range(8))
def test_proposal_and_joint_page_agree_with_the_staffs_list(app, seed):
    has_sign_up, has_ticks = bool(seed & 1), bool(seed & 2)
    with app.test_request_context():
        login_user(person("zhou"))
        bring_home()
        event, facts = random_day(Random(seed), has_sign_up=has_sign_up, has_ticks=has_ticks)

        def ids(*kinds, among=facts):
            return {key for key in among if facts[key] in kinds}

        listed = own_attendance_list(event)
        assert (listed.arrived_ids, listed.on_leave_ids) == (ids("arrived"), ids("leave"))
        unseated_ids = ids("unknown") if has_sign_up else set()
        assert listed.by_name_ids.intersection(facts) == ids("leave", "away", "online") | unseated_ids
        assert {member.id for member in listed.people} >= facts.keys()

        records = [*map(committed, start_record(outline_of(event, [*map(unit, BRANCHES)]), event=event))]
        absent, signed_up = set(), set(seats_at(event))
        for record in records:
            roll = [line.member_id for line in record.attendance if line.is_expected]
            unticked = ("unknown", "coming") if ids("arrived", among=roll) else ()
            unticked += ("unknown",) if signed_up.intersection(roll) else ()
            absent |= (expected := ids("leave", "away", *unticked, among=roll))
            proposal = event_list(record)
            stored = {line.member_id for line in record.attendance if line.presence is Presence.ABSENT and line.note}
            assert (stored, stored | proposal.absent.keys()) == (ids("leave", among=roll), expected)
            assert set(proposal.online) == ids("online", among=roll)
        joint = JointMeeting(records)
        assert (joint.proposed_absences.keys(), set(joint.online_ids)) == (absent, ids("online"))
        assert {joint.proposed_absences[key] for key in ids("away")} <= {AbsenceReason.WORK_AWAY}
