"""Figures of matters for the appraisal.

The figures of a unit cover all units below it. Each figure has a list of the counted matters, without the words of
villagers. Direct reports do not count.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import and_, or_, select
from sqlalchemy.orm import joinedload, selectinload

from xiqiao.core.clock import today
from xiqiao.core.db import db, grouped_rows
from xiqiao.core.statements import Rows
from xiqiao.core.text import day
from xiqiao.matters.deadlines import counted_day
from xiqiao.matters.models import ACCEPT, ANSWER, Matter, MatterState, Step, Track
from xiqiao.matters.steps import MatterEvent, omissions
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import ids_inside

#: By id of the unit: the number of good matters, the number of all, and a line about each.
MatterFigures = Mapping[int, tuple[int, int, tuple[str, ...]]]
#: Steps and events that end the deadline of an answer.
ENDS = {ACCEPT: "受理", ANSWER: "答复", MatterEvent.DROPPED.value: "不再办理", MatterEvent.JOINED.value: "合并办理"}


class CountedMatter(NamedTuple):
    """Matter that counts for a figure. `reason`: why it is good or not, in words."""

    matter: Matter
    is_good: bool
    reason: str


class StepDeadline(NamedTuple):
    """Deadline of a step. `ended_on`: the day on which it was done, or today."""

    step: Step
    due_on: date
    ended_on: date


def answered_in_time(units: Sequence[Unit], since: date, until: date) -> MatterFigures:
    """Count the reports that had to be answered in that time, and those that missed no deadline (微实事按时办结率).

    Each counts once (docs/rules.md#matters). A report that was dropped or joined in time does not count, nor one
    that still has time.
    """
    is_done = and_(Step.done_on.is_not(None), Step.entry.in_(ENDS), Step.due_on.between(since, until))
    is_waiting = and_(Step.entry == ANSWER, Step.done_on.is_(None), Matter.state == MatterState.OPEN)
    query = select(Matter, Step).join(Step, Step.matter_id == Matter.id)
    query = query.where(Matter.track == Track.SMALL, Step.is_skipped.is_(False), or_(is_done, is_waiting))
    in_order = _in_units(query, units).order_by(Step.entered_at.is_(None), Step.entered_at, Step.id)
    counted_matters = []
    for matter, steps in grouped_rows(db.session.execute(in_order)).items():
        deadlines = [
            StepDeadline(step, due_on=step.due_on or matter.due_on, ended_on=counted_day(step, step.done_on or today()))
            for step in steps
        ]
        missed_deadlines = [line for line in deadlines if since <= line.due_on <= until and line.ended_on > line.due_on]
        is_answered = steps[-1].entry == ANSWER and steps[-1].done_on is not None
        if missed_deadlines or is_answered:
            step, due_on, ended_on = (missed_deadlines or deadlines)[-1]
            outcome = f"{day(ended_on)}{ENDS[step.entry]}" if step.done_on else "还没有答复"
            counted_matters.append(
                CountedMatter(matter, is_good=not missed_deadlines, reason=f"期限{day(due_on)}，{outcome}")
            )
    return _unit_figures(units, counted_matters)


def complete_decisions(units: Sequence[Unit], since: date, until: date) -> MatterFigures:
    """Count the decisions that were finished in that time, and those that left out nothing (四议两公开完整率)."""
    query = select(Matter).options(selectinload(Matter.steps))
    query = query.where(
        Matter.track.in_((Track.VILLAGE, Track.COOPERATIVE)),
        Matter.state == MatterState.DONE,
        Matter.ended_on.between(since, until),
    )
    counted_matters = []
    for matter in db.session.scalars(_in_units(query, units)):
        left_out = omissions(matter.track, matter.steps)
        completeness = f"缺：{'、'.join(left_out)}" if left_out else "步骤齐全"
        counted_matters.append(
            CountedMatter(matter, is_good=not left_out, reason=f"{day(matter.ended_on)}办结，{completeness}")
        )
    return _unit_figures(units, counted_matters)


def _in_units(query: Rows, units: Sequence[Unit]) -> Rows:
    """Restrict a query to the matters of these units and those below, and load their units."""
    unit_ids = ids_inside([unit.path for unit in units])
    query = query.where(Matter.unit_id.in_(unit_ids), Matter.is_direct.is_(False))
    return query.options(joinedload(Matter.unit)).order_by(Matter.id)


def _unit_figures(units: Sequence[Unit], matters: Sequence[CountedMatter]) -> MatterFigures:
    """Return the figures of the units at or below which a matter counts."""
    figures = {}
    for unit in units:
        unit_matters = [line for line in matters if line.matter.unit.path.startswith(unit.path)]
        if unit_matters:
            lines = tuple(f"{line.matter.code}：{line.reason}" for line in unit_matters)
            figures[unit.id] = (sum(line.is_good for line in unit_matters), len(unit_matters), lines)
    return figures
