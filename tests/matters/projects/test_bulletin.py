"""Cells of the monthly bulletin, and the words for a dropped project."""

from decimal import Decimal

import pytest

from tests.matters.telling import done, dropped, edit, load, plan, planned, taken_up_again
from tests.support.days import soon
from xiqiao.core.clock import today
from xiqiao.documents.blocks import Table
from xiqiao.matters.models import Satisfaction
from xiqiao.matters.projects.actions import report_progress
from xiqiao.matters.projects.papers import bulletin
from xiqiao.matters.projects.rules import project_snapshot
from xiqiao.meetings.duties.kind_table import Rhythm
from xiqiao.meetings.duties.periods import period_of


def last_two_cells(project, days_later=0):
    on = soon(days_later)
    paper = bulletin(period_of(Rhythm.MONTH, on), on, [project_snapshot(project, on, on)], author="")
    (table,) = (block for block in paper.blocks if isinstance(block, Table))
    return table.rows[0][-2:]


def in_progress(text, spent):
    project = planned([(90, "验收")])
    report_progress(project, text, spent, problem="", on=today(), edit=edit(project))
    return project


@pytest.mark.parametrize(
    ("text", "spent", "this_month", "later_month"),
    [
        ("封顶了。", Decimal(800), "封顶了；累计已用800元", "没有登记；累计已用800元"),
        ("", Decimal(0), "累计已用0元", "没有登记；累计已用0元"),
        ("找13800009999", None, "找138****9999", "没有登记"),
        ("", None, "没有登记", "没有登记"),
    ],
)
def test_running_project_has_the_progress_of_the_month_and_the_total_spent(
    context, text, spent, this_month, later_month
):
    project = in_progress(text, spent)
    assert [last_two_cells(project, days)[0] for days in (0, 31)] == [this_month, later_month]


def test_completed_project_has_its_progress_until_it_is_evaluated(context):
    project = done(in_progress("封顶了。", Decimal(1_180_000)))
    assert last_two_cells(project) == ["完成验收；封顶了；累计已用118万元", "待评价"]
    assert last_two_cells(project, days_later=31) == ["已完成；累计已用118万元", "待评价"]
    done(project, "已经启用。", by="lin", satisfaction=Satisfaction.SATISFIED)
    assert last_two_cells(project) == ["已经启用；累计已用118万元", "满意"]


def test_changed_plan_is_told_without_its_reason(context):
    project = planned()
    plan(project, [], reason="原选址不符合消防要求")
    assert last_two_cells(project) == ["调整了计划", ""]


def test_dropped_project_reads_so_and_has_no_deadline_until_it_is_reopened(visitor, in_db):
    with in_db:
        project = planned()
        plan(project, [], is_public=True)
        dropped(project)
    member = visitor("hebo")
    words = member.open("/matters").words
    assert ("樵东村，不再办理" in words, "前完成" in words, "归物业管" in words) == (True, False, False)
    assert "不再办理 不再办理：归物业管" in visitor("lin").open(f"/projects/{today().year}/list").words
    in_db(lambda: taken_up_again(load(1)))
    words = member.open("/matters").words
    assert ("不再办理" in words, "前完成" in words) == (False, True)
