"""连续六个月未到会 names only members whom no record could show present."""

from datetime import date

import pytest
from sqlalchemy import select

from tests.meetings.duties.helpers import enable, final
from tests.meetings.helpers import loaded
from tests.meetings.ready import finalised
from tests.members.people import enrol, enter
from tests.support.actions import confirm, reopen
from tests.support.cast import member, person, unit
from tests.support.days import ago
from xiqiao.core.clock import now, today
from xiqiao.core.dates import eve, later
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.meetings.attendance.long_absences import long_absences
from xiqiao.meetings.attendance.make_ups import absentees
from xiqiao.meetings.attendance.models import AbsenceReason, Attendance, Presence
from xiqiao.meetings.models import MeetingState, Source
from xiqiao.members.facts import FactKind
from xiqiao.members.register.affiliations import assign_group, transfer_member
from xiqiao.members.register.queries import visible_members
from xiqiao.members.rolls import RollStanding
from xiqiao.organisation.models import Unit

SINCE = later(today(), months=-6)
BRIEF = {"source": Source.BRIEF, "kept_at": "支部"}
UNSEEN, OPEN, NAMELESS = "您看不到的记录", "没有定稿的记录", "简录或导入的记录"


def mark(meeting, name, presence=Presence.ABSENT, *, is_expected=True, **more):
    roll = {"position": 1, "standing": RollStanding.FULL, "is_entitled": True, "is_entitled_to_elect": True}
    marks = {"is_expected": is_expected, "presence": presence, **more}
    db.session.add(Attendance(meeting_id=meeting.id, member_id=member(name).id, name=name, **roll, **marks))
    db.session.flush()


def absent(*names):
    enable("东一", "东二", on=SINCE)
    meeting = final("东一", ago(30))
    for name in names:
        mark(meeting, name)


def listed(login="feng"):
    reader = person(login)
    return {row.member.name: row.doubts for row in long_absences(reader, visible_members(reader), (SINCE, today()))}


def move(name, to, days_ago):
    transfer_member(member(name), unit(to), since=ago(days_ago), basis="介绍信", by=None, at=now())


@pytest.mark.both_engines
def test_list_has_members_of_all_six_months_who_were_absent_and_never_present(context):
    enrol("新来的", short="东一", since=str(ago(100)))
    absent("何炳坤", "关树根", "潘秀珍", "罗耀祥", "李丽华", "黄国权", "新来的")
    mark(final("东一", eve(SINCE)), "何炳坤", Presence.PRESENT)
    mark(final("东一", ago(5), state=MeetingState.VOID), "何炳坤", Presence.PRESENT)
    mark(final("东一", SINCE), "关树根", Presence.ONLINE)
    mark(final("东一", ago(9)), "潘秀珍", Presence.PRESENT, is_expected=False)
    mark(final("东一", eve(SINCE)), "郭美玲")
    move("罗耀祥", "东二", 90)
    move("罗耀祥", "东一", 60)
    move("李丽华", "东二", 10)
    enter(member("黄国权"), FactKind.DIED, str(ago(2)))
    host, guest = (final(name, ago(20)) for name in ("东一", "东二"))
    guest.sitting_id = host.sitting_id
    mark(guest, "谭永福")
    assert (listed(), listed("jie")) == ({"何炳坤": []}, {})
    assert listed("zhou") == {"何炳坤": [], "谭永福": []}


@pytest.mark.parametrize(
    ("keeper", "kind", "values", "presence", "for_clerk", "for_office"),
    [
        ("东一", "party_day", BRIEF, None, [NAMELESS], [NAMELESS]),
        ("东一", "committee_meeting", BRIEF, None, [], []),
        ("东二", "party_day", BRIEF, None, [], []),
        ("樵东村", "party_lecture", BRIEF, None, [UNSEEN], [NAMELESS]),
        ("东一", "party_day", {"state": MeetingState.DRAFT}, Presence.PRESENT, [OPEN], [OPEN]),
        ("樵东村", "party_lecture", {}, Presence.PRESENT, [UNSEEN], None),
        ("樵东村", "party_lecture", {}, Presence.ABSENT, [UNSEEN], []),
    ],
)
def test_record_that_could_show_her_present_sets_her_apart(
    context, keeper, kind, values, presence, for_clerk, for_office
):
    absent("郭美玲")
    meeting = final(keeper, ago(10), kind, **values)
    if presence:
        mark(meeting, "郭美玲", presence)
    assert (listed().get("郭美玲"), listed("zhou").get("郭美玲")) == (for_clerk, for_office)


