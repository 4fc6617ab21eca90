"""How far a project was on a day. No database."""

import json
from datetime import UTC, date, datetime

import pytest

from xiqiao.matters.models import Matter, Step
from xiqiao.matters.projects.rules import ProjectSheet, ProjectState, project_snapshot, urgency

MARCH, JUNE, JULY = date(2026, 3, 10), date(2026, 6, 30), date(2026, 7, 1)
TODAY = date(2026, 12, 1)
LATE, RUNNING, IDLE, CHANGED, DONE = ProjectState


def entry(kind, on=None, **facts):
    at = datetime(2026, 12, 1, tzinfo=UTC) if on else None
    return Step(entry=kind, done_on=on, entered_at=at, is_skipped=False, facts=json.dumps(facts), position=0, text="")


def goal(until, done_on=None, since=MARCH, is_skipped=False, **facts):
    step = entry("text", done_on, **facts)
    step.since, step.until, step.is_skipped = since, until, is_skipped
    return step


def project(*steps, starts_on="2026-03-10"):
    plan = entry("milestones", MARCH, starts_on=starts_on, ends_on="2026-09-30", planned="250000")
    return Matter(steps=[entry("selection", date(2026, 3, 1)), plan, *steps])


@pytest.mark.parametrize(
    ("steps", "on", "state"),
    [
        ([goal(JUNE)], date(2026, 3, 5), IDLE),  # on the list, not planned yet
        ([goal(JUNE)], MARCH, RUNNING),
        ([goal(JUNE)], JUNE, LATE),  # the day is over
        ([goal(JUNE)], date(2026, 6, 29), RUNNING),
        ([goal(TODAY)], TODAY, RUNNING),  # it is due today
        ([goal(JUNE, JULY)], JUNE, LATE),  # reached a day later
        ([goal(JUNE, MARCH), goal(JULY)], JUNE, RUNNING),
        ([goal(JUNE, JULY, is_skipped=True), goal(date(2026, 9, 1), since=JULY)], JUNE, LATE),  # moved afterwards
        ([goal(JUNE, JULY, is_skipped=True), goal(date(2026, 9, 1), since=JULY)], JULY, RUNNING),
        ([goal(JUNE), entry("event.planned", JULY, state="changed")], JULY, CHANGED),
        ([goal(JUNE, date(2026, 7, 2)), goal(TODAY), entry("event.planned", JULY, state="changed")],
         date(2026, 7, 2), RUNNING),
        ([entry("event.planned", JUNE, state="changed"), goal(JUNE, JULY, is_skipped=True)], JULY, CHANGED),
        ([goal(JUNE, JUNE), goal(TODAY, since=JULY)], JUNE, DONE),  # added afterwards
        ([goal(JUNE, MARCH), entry("event.planned", JUNE, state="late"), entry("evaluation", JULY)], JULY, DONE),
        ([entry("event.planned", JUNE, state="late"), entry("event.dropped", JULY)], TODAY, CHANGED),
        ([goal(JUNE), entry("event.dropped", JULY), entry("event.reopened", TODAY)], TODAY, LATE),
    ],
)  # fmt: skip
def test_project_snapshot_derives_the_state_from_the_steps_done_by_that_date(steps, on, state):
    assert project_snapshot(project(*steps), on, TODAY).state is state


def test_project_is_idle_until_its_start_date_or_first_milestone():
    for reached_on, state in ((None, IDLE), (MARCH, RUNNING)):
        waiting = project(goal(JUNE, reached_on), goal(JULY), starts_on="2026-05-01")
        assert project_snapshot(waiting, MARCH, TODAY).state is state


def test_project_is_overspent_only_if_spending_exceeds_the_planned_amount():
    assert [ProjectSheet(planned=planned, spent=3).is_overspent for planned in (None, 3, 2)] == [False, False, True]


def test_late_projects_come_first_and_then_those_with_the_nearest_deadline():
    plans = [goal(MARCH, MARCH), goal(date(2026, 9, 1))], [goal(TODAY), goal(date(2026, 8, 1))], [goal(JUNE)]
    snapshots = [project_snapshot(project(*steps), JULY, TODAY) for steps in plans]
    snapshots.insert(0, project_snapshot(project(goal(JUNE), entry("event.dropped", JULY)), JULY, TODAY))
    assert sorted(snapshots, key=urgency) == snapshots[::-1]


def test_project_snapshot_uses_the_latest_evaluation():
    last = entry("evaluation", JULY)
    assert project_snapshot(project(last, entry("evaluation", JUNE)), JULY, TODAY).evaluation is last
