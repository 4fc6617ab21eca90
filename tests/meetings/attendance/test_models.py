"""应到、实到, at the end of a sitting and at one minute of it, and marks that contradict each other."""

from datetime import date

import pytest

from tests.meetings.votes.helpers import field_refusal
from xiqiao.meetings.attendance.actions import AttendanceMark, read_fingerprints, refuse_mark
from xiqiao.meetings.attendance.models import AbsenceReason, Attendance, Counts, Presence, counts, unmarked
from xiqiao.meetings.models import Sitting

HERE, ONLINE, AWAY = Presence


def line(presence, expected=True, entitled=True, elects=True, **marks):
    return Attendance(
        presence=presence, is_expected=expected, is_entitled=entitled, is_entitled_to_elect=elects, **marks
    )


@pytest.mark.parametrize(
    ("options", "present", "entitled", "entitled_present"),
    [
        ({}, 4, 5, 3),
        ({"counts_online": False}, 3, 5, 2),
        ({"electing": True}, 4, 4, 2),
        ({"minute": 599}, 3, 5, 2),
        ({"minute": 600}, 4, 5, 3),
        ({"minute": 660}, 3, 5, 2),
    ],
)
def test_attendance_counts_depend_on_the_options_for_online_election_and_time(
    options, present, entitled, entitled_present
):
    guests = [line(presence, False, False, False) for presence in (HERE, AWAY, None)]
    lines = [line(HERE, arrived_minute=600, left_minute=660), line(ONLINE), line(AWAY), line(None), *guests]
    lines += line(HERE, elects=False), line(HERE, entitled=False, elects=False)
    assert counts(lines, **options) == Counts(6, present, entitled, entitled_present, absent=1)
    assert unmarked(lines) == 1


@pytest.mark.parametrize(
    ("presence", "marks", "words"),
    [
        (HERE, {"absence": AbsenceReason.AGE}, "m7.absence: 甲没有记为缺席"),
        (AWAY, {"arrived_minute": 0}, "m7.arrived_minute: 甲没有记为到会"),
        (None, {"left_minute": 0}, "m7.left_minute: 甲没有记为到会"),
        (HERE, {"arrived_minute": 600, "left_minute": 600}, "m7.left_minute: 甲离开的时间要在到场以后"),
        (AWAY, {"made_up_how": "自学"}, "m7.made_up_on: 请填写甲补课的日期"),
        (None, {"made_up_on": date(2026, 5, 5)}, "m7.made_up_on: 甲没有记为缺席"),
        (AWAY, {"made_up_on": date(2026, 5, 3)}, "m7.made_up_on: 甲补课的日期应在"),
        (AWAY, {"made_up_on": date(2026, 5, 7)}, "m7.made_up_on: 甲补课的日期应在"),
    ],
)
def test_contradictory_attendance_marks_are_refused_with_a_field_error(presence, marks, words):
    mark = AttendanceMark(7, presence, **marks)
    assert words in field_refusal(
        refuse_mark, mark, name="甲", sitting=Sitting(day=date(2026, 5, 4)), today=date(2026, 5, 6)
    )


def test_attendance_fingerprints_without_an_id_are_skipped():
    assert read_fingerprints("x.a 7.absent-9f .b") == {7: "absent-9f"}
