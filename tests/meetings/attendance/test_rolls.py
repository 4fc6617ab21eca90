"""The roll of a record: who is on it, and what reading it again changes and keeps."""

from datetime import date

from tests.calendar.answers import answer, excuse
from tests.calendar.helpers import published
from tests.meetings.helpers import at, committed, kinds_of
from tests.meetings.votes.helpers import field_refusal, line_of
from tests.members.people import enrol, enter, probationer
from tests.support.actions import start_record
from tests.support.cast import member, one, unit
from tests.support.days import ago
from tests.support.log import logged_facts
from xiqiao.calendar.models import Reply
from xiqiao.calendar.replies.arrivals import arrive
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.attendance.actions import AttendanceMark, mark_attendance, mark_of
from xiqiao.meetings.attendance.models import AbsenceReason, Presence
from xiqiao.meetings.attendance.roll_names import (
    among_members,
    member_id_on_or_beside_roll,
    member_id_on_roll,
    members_beside_roll,
)
from xiqiao.meetings.attendance.rolls import (
    call_roll,
    expected_by_roll,
    groups_that_meet,
)
from xiqiao.meetings.models import Sitting
from xiqiao.meetings.records.creation import outline_of
from xiqiao.meetings.records.roll_refresh import pending_roll_changes, refresh_roll
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Post, PostKind
from xiqiao.members.rolls import RollStanding


def test_roll_refresh_copies_event_attendance_only_to_members_not_yet_marked(context):
    other, event = (published("东一", ago(days), wants_reply=True) for days in (1, 2))
    arrive(event, member("黄国权"), by=None, at=now())  # before the record is begun
    meeting = committed(start_record(outline_of(event, [event.unit]), event=event)[0])
    line_of(meeting, "冯月好").note = "住院"
    line_of(meeting, "温家兴").presence = Presence.ONLINE
    before = at(ago(3))
    for name, occasion in (
        ("冯月好", event),
        ("关树根", event),
        ("何炳坤", event),
        ("李丽华", event),
        ("罗耀祥", other),
    ):
        excuse(occasion, name, "出差", at=before)
    answer(event, "麦小苗", at=before)
    one(Reply, member_id=member("李丽华").id, event_id=event.id).day = other.day  # the event was moved since
    for name, occasion in (("何炳坤", event), ("温家兴", event), ("郭美玲", other)):
        arrive(occasion, member(name), by=None, at=now())
    assert refresh_roll(meeting, by=None) == ["按活动的签到和请假登记 3 人"]
    marks = {line.name: mark_of(line).summary_text for line in meeting.attendance if line.marks}
    assert marks == {
        "冯月好": "缺席，住院",
        "关树根": "缺席，出差",
        "何炳坤": "到会",
        "温家兴": "线上",
        "黄国权": "到会",
    }


def test_attendance_marks_are_restored_when_people_return_to_the_roll(start, person):
    meeting = start("第一小组")
    meeting.sitting.starts_at = at(meeting.day, "0:00")  # so that an arrival at minute 0 fits
    marks = [
        AttendanceMark(member("冯月好").id, Presence.ONLINE, None, "在广州", 0, 1230),
        AttendanceMark(member("关树根").id, Presence.ABSENT, AbsenceReason.AGE, "", None, None, today(), "送学"),
    ]
    mark_attendance(meeting, marks, by=None, at=at(today(), "00:30"))
    for short in ("东二", "第一小组"):
        meeting.unit = unit(short)
        changes = refresh_roll(meeting, by=person("feng"))
        meeting = committed(meeting)
    assert changes == ["加入冯月好、关树根、罗耀祥、黄国权、温家兴", "去掉苏雪梅、谭永福"]
    assert logged_facts("meeting.roll_refreshed")[1] == (
        "冯月好",
        "冯月好、关树根、罗耀祥、黄国权、温家兴",
        "苏雪梅、谭永福",
    )
    assert [mark_of(line) for line in meeting.attendance[:2]] == marks
    assert (meeting.version, meeting.marks_before) == (4, None)


