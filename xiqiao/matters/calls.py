"""Calls that reporters were promised: who still waits for one, and what ends the wait.

A reporter is promised a call if she left a phone number and has no account.
"""

from datetime import datetime

from sqlalchemy import ColumnElement, and_, exists, func, or_, select, update
from sqlalchemy.orm import aliased

from xiqiao.core.db import db
from xiqiao.matters.models import ANSWER, Matter, Report, Step
from xiqiao.matters.steps import MatterEvent


def _awaits_call() -> ColumnElement[bool]:
    """Return the condition that the matter answers the report, whose reporter has not heard its latest result."""
    joined = aliased(Matter)
    joined_ids = select(joined.id).where(joined.joined_to_id == Matter.id).correlate(Matter)
    result = aliased(Step)
    is_result = result.entry.in_((ANSWER, MatterEvent.DROPPED.value))
    result_at = select(func.max(result.entered_at)).where(result.matter_id == Matter.id, is_result).correlate(Matter)
    return and_(
        or_(Report.matter_id == Matter.id, Report.matter_id.in_(joined_ids)),
        Report.phone != "",
        Report.account_id.is_(None),
        or_(Report.told_at.is_(None), Report.told_at < result_at.scalar_subquery()),
    )


def needs_call() -> ColumnElement[bool]:
    """Return the condition that a reporter of the matter, or of one that was joined to it, waits for her call."""
    return exists().where(_awaits_call()).correlate(Matter)


def reports_to_call(matter: Matter) -> list[Report]:
    """Return the reports whose reporters wait for a call about this matter."""
    reports = select(Report).join(Matter, _awaits_call()).where(Matter.id == matter.id)
    return list(db.session.scalars(reports.order_by(Report.matter_id)))


def note_call(matter: Matter, at: datetime) -> None:
    """Store that staff have called the reporters, or have given up trying. One entry covers all of them."""
    for report in reports_to_call(matter):
        report.told_at = at


def take_back_call(matter: Matter, at: datetime | None) -> None:
    """Let the reporters wait again whose wait was ended by the entry that was made at this time."""
    group_ids = select(Matter.id).where(or_(Matter.id == matter.id, Matter.joined_to_id == matter.id))
    db.session.execute(update(Report).where(Report.matter_id.in_(group_ids), Report.told_at == at).values(told_at=None))
