"""Figures of matters for the appraisal.

The figures of a unit include the units below it on the period's last day. Each figure lists the counted matters by
code, without any text that villagers wrote. Direct reports (直接交镇) count only on 全镇概览.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import ColumnElement, and_, case, or_, select
from sqlalchemy.orm import selectinload

from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.core.text.lists import grouped_rows
from xiqiao.matters.deadlines import counted_day
from xiqiao.matters.models import ACCEPT, ANSWER, DECISION_TRACKS, Matter, MatterState, Step, Track
from xiqiao.matters.steps import MatterEvent, omitted_step_names
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import paths_on

#: Labels of the steps and events that stop a report's deadline.
ENDING_LABELS = {
    ACCEPT: "受理",
    ANSWER: "答复",
    MatterEvent.DROPPED.value: "不再办理",
    MatterEvent.JOINED.value: "合并办理",
}


class UnitFigure(NamedTuple):
    """Share of a unit's matters that meet a requirement, with a line of evidence for each matter."""

    good: int
    total: int
    evidence: tuple[str, ...]


class CountedMatter(NamedTuple):
    """Matter that counts for a figure, with the reason why it is good or not."""

    matter: Matter
    is_good: bool
    reason: str


class StepDeadline(NamedTuple):
    """Deadline of a step. For an open step, `ended_on` is today."""

    step: Step
    due_on: date
    ended_on: date

    @property
    def is_missed(self) -> bool:
        return self.ended_on > self.due_on


def answered_in_time(units: Sequence[Unit], since: date, until: date) -> Mapping[int, UnitFigure]:
    """Return the share of reports due in the period that missed no deadline (微实事按时办结率), by unit id."""
    reports = [(unit_id, counted) for unit_id, counted in reports_due(since, until) if not counted.matter.is_direct]
    return _unit_figures(units, reports, until)


def reports_due(since: date, until: date) -> list[tuple[int, CountedMatter]]:
    """Return the reports that were due in the period, each after the id of its unit.

    Each report counts once (docs/rules.md#matters). Reports that were dropped or joined in time, and open reports that
    are not overdue, do not count.
    """
    is_done = and_(Step.done_on.is_not(None), Step.entry.in_(ENDING_LABELS), Step.due_on.between(since, until))
    is_waiting = and_(Step.entry == ANSWER, Step.done_on.is_(None), Matter.state == MatterState.OPEN)
    query = select(Matter, unit_id_on(until), Step).join(Step, Step.matter_id == Matter.id)
    query = query.where(Matter.track == Track.SMALL, Step.is_skipped.is_(False), or_(is_done, is_waiting))
    rows = db.session.execute(query.order_by(Matter.id, Step.entered_at.is_(None), Step.entered_at, Step.id))
    steps_by_report = grouped_rows(((matter, unit_id), step) for matter, unit_id, step in rows)
    judged = {key: _judge_report(key[0], steps, since, until) for key, steps in steps_by_report.items()}
    return [(unit_id, counted) for (_, unit_id), counted in judged.items() if counted]


def _judge_report(matter: Matter, steps: Sequence[Step], since: date, until: date) -> CountedMatter | None:
    """Judge a report by the steps that stop its deadlines, in the order of their entry; None if it does not count."""
    deadlines = [
        StepDeadline(step, due_on=step.due_on or matter.due_on, ended_on=counted_day(step, step.done_on or today()))
        for step in steps
    ]
    missed_deadlines = [deadline for deadline in deadlines if since <= deadline.due_on <= until and deadline.is_missed]
    is_answered = steps[-1].entry == ANSWER and steps[-1].done_on is not None
    if not missed_deadlines and not is_answered:
        return None
    step, due_on, ended_on = (missed_deadlines or deadlines)[-1]
    outcome = f"{day(ended_on)}{ENDING_LABELS[step.entry]}" if step.done_on else "还没有答复"
    holder_id = step.unit_id if step.done_on else matter.holder_id
    if missed_deadlines and holder_id:
        outcome += f"（{db.session.get_one(Unit, holder_id).short_name}承办）"
    return CountedMatter(matter, is_good=not missed_deadlines, reason=f"期限{day(due_on)}，{outcome}")


def complete_decisions(units: Sequence[Unit], since: date, until: date) -> Mapping[int, UnitFigure]:
    """Return the share of decisions finished in the period that omitted no step (四议两公开完整率), by unit id."""
    query = select(Matter, unit_id_on(until)).options(selectinload(Matter.steps)).order_by(Matter.id)
    query = query.where(
        Matter.track.in_(DECISION_TRACKS),
        Matter.state == MatterState.DONE,
        Matter.ended_on.between(since, until),
        Matter.is_direct.is_(False),
    )
    counted_matters = []
    for matter, unit_id in db.session.execute(query):
        omitted_steps = omitted_step_names(matter.track, matter.steps)
        completeness = f"缺：{'、'.join(omitted_steps)}" if omitted_steps else "步骤齐全"
        reason = f"{day(matter.ended_on or until)}办结，{completeness}"
        counted_matters.append((unit_id, CountedMatter(matter, is_good=not omitted_steps, reason=reason)))
    return _unit_figures(units, counted_matters, until)


def unit_id_on(on: date) -> ColumnElement[int]:
    """SQL: the unit whose matter this was on a day. Of the units that mergers took it from, two are known."""
    former_ids = select(Unit.id).where(Unit.ended_on >= on).correlate(None)
    first_id = Matter.former_unit_id
    second_id = select(Unit.successor_id).where(Unit.id == first_id).correlate(Matter).scalar_subquery()
    return case((first_id.in_(former_ids), first_id), (second_id.in_(former_ids), second_id), else_=Matter.unit_id)


def _unit_figures(
    units: Sequence[Unit], matters: Sequence[tuple[int, CountedMatter]], on: date
) -> Mapping[int, UnitFigure]:
    """Return the figure of each unit by its id, if it has any of these pairs of unit id and matter."""
    paths = paths_on(on)
    figures = {}
    for unit in units:
        unit_matters = [counted for unit_id, counted in matters if paths[unit_id].startswith(paths[unit.id])]
        if unit_matters:
            evidence = tuple(f"{counted.matter.code}：{counted.reason}" for counted in unit_matters)
            good = sum(counted.is_good for counted in unit_matters)
            figures[unit.id] = UnitFigure(good=good, total=len(unit_matters), evidence=evidence)
    return figures