def test_roll_refresh_updates_voting_rights_that_have_changed(start):
    meeting = start("东一", day=date(2026, 6, 1))
    enrol("后来的", short="东一", since="2026-06-02")
    newcomer = probationer("麦小禾", "2025-05-01", short="东一")
    enter(newcomer, FactKind.CONFIRMED, "2026-05-01", consent_on=date(2026, 6, 2))
    rights = ("is_expected", "is_entitled", "is_entitled_to_elect", "is_left_out_of_admissions")
    for line, right in zip(meeting.attendance, rights, strict=False):
        setattr(line, right, not getattr(line, right))
    line_of(meeting, "麦小苗").standing = RollStanding.FULL
    changes = ["加入麦小禾", "应到或表决资格有变化的：冯月好、关树根、何炳坤、李丽华"]
    assert pending_roll_changes(meeting) == changes
    meeting.sitting.kinds = kinds_of("talk")
    assert pending_roll_changes(meeting) == []
    assert [refresh_roll(meeting, by=None) for _ in range(2)] == [changes, []]
    assert line_of(meeting, "麦小苗").standing is RollStanding.PROBATIONARY
    assert not line_of(meeting, "麦小禾").is_entitled, "转正 was approved only after the meeting"


def test_committee_roll_lists_the_secretary_first_and_each_member_once(start):
    post = one(Post, member_id=member("温家兴").id, unit_id=unit("东一").id)
    second = {"kind": PostKind.COMMITTEE_MEMBER, "since": post.since, "basis": "兼任"}
    db.session.add(Post(member_id=post.member_id, unit_id=post.unit_id, **second))
    meeting = start("东一", kinds=("committee_meeting",))
    lines = [f"{line.position} {line.name} {line.reasons}" for line in meeting.attendance]
    assert lines == ["1 温家兴 书记", "2 罗耀祥 组织委员", "3 李丽华 宣传委员"]
    for keys, expected, groups in (
        ("committee_meeting talk", 3, []),
        ("committee_meeting group_meeting", 10, ["第一小组", "第二小组"]),
        ("group_meeting party_day", 10, []),
    ):
        kinds = kinds_of(*keys.split())
        assert expected_by_roll(meeting.unit, kinds, today()) == expected
        assert [group.short_name for group in groups_that_meet([meeting.unit, unit("樵东村")], kinds)] == groups


def test_roll_must_be_neither_empty_nor_too_long_and_omits_deceased_members(context, monkeypatch):
    assert "没有在册的人员" in field_refusal(call_roll, unit("东一"), [], date(1930, 1, 1))
    monkeypatch.setattr("xiqiao.meetings.attendance.rolls.LONGEST_ROLL", 10)
    assert "在册 11 人" in field_refusal(call_roll, unit("东一"), [], today())
    enter(member("关树根"), FactKind.DIED, "2026-03-01")
    assert len(call_roll(unit("东一"), [], today())) == 10


def test_name_is_matched_to_a_member_on_the_roll_only_if_it_is_unique(start):
    twin = enrol("李丽华", short="东一")
    enrol("郭美玲", short="东一")
    whole = start("东一")
    assert (member_id_on_roll(whole, "李丽华（1980-05生）"), members_beside_roll(whole)) == (twin.id, [])
    assert member_id_on_or_beside_roll(whole, "李丽华") is None
    committee, wen, he = start("东一", kinds=("committee_meeting",)), member("温家兴").id, member("何炳坤").id
    names = ("温 家兴同志", "何炳坤", "郭美玲", "苏雪梅")
    assert [member_id_on_roll(committee, name) for name in names] == [wen, None, None, None]
    assert [member_id_on_or_beside_roll(committee, name) for name in names] == [wen, he, None, None]
    assert among_members(committee.unit, names) == [wen, he, None, None]
    assert member_id_on_or_beside_roll(committee, "李丽华") not in (None, twin.id), "the one in the committee"
    assert wen not in dict(members_beside_roll(committee))


def test_sitting_counts_as_a_talk_only_if_it_has_no_other_kind(context):
    sittings = [Sitting(kinds=kinds_of("talk", other)) for other in ("talk", "members_meeting")]
    assert [(sitting.is_talk, sitting.is_for_some) for sitting in sittings] == [(True, True), (False, False)]
