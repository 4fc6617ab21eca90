"""The time line of a round: planned ends in working days, 暂定 without the year's notice."""

from datetime import date

from xiqiao.appraisal.rounds.schedule import time_line
from xiqiao.appraisal.rounds.stages import ORDER, Stage
from xiqiao.calendar.days.working_days import Arranged, Days

MONDAY = date(2026, 3, 2)
KNOWN = Days({date(2026, 3, 6): Arranged(False, "某节")}, frozenset({2026}))
UNKNOWN = Days({}, frozenset())
DAYS = {Stage.PREPARING: 3, Stage.APPLYING: 2, Stage.SCREENING: 1, Stage.SCORING: 5, Stage.DELIBERATING: 1,
        Stage.NOTICE: 5}  # fmt: skip


def line(stage=Stage.PREPARING, days=DAYS, known=KNOWN, today=MONDAY):
    return list(time_line(stage, since=MONDAY, lengths=days, calendar=known, today=today))


def test_planned_end_of_a_stage_is_counted_from_the_end_of_the_previous_stage():
    assert [step.until and step.until.day.day for step in line()] == [5, 10, 11, 18, 19, 26, None]


def test_stage_deadlines_are_provisional_without_a_holiday_notice_for_the_year():
    assert not any(step.until.is_provisional for step in line()[:-1])
    first = line(known=UNKNOWN)[0]
    assert first.until.is_provisional
    assert "2026年放假安排没有录入" in first.until.reason


def test_stages_after_a_stage_without_a_duration_have_no_planned_end():
    steps = line(days={Stage.PREPARING: 3, Stage.SCREENING: 1})
    assert [bool(step.until) for step in steps] == [True, *[False] * 6]


def test_stages_after_an_overdue_stage_are_planned_from_today():
    assert not line(today=date(2026, 3, 5))[0].is_late, "on its last day"
    steps = line(today=date(2026, 3, 9))
    assert [step.is_late for step in steps] == [True, *[False] * 6]
    assert steps[1].until.day == date(2026, 3, 11)


def test_past_stages_have_no_planned_end():
    steps = line(Stage.SCORING)
    assert [step.stage for step in steps] == list(ORDER)
    assert [bool(step.until) for step in steps] == [*[False] * 3, *[True] * 3, False]
