"""What is done to a project: planned, moved, reported on, taken up again; and a past day stays as it was."""

import re
from datetime import timedelta
from decimal import Decimal

import pytest

from tests.matters.telling import (
    accepted,
    begun,
    chosen,
    done,
    dropped,
    edit,
    load,
    plan,
    planned,
    refusal,
    reported,
    snapshot_today,
    taken_up_again,
    undone,
)
from tests.support.cast import unit
from tests.support.days import ago, soon
from tests.support.log import logged_facts
from xiqiao.core.clock import today
from xiqiao.core.display.formatting import day
from xiqiao.core.exceptions import VersionConflict
from xiqiao.matters.handling.receipts import progress_values
from xiqiao.matters.models import MatterState, Satisfaction, Track
from xiqiao.matters.projects.actions import linked_matter, propose, report_progress
from xiqiao.matters.projects.papers import bulletin, bulletin_author, project_cells
from xiqiao.matters.projects.rules import ProjectSnapshot, ProjectState, project_snapshot, projects_on
from xiqiao.matters.steps import next_step, steps_to_do
from xiqiao.matters.workflow.actions import finish_step
from xiqiao.meetings.duties.kind_table import Rhythm
from xiqiao.meetings.duties.periods import Period, period_of
from xiqiao.organisation.models import Ending

pytestmark = pytest.mark.usefixtures("context")
MONTH = period_of(Rhythm.MONTH, today())


def state(project, on=None):
    return project_snapshot(load(project.id), on or today(), today()).state


def bulletin_text(project, month):
    return str(bulletin(month, today(), [snapshot_today(project)], ""))


def test_project_passes_from_the_responsible_unit_to_the_office_for_evaluation():
    project = planned()
    assert (project.holder.short_name, project.stage, project.due_on) == ("樵东村", "完成设计", soon(30))
    project = done(done(project, ""), "")
    assert (project.holder.short_name, project.stage, state(project)) == ("西樵镇", "评价", ProjectState.DONE)
    project = done(project, "建成 84 个车位。", by="lin", satisfaction=Satisfaction.DISSATISFIED)
    assert project.state is MatterState.DONE
    assert re.search("已完成 1 个.*完成情况.*群众评价.*84 个车位。', '不满意", bulletin_text(project, MONTH))
    assert taken_up_again(project).stage == "定责"
    plan(project, [(soon(9), "返工")])
    assert [step.name for step in steps_to_do(project.steps)] == ["返工", "完成"], (
        "the former round's end does not count"
    )
    assert (load(project.id).stage, project.holder.short_name) == ("返工", "樵东村")


def test_finishing_a_later_milestone_does_not_skip_earlier_ones():
    project = planned()
    first, second = steps_to_do(project.steps)[:2]
    finish_step(project, second, on=ago(2), edit=edit(project))
    assert (load(project.id).stage, first.done_on, first.is_skipped) == ("完成设计", None, False)
    assert "没有登记" in bulletin_text(project, MONTH.after), "not that month"
    assert "完成完工验收" in bulletin_text(project, Period(second.done_on, 1)), "on its first day"
    plan(project, [])
    assert (project.stage, second.is_skipped) == ("评价", False), "what was reached stays, and nothing is added"


def test_undone_milestone_is_open_again():
    project = planned()
    finish_step(project, steps_to_do(project.steps)[1], edit=edit(project))
    project = undone(load(project.id))
    there = snapshot_today(project)
    assert [(step.since, step.until) for step in there.open_milestones] == [(today(), soon(30)), (today(), soon(90))]
    assert (project.stage, project.holder.short_name) == ("完成设计", "樵东村")
    undone(project, by="lin")
    assert (project.stage, project.responsible, [step for step in project.steps if step.until]) == ("定责", None, [])


def test_backdated_progress_report_is_compared_with_the_values_as_of_that_date(person):
    project = planned()
    for days, spent in ((-1, 260_000), (-3, 260_000), (0, 260_000), (-1, 180_000)):
        report_progress(project, text="", spent=Decimal(spent), problem="", on=soon(days), edit=edit(project))
    sums = [ProjectSnapshot(project, on=on, late_before=on).sheet.spent for on in (soon(-4), soon(-3), today())]
    assert sums == [None, 260_000, 260_000]
    assert project.steps[-1].sentence == "已用资金：26万元 → 18万元"
    assert len(logged_facts("matter.noted")) == 4
    dropped(begun(Track.PROJECT, listed_as=""))
    (snapshot,), candidates = projects_on(person("lin"), today())
    assert (project_cells(snapshot)["存在问题"], candidates) == ("已用资金超过计划", [])


