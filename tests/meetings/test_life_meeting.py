"""A 组织生活会 may be held as a 支委会 or in 党小组. What was stored for the whole branch stays so."""

from dataclasses import replace
from datetime import date

import pytest

from tests.calendar.helpers import edit, published
from tests.meetings.duties.helpers import WHOLE, YEAR, enable, final
from tests.meetings.helpers import committed, kinds_of, started, task_given
from tests.meetings.ready import finalised
from tests.support.actions import reopen
from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.calendar.models import Whose
from xiqiao.core.clock import now
from xiqiao.core.locking.transactions import reading
from xiqiao.meetings.attendance.rolls import call_roll
from xiqiao.meetings.duties.queries import board_of
from xiqiao.meetings.records.agenda import may_be_listed
from xiqiao.meetings.records.corrections import change_facts
from xiqiao.meetings.records.creation import stored_outline
from xiqiao.meetings.records.roll_refresh import pending_roll_changes
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import UnitKind

pytestmark = pytest.mark.usefixtures("context")
LIFE, COMMITTEE = "life_meeting", "committee_meeting"


def size(*keys, short="东一"):
    return len(call_roll(unit(short), kinds_of(*keys), ago(3)))


def with_kinds(meeting, *keys):
    outline = replace(stored_outline(meeting), kinds=kinds_of(*keys))
    change_facts(meeting, outline, drawn_from=meeting.sitting.version, by=None, at=now())
    return committed(meeting)


def test_only_a_committee_narrows_the_roll():
    assert size(LIFE, COMMITTEE) == size(LIFE, COMMITTEE, "talk") == size(COMMITTEE) < size(LIFE)
    assert size(LIFE, COMMITTEE, "member_review") == size(LIFE, COMMITTEE, "group_meeting") == size(LIFE)
    assert size(LIFE, COMMITTEE, short="西一") == size(LIFE, short="西一")  # it has no committee


def test_unmarked_draft_follows_its_kinds():
    assert len(with_kinds(started(kinds=(LIFE,)), LIFE, COMMITTEE).attendance) == size(COMMITTEE)


@pytest.mark.both_engines
def test_final_roll_of_the_branch_stays_and_gets_no_task_of_the_committee():
    meeting = finalised(kinds=(LIFE,))
    reopen(meeting, "更正")
    meeting = with_kinds(committed(meeting), LIFE, COMMITTEE)
    assert (len(meeting.attendance), pending_roll_changes(meeting)) == (size(LIFE), [])
    assert not may_be_listed(task_given(kinds=(COMMITTEE,), day=ago(20)), meeting)


def test_event_for_all_members_stays_so_after_an_edit():
    event = published(kinds=(LIFE, COMMITTEE))
    assert event.whose is Whose.COMMITTEE
    event.whose = Whose.MEMBERS
    edit(event, place_words="祠堂")
    assert event.whose is Whose.MEMBERS


@pytest.mark.parametrize(("names", "states"), [("甲", [False]), ("甲乙丙", [False, False, True])])
def test_duty_is_met_once_all_of_several_groups_have_met(names, states):
    enable("西一")
    for name in names:
        create_unit(UnitKind.PARTY_GROUP, f"{name}党小组", name, unit("西一"), founded_on=date(YEAR, 1, 1))
    for name, is_met in zip(names, states, strict=True):
        final(name, date(YEAR, 11, 5), "group_meeting", LIFE)
        key = unit("西一").id, LIFE, WHOLE.since
        with reading():
            for path in ("/", unit("西一").path):
                assert [duty.is_met for duty in board_of([path], WHOLE).duties if duty.key == key] == [is_met]
