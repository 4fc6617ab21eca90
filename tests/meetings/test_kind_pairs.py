"""Each pair of kinds: whom its event invites, who is on the roll of its record, and who reads the criticism."""

from itertools import combinations

from sqlalchemy import select

from tests.calendar.helpers import drawn_up
from tests.meetings.helpers import kinds_of, outlined
from tests.support.actions import start_record
from tests.support.cast import person, unit
from xiqiao.calendar.events.plan import new_event
from xiqiao.calendar.models import Kind, Whose
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.attendance.rolls import circle_of, groups_that_meet
from xiqiao.meetings.models import MeetingState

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


def test_each_pair_of_kinds_has_its_audience_roll_and_readers(context):
    assert CELLS.keys() == {*combinations(db.session.scalars(select(Kind.key).order_by(Kind.position)), 2)}
    branch = unit("东一")
    reader = person("hebo")  # he has no role, and is in neither the committee nor the first group
    for keys, cell in CELLS.items():
        is_of_group = cell.endswith("*")
        assert new_event(drawn_up(kinds=keys), by=None, at=now()).whose is CIRCLES[cell[0]], keys
        assert bool(groups_that_meet([branch], kinds_of(*keys))) is is_of_group, keys
        (meeting,) = start_record(outlined("第一小组" if is_of_group else "东一", kinds=keys))
        assert circle_of(meeting) is CIRCLES[cell[1]], keys
        names = FIRST_GROUP if is_of_group else COMMITTEE if cell[1] == "C" else BRANCH
        assert {line.name for line in meeting.attendance} == names, keys
        meeting.state, meeting.finalised_at = MeetingState.FINAL, now()
        assert bool(verdict("read_criticism", reader, meeting)) is ("何炳坤" in names), keys
        db.session.rollback()