def test_proposed_project_links_to_its_report_only_for_users_who_may_read_it(person):
    report = accepted(reported())
    first_edit = edit(report)
    project = propose(report, "全村换灯", edit=first_edit)
    with pytest.raises(VersionConflict):
        propose(report, "再提一次", edit=first_edit)
    assert (project.title, project.theme, project.unit) == (report.title, "环境", report.unit)
    assert logged_facts("matter.proposed") == [("温家兴", project.code)]
    assert [matter.steps[-1].text for matter in (report, project)] == ["全村换灯", ""]
    assert "重点项目候选" in progress_values(report)["project_sentence"]
    assert [linked_matter(project, person(login)) for login in ("wen", "jie")] == [report, None]


def test_the_bulletin_does_not_count_a_dropped_project_as_running():
    assert re.search("：调整 1 个（含不再办理 1 个）。.*不再办理：归物业管", bulletin_text(dropped(planned()), MONTH))


def test_projects_are_sorted_by_number_and_milestones_by_date(person):
    first, second = planned(), planned()
    plan(first, [(soon(5), "勘查"), (soon(90), "完工验收")])
    snapshots, _ = projects_on(person("lin"), today())
    assert [snapshot.project for snapshot in snapshots] == [first, second]
    assert (first.stage, [step.name for step in snapshots[0].milestones]) == ("勘查", ["勘查", "完工验收"])


def test_project_plan_is_refused_if_it_has_invalid_dates_or_is_changed_without_a_reason():
    project = chosen()
    assert "早于开始日期" in refusal(plan, project, [], last=-1)
    plan(project, [], last=0, reason="")
    assert "请写明为什么调整" in refusal(plan, project, [], reason="")
    assert {"樵东村", "定责", day(today())} < set(*logged_facts("matter.planned"))


def test_rescheduling_a_milestone_does_not_change_past_snapshots():
    project = planned()
    for step in project.steps:  # all of it was ten days ago
        step.since = step.since and step.since - timedelta(days=10)
        step.done_on = step.done_on and step.done_on - timedelta(days=10)
    next_step(project.steps).until = soon(-5)
    yesterday = soon(-1)
    assert state(project) is ProjectState.LATE
    plan(project, [(soon(20), "完成设计"), (soon(90), "完工验收")], planned=Decimal(300_000))
    assert (state(project), state(project, yesterday)) == (ProjectState.RUNNING, ProjectState.LATE)
    project = load(project.id)
    assert project_snapshot(project, yesterday, today()).sheet.planned == 250_000
    told = next(step.sentence for step in project.steps if step.name == "调整计划")
    assert told == "计划资金：25万元 → 30万元"
    assert [step.name for step in project.steps if step.is_skipped] == ["完成设计"]
    assert "'调整了计划'" in bulletin_text(project, MONTH), "what was moved was not reached"


def test_replanning_moves_the_default_milestone_and_drops_duplicate_milestones():
    project = planned(milestones=())
    plan(project, [(soon(90), "完成")], last=130)
    assert project.due_on == soon(130)
    plan(project, [(soon(20), "设计")] * 2)
    assert [step.name for step in steps_to_do(project.steps)] == ["设计", "完成"]
    plan(project, [])
    assert (project.stage, project.due_on) == ("完成", soon(90)), "a milestone that was moved was not reached"
    assert "十年" in refusal(report_progress, project, "", None, "", ago(9000), edit(project))


def test_a_project_that_has_not_started_counts_as_running_in_the_bulletin():
    project = chosen()
    assert "推进中 1 个" in bulletin_text(project, MONTH)
    assert project_cells(snapshot_today(project))["来源"] == f"西樵镇村干部提议，{day(today())}"


def test_town_committee_is_the_author_of_the_bulletin_if_the_office_is_dissolved():
    office = unit("党建办")
    office.ended_on, office.ending = today(), Ending.DISSOLVED
    assert bulletin_author() == "中共西樵镇委员会"


def test_project_papers_mask_phones_and_show_zero_spending():
    project = planned()
    report_progress(project, "打13800009999", Decimal(0), "", today(), edit(project))
    assert "打138****9999" in bulletin_text(project, MONTH)
    cells = project_cells(snapshot_today(project))
    assert (cells["资金"], cells["是否公示"]) == ("25万元，已用0元", "")
