"""Each pair of kinds: whom its event invites, who is on the roll of its record, and who reads the criticism."""

from dataclasses import replace
from itertools import combinations

import pytest
from sqlalchemy import select

from tests.calendar.helpers import drawn_up
from tests.meetings.helpers import kinds_of, loaded, outlined
from tests.support.actions import confirm, reopen, start_record
from tests.support.cast import person, unit
from xiqiao.calendar.events.plan import new_event
from xiqiao.calendar.models import Kind, Whose
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.attendance.models import Presence
from xiqiao.meetings.attendance.rolls import circle_of, groups_that_meet
from xiqiao.meetings.models import MeetingState
from xiqiao.meetings.records.corrections import change_facts
from xiqiao.meetings.records.creation import stored_outline
from xiqiao.meetings.workflow.content import record_of

CIRCLES = {"M": Whose.MEMBERS, "C": Whose.COMMITTEE, "G": Whose.GROUP, "A": Whose.ANYBODY}
#: A cell pairs the kind of its row with that of an earlier row, in their order. It has the event's audience, the
#: record's circle, and a star if the branch's form lets a 党小组 hold the meeting.
TABLE = """
members_meeting
committee_meeting   MM
group_meeting       MM  GG*
party_lecture       MM  MM  MM
party_day           MM  MM  MM  MM
life_meeting        MM  CC  MM* MM  MM
member_review       MM  MM  MM  MM  MM  MM
committee_election  MM  MM  MM  MM  MM  MM  MM
talk                AM  AC  AG* AM  AM  AM  AM  AM
joint_meeting       AM  AC  AG* AM  AM  AM  AM  AM  AA
training            AM  AC  AG* AM  AM  AM  AM  AM  AA  AA
activity            AM  AC  AG* AM  AM  AM  AM  AM  AA  AA  AA
outreach            AM  AC  AG* AM  AM  AM  AM  AM  AA  AA  AA  AA
themed_outreach     AM  AC  AG* AM  AM  AM  AM  AM  AA  AA  AA  AA  AA
"""
ROWS = {key: cells for key, *cells in map(str.split, TABLE.strip().splitlines())}
CELLS = {(other, key): cell for key, cells in ROWS.items() for other, cell in zip(ROWS, cells, strict=False)}
COMMITTEE = {"温家兴", "罗耀祥", "李丽华"}
FIRST_GROUP = {"温家兴", "罗耀祥", "冯月好", "关树根", "黄国权"}
BRANCH = {*COMMITTEE, *FIRST_GROUP, "何炳坤", "麦小苗", "潘秀珍", "郭美玲", "周外来"}
#: Kinds whose items are criticism from the start.
CLOSED = {"life_meeting", "member_review"}
WORDS = "对同志不够耐心"


def begun(keys, cell):
    """Return a draft with one written item, held by a 党小组 if the cell has a star."""
    (meeting,) = start_record(outlined("第一小组" if "*" in cell else "东一", kinds=keys, headings=["发言"]))
    meeting = loaded(meeting.id)
    meeting.sitting.items[-1].text = WORDS
    return meeting


def made_final(meeting):
    for line in meeting.attendance:
        line.presence = Presence.PRESENT
    meeting.recorder_name, meeting.answers = "冯月好", None  # nothing is asked, such as the result of an election
    confirm(meeting)
    return loaded(meeting.id)


def reads_words(login, meeting):
    reader = person(login)
    record = record_of(meeting, reads_criticism=bool(verdict("read_criticism", reader, meeting)), reader=reader)
    return bool(verdict("read_meeting", reader, meeting)) and WORDS in [item["text"] for item in record.agenda]


def check_record(meeting, keys, cell):
    """Compare circle, roll and readers of a final record with its cell.

    feng is the branch's clerk and liang the village's. hebo has no role, and is in neither committee nor first group.
    """
    assert meeting.whose is circle_of(meeting) is CIRCLES[cell[1]], keys
    names = FIRST_GROUP if "*" in cell else COMMITTEE if cell[1] == "C" else BRANCH
    assert {line.name for line in meeting.attendance} == names, keys
    readers = {login: reads_words(login, meeting) for login in ("feng", "hebo", "liang")}
    assert readers == {"feng": True, "hebo": "何炳坤" in names, "liang": CLOSED.isdisjoint(keys)}, keys


def test_each_pair_of_kinds_has_its_audience_roll_and_readers(context):
    assert CELLS.keys() == {*combinations(db.session.scalars(select(Kind.key).order_by(Kind.position)), 2)}
    for keys, cell in CELLS.items():
        assert new_event(drawn_up(kinds=keys), by=None, at=now()).whose is CIRCLES[cell[0]], keys
        assert bool(groups_that_meet([unit("东一")], kinds_of(*keys))) is ("*" in cell), keys
        meeting = begun(keys, cell)
        meeting.state, meeting.finalised_at = MeetingState.FINAL, now()
        check_record(meeting, keys, cell)
        db.session.rollback()


@pytest.mark.long
def test_final_record_that_is_corrected_to_a_pair_with_another_circle_gets_its_roll_and_readers(context):
    corrections = [
        (kind.key, keys, cell)
        for keys, cell in CELLS.items()
        for kind in kinds_of(*keys)
        if kind.whose is not CIRCLES[cell[1]]
        if not ("*" in cell and kind.whose is Whose.COMMITTEE)  # a 党小组 has no committee to begin with
    ]
    assert ("life_meeting", ("committee_meeting", "life_meeting"), "CC") in corrections
    for first_key, keys, cell in corrections:
        meeting = made_final(begun([first_key], cell))
        reopen(meeting, "类别漏了")
        outline = replace(stored_outline(meeting), kinds=kinds_of(*keys))
        change_facts(meeting, outline, version=meeting.sitting.version, by=None, at=now())
        meeting.state, meeting.finalised_at = MeetingState.FINAL, now()
        check_record(meeting, keys, cell)
        db.session.rollback()
