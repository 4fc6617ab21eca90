"""The chair died or left the Party before the record was confirmed."""

import pytest

from tests.actions import confirm
from tests.cast import account
from tests.meetings.conftest import loaded
from tests.meetings.ready import awaiting, member_named
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.models import Confirmation, Meeting
from xiqiao.members.fact_changes import add_fact, new_fact
from xiqiao.members.facts import FactKind


def leaves(name, kind):
    member = member_named(name)
    add_fact(member, new_fact(member, kind, today(), basis="家属告知", by=None, at=now()), by=None, at=now())


@pytest.mark.parametrize("kind", [FactKind.DIED, FactKind.LEFT_PARTY])
def test_the_secretary_is_asked_and_says_why(visitor, in_db, hold, kind):
    key = hold(awaiting, "东一", chair="何炳坤")
    hold(awaiting, "东一", chair="何炳坤", kinds=("life_meeting",))
    wen, confirmation = visitor("wen"), f"/meetings/{key}/confirmation"
    assert "请确认会议记录" not in wen.open("/")
    in_db(lambda: leaves("何炳坤", kind))
    assert wen.open("/").words.count("请确认会议记录") == 1, "the village reads no criticism"
    wen.fill_in(confirmation, why_not=kind.label)
    assert f"主持人{kind.label}，由书记确认（温家兴）" in wen.open(f"/meetings/{key}")


def test_a_secretary_without_a_member_is_not_taken_for_a_recorder_without_one(in_db, hold):
    key = hold(awaiting, "东一", chair="何炳坤")
    with in_db:
        meeting, secretary = loaded(key), account("wen")
        meeting.recorder_id = secretary.member_id = None
        confirm(meeting, Confirmation.DELEGATE, why_chair_cannot="已去世", by=secretary)
        assert meeting.is_settled


def test_who_wrote_the_record_does_not_confirm_it_in_the_place_of_a_dead_chair(visitor, in_db, hold):
    key = hold(awaiting, "东一", chair="何炳坤")
    with in_db:
        db.session.get_one(Meeting, key).recorder_id = member_named("温家兴").id
    confirmation = f"/meetings/{key}/confirmation"
    wen = visitor("wen")
    assert "请别的书记确认" in wen.fill_in(confirmation, status=422, why_not="已去世")
