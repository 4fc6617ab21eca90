"""The 功能型 branch of a housing estate: its participants, who belong to other branches, and one final record."""

from datetime import datetime, timedelta

from sqlalchemy import select

from xiqiao.accounts.models import Account
from xiqiao.core.clock import at_minute, local_day
from xiqiao.core.db import db
from xiqiao.demo.record_maker import EVENING, RecordMaker
from xiqiao.demo.story.days import working_days_ago
from xiqiao.demo.township import units_by_short_name
from xiqiao.meetings.attendance.actions import AttendanceMark, mark_attendance
from xiqiao.meetings.attendance.models import Presence
from xiqiao.meetings.queries import load_meeting
from xiqiao.meetings.records.creation import Outline, start_record
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Member
from xiqiao.members.register.fact_actions import add_fact, new_fact

#: Members who join the cast's one participant. They have no accounts, so nobody's dashboard or calendar changes.
_PARTICIPANTS = ("谭永福", "苏雪梅", "叶锦棠", "卢秀娟", "甘志恒")
_MINUTES = "住在小区的党员分两组查看了各栋楼道。大家建议在东门加建充电棚，由支部向业委会和物业提出。"


def fill_estate(office: Account, at: datetime) -> None:
    estate = units_by_short_name()["樵园花园"]
    since = local_day(at) - timedelta(days=90)
    for member in db.session.scalars(select(Member).where(Member.name.in_(_PARTICIPANTS)).order_by(Member.id)).all():
        fact = new_fact(member, FactKind.PARTICIPATION, since, unit=estate, basis="双报到", by=office, at=at)
        add_fact(member, fact, by=office, at=at)
    _record_party_day(RecordMaker(office, estate, at))


def _record_party_day(maker: RecordMaker) -> None:
    """Record a party day to which all but one came."""
    day = working_days_ago(3, local_day(maker.at))
    outline = Outline(
        title="主题党日：电动车停在哪里",
        kinds=[maker.kinds["party_day"]],
        units=[maker.unit],
        starts_at=at_minute(day, EVENING),
        ends_at=at_minute(day, EVENING + 60),
        place="樵园花园小区议事亭",
        headings=["商量电动车停放和充电"],
    )
    (draft,) = start_record(outline, by=maker.recorder, at=maker.day_after(day))
    meeting = load_meeting(draft.id)
    present = meeting.attendance[:-1]
    chair, recorder = present[:2]
    meeting.chair_id, meeting.chair_name = chair.member_id, chair.name
    meeting.recorder_id, meeting.recorder_name = recorder.member_id, recorder.name
    marks = [AttendanceMark(line.member_id, Presence.PRESENT) for line in present]
    mark_attendance(meeting, marks, by=maker.recorder, at=maker.day_after(day))
    maker.write(meeting, _MINUTES)
    maker.finish(meeting)