def test_branch_whose_records_here_begin_within_the_six_months_has_no_certain_absentee(context):
    absent("郭美玲")
    for enabled_on in (later(SINCE, months=1), None):
        enable("东一", on=enabled_on)
        assert listed() == {"郭美玲": ["支部启用本系统以前的记录"]}


def test_brief_record_of_a_group_sets_apart_its_members_and_those_who_had_no_group_then(context):
    first, second = db.session.scalars(select(Unit).filter_by(parent_id=unit("东一").id).order_by(Unit.id).limit(2))
    stays = {"本组的": (first, 200), "别组的": (second, 200), "后编的": (second, 5)}
    for name, (group, days_ago) in stays.items():
        assign_group(group, [enrol(name, short="东一", since=str(ago(300)))], since=ago(days_ago), by=None, at=now())
    absent(*stays)
    final("东一", ago(10), "group_meeting", **BRIEF).unit = first
    assert listed() == {"本组的": [NAMELESS], "别组的": [], "后编的": [NAMELESS]}


def test_page_has_last_day_reasons_make_up_and_absence_from_home(visitor, in_db):
    with in_db:
        absent("郭美玲")
        loaded(final("东一", ago(8), "committee_meeting").id).sitting.observers = "郭美玲 妇联主席"
        mark(final("东一", date(2026, 2, 3)), "何炳坤", Presence.PRESENT)
        make_up = {"made_up_on": date(2026, 12, 5), "made_up_how": "送学"}
        mark(final("东一", ago(40)), "何炳坤", absence=AbsenceReason.ILLNESS, note="住院", **make_up)
        enter(member("何炳坤"), FactKind.AWAY, "2026-03-01")
    feng = visitor("feng")
    assert "/lists/long-absences" in feng.open("/lists").html
    certain, _, doubtful = feng.open("/lists/long-absences").words.partition("无法确定")
    assert "何炳坤 东一 2026年2月3日 因病：住院 2026年12月5日补课，送学 2026年3月1日起" in certain
    assert ("郭美玲" in certain, "郭美玲" in doubtful) == (False, True)


def test_noted_make_up_is_shown_but_is_no_attendance_and_a_reopened_record_accuses_nobody(visitor, in_db):
    with in_db:
        meeting = finalised("东一")
        (line,) = absentees(meeting.attendance)
        path, member_id, name = f"/meetings/{meeting.id}/make-ups", line.member_id, line.name
        enable("东一", on=SINCE)
    feng, page = visitor("feng"), "/lists/long-absences"
    feng.fill_in(path, members=member_id, made_up_on=ago(1), made_up_how="送学")
    row = f"{name} 东一 没有查到 因病：住院 {day(ago(1))}补课，送学（冯月好登记）"
    assert (row in feng.open(page).words, "无法确定" in feng.open(page)) == (True, False)
    in_db(lambda: reopen(loaded(1), "漏记"))
    assert name not in feng.open(page)
    in_db(lambda: confirm(loaded(1)))
    assert row in feng.open(page).words
    feng.fill_in(path, f"{path}/{member_id}/withdrawal")
    assert f"{name} 东一 没有查到 因病：住院 —" in feng.open(page).words


def test_absence_outside_the_expected_or_a_gap_in_the_membership_puts_nobody_on_the_list(context):
    absent("何炳坤", "黄国权")
    mark(final("东一", ago(9)), "潘秀珍", is_expected=False)
    enter(member("黄国权"), FactKind.SUSPENDED, str(ago(100)), str(ago(50)))
    assert listed() == {"何炳坤": []}


def test_brief_record_of_her_host_or_a_record_that_she_chaired_sets_her_apart(context):
    absent("谭永福", "黄国权")
    enter(member("谭永福"), FactKind.HOSTED, str(ago(60)), place=unit("东一"))
    final("第一小组", ago(10), "group_meeting", **BRIEF)
    assign_group(unit("第二小组"), [member("黄国权")], since=ago(20), by=None, at=now())
    final("西一", ago(10), chair_id=member("黄国权").id)
    assert listed("zhou") == {"谭永福": [NAMELESS], "黄国权": ["主持人、记录人或列席里有这个姓名的记录"]}
