"""Every project is on the list of some year, however its days lie around New Year."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
import time_machine
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from tests.matters.telling import chosen, done, edit, plan, read_whole, undone
from tests.support import cast
from xiqiao.core.clock import at_hour, today
from xiqiao.core.db import db
from xiqiao.matters.models import Satisfaction
from xiqiao.matters.projects.actions import report_progress
from xiqiao.matters.projects.papers import project_cells
from xiqiao.matters.projects.rules import projects_of_year, projects_on
from xiqiao.matters.workflow.closing import drop, reopen

PLANNED_ON = date(2026, 12, 28)
days = st.dates(PLANNED_ON, date(2027, 1, 4))


@settings(suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(start=days, length=st.integers(0, 6), finish=days, ending=st.sampled_from(["open", "done", "dropped"]))
@example(start=date(2027, 3, 1), length=294, finish=date(2026, 12, 29), ending="done")
@example(start=date(2027, 1, 1), length=0, finish=date(2026, 12, 31), ending="dropped")
def test_project_is_listed_in_the_year_of_its_end_or_else_of_its_start(person, start, length, finish, ending):
    db.session.rollback()
    with time_machine.travel(at_hour(PLANNED_ON, 10)) as clock:
        project = chosen()
        deadline = start + timedelta(days=length)
        plan(project, [(deadline, "完工")], starts_on=start, ends_on=deadline)
        clock.move_to(at_hour(finish, 11))
        if ending == "done":
            done(done(read_whole(project)), by="lin", satisfaction=Satisfaction.SATISFIED)
        elif ending == "dropped":
            drop(project, "不再需要", edit(project, "lin"))
        for seen_on in finish, date(2027, 6, 1):
            clock.move_to(at_hour(seen_on, 12))
            years = [year for year in (2026, 2027) if projects_of_year(person("lin"), year)[0]]
            if ending == "open":
                assert years[0] == start.year
            else:
                assert years[-1] == finish.year
                assert projects_on(person("lin"), finish)[0], "the bulletin has it too"


@pytest.fixture
def completed(context):
    """A project that was completed in December, on 6 January."""
    with time_machine.travel(at_hour(PLANNED_ON, 10)) as clock:
        project = chosen()
        plan(project, [], last=20)
        done(read_whole(project))
        assert listed(2027) == [], "although its plan reaches into that year"
        clock.move_to(at_hour(date(2027, 1, 6), 10))
        yield project


def summary(snapshots):
    heads = "进度", "资金", "完成情况", "群众评价"
    return [" ".join(filter(None, map(project_cells(snapshot).get, heads))) for snapshot in snapshots]


def listed(year):
    return summary(projects_of_year(cast.person("lin"), year)[0])


def evaluate(project, text):
    return read_whole(done(read_whole(project), text, by="lin", satisfaction=Satisfaction.SATISFIED))


def test_project_evaluated_in_january_counts_only_in_the_year_of_its_completion(completed):
    assert (listed(2026), projects_of_year(cast.person("lin"), 2027)) == (["已完成"], ([], []))
    report_progress(completed, "结算", Decimal(800), "", today(), edit(completed))
    evaluate(completed, "建成")
    assert (listed(2026), listed(2027)) == (["已完成 已用800元 建成 满意"], [])
    assert summary(projects_on(cast.person("lin"), date(2026, 12, 31))[0]) == ["已完成"]
    assert projects_on(cast.person("lin"), today()) == ([], [])


def test_reopened_project_is_on_the_list_of_the_new_year(completed):
    reopen(evaluate(completed, "建成"), "漏水", edit(completed, "lin"))
    assert listed(2027) == summary(projects_on(cast.person("lin"), today())[0]) == ["推进中 建成 满意"]
    undone(read_whole(completed), by="lin")
    assert listed(2027) == []
    reopen(completed, "漏水", edit(completed, "lin"))
    plan(read_whole(completed), [], starts_on=PLANNED_ON)
    evaluate(done(read_whole(completed)), "修好")
    assert (listed(2026), listed(2027)) == (["推进中 建成 满意"], ["已完成 修好 满意"])
    assert summary(projects_on(cast.person("lin"), date(2026, 12, 31))[0]) == ["已完成"]


def test_evaluation_after_a_further_milestone_belongs_to_the_new_year(completed):
    plan(completed, [], starts_on=PLANNED_ON)
    assert listed(2027) == ["推进中"]
    evaluate(done(read_whole(completed)), "扩建")
    assert (listed(2026), listed(2027)) == (["推进中"], ["已完成 扩建 满意"])
