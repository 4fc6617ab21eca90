"""The record of a day with sign-up, from the editor's presses to what is stored."""

from datetime import date

import pytest

from tests.calendar.answers import enter, excuse, leave
from tests.calendar.helpers import bring_home, published
from tests.calendar.helpers import loaded as loaded_event
from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import committed, loaded, started
from tests.meetings.village import BRANCHES, NAMES, SIGN, begin_jointly, build_village, joint_minutes
from tests.support.cast import member
from tests.support.days import ago
from xiqiao.calendar.models import Audience
from xiqiao.calendar.replies.arrivals import arrive
from xiqiao.core.dates import ONE_DAY
from xiqiao.meetings.attendance.models import AbsenceReason, Presence

WITHDRAWN, WAITING, SILENT = "罗耀祥", "潘秀珍", "郭美玲"
SEATED = ["何炳坤", "李丽华", "黄国权", "麦小苗", "关树根"]
UNSEATED = {WITHDRAWN: "已退出", WAITING: "候补", SILENT: "没有报名"}


def open_day(branch, day, names, capacity, **more):
    event = published(branch, day, audience_kind=Audience.OPEN, capacity=capacity, **more)
    for name in names:
        enter(event, name, at=event.starts_at - ONE_DAY)
    return event


@pytest.fixture
def event_id(in_db):
    """Yesterday's party day, for which neither the 书记 nor the clerk signed up."""
    with in_db:
        bring_home()
        event = open_day("东一", ago(1), [WITHDRAWN, *SEATED, WAITING], len(SEATED))
        leave(event, WITHDRAWN, at=event.starts_at - ONE_DAY)
        return event.id


def begun(visitor, event_id, text="一、巡河。"):
    feng = Clerk(visitor("feng"), f"/calendar/events/{event_id}").press("开始记录")
    return feng.press("保存", "items", **{f"item{feng.path.split('/')[2]}-text": text})


def absences(key=1):
    lines = (line for line in loaded(key).attendance if line.is_expected and line.presence is not Presence.PRESENT)
    return {line.name: line.absence.label if line.absence else line.note for line in lines}


def test_members_without_a_seat_are_absent_with_a_note_but_not_chair_and_recorder(visitor, in_db, event_id):
    feng = begun(visitor, event_id).press("都对").press("缺席 3 人", "attendance")
    assert (in_db(absences), "出席情况" in feng.open_questions) == (UNSEATED, False)


def test_member_who_came_without_a_seat_loses_the_note(visitor, in_db, event_id):
    feng = begun(visitor, event_id).press("都对")
    feng.tick(WITHDRAWN, SILENT, section="attendance").press("2 人", "attendance")
    assert in_db(lambda: [(line.presence, line.note) for line in loaded(1).attendance if line.name == WAITING]) == [
        (Presence.PRESENT, "")
    ]


def test_chair_who_is_named_after_the_attendance_is_present(visitor, in_db, event_id):
    feng = begun(visitor, event_id).press("缺席 5 人", "attendance")
    feng.choose("chair", "温家兴").choose("recorder", "冯月好")
    assert in_db(absences) == UNSEATED


def test_minutes_that_account_for_everybody_overrule_the_seats_and_name_those_people(visitor, in_db, event_id):
    count = len(SEATED) + len(UNSEATED) + 2
    feng = begun(visitor, event_id, f"地点：祠堂\n应到{count}人，实到{count}人\n一、巡河。")
    assert all(f"{note}的{name}" in feng.page for name, note in UNSEATED.items() if name != SILENT)
    feng.press("都对")
    assert in_db(absences) == {}


def test_reason_in_the_text_and_a_late_leave_replace_the_note(visitor, in_db, event_id):
    in_db(lambda: excuse(loaded_event(event_id), SEATED[0], "住院", is_copied=True))
    begun(visitor, event_id, f"一、巡河。{WITHDRAWN}因病请假。").press("都对").press("缺席 4 人", "attendance")
    assert in_db(absences) == UNSEATED | {WITHDRAWN: "因病", SEATED[0]: "住院"}


def test_sign_up_that_nobody_of_the_branch_used_proposes_no_absence(visitor, in_db):
    with in_db:
        bring_home()
        key = open_day("东一", ago(1), [], None).id
    begun(visitor, key).press("都对").press("缺席 0 人", "attendance")
    assert in_db(absences) == {}


def test_as_last_time_counts_and_stores_the_members_without_a_seat(visitor, in_db, event_id):
    with in_db:
        last = started("东一", day=ago(30), kinds=("party_day",))
        for line in last.attendance:
            line.absence = AbsenceReason.AGE if line.name == SILENT else None
            line.presence = Presence.ABSENT if line.absence else Presence.PRESENT
        committed(last)
    feng = Clerk(visitor("feng"), f"/calendar/events/{event_id}").press("开始记录").press("都对")
    feng.press("同上次：缺席 3 人")
    assert in_db(lambda: absences(2)) == UNSEATED | {SILENT: "年老体弱"}


@pytest.mark.parametrize("head", ["", "主持人：谭伟明"])
def test_joint_page_proposes_the_seats_and_does_not_warn_about_a_silent_text(visitor, in_db, head):
    with in_db:
        build_village()
        names = [f"谭{name}" for name in NAMES[2:]]
        open_day(BRANCHES[0], date(2026, 12, 5), names, len(names) - 1, starts="19:30", ends="21:00")
    clerk = begin_jointly(visitor, f"{joint_minutes().partition('主持人')[0]}{head}\n一、巡河。", colours=[])
    ticked = [box.getnext().text for box in clerk.tree.xpath("//input[@name='absent'][@checked]")]
    assert ("没有照原文勾选" in clerk.page, "谭伟明" in ticked) == (False, not head)
    clerk.press(SIGN, chair_name="谭伟明", recorder_name="苏凤仪")
    assert in_db(lambda: [absences(1), absences(2)]) == [{"谭秀英": "没有报名", "谭少芬": "候补"}, {}]


def test_summary_does_not_store_the_chair_and_recorder_whom_it_names_as_absent(visitor, in_db, event_id):
    feng = begun(visitor, event_id).press("缺席 5 人", "attendance")
    assert "温家兴（没有报名）" not in feng.page
    feng.press("都对")
    assert in_db(lambda: (loaded(1).chair_name, absences())) == ("温家兴", UNSEATED)


def test_secretary_who_was_not_ticked_at_the_door_is_not_proposed_as_chair_afterwards(visitor, in_db, event_id):
    with in_db:
        event = loaded_event(event_id)
        arrive(event, *map(member, SEATED), by=None, at=event.starts_at)
    feng = begun(visitor, event_id).press("都对")
    assert ("都对，记入" in feng.page, "主持人" in feng.open_questions) == (False, True)
    assert in_db(absences)["温家兴"] == "没有报名"
