"""加分, 减分 and 一票否决 of the review meeting. They take effect in the next computation."""

from datetime import datetime
from decimal import Decimal

from sqlalchemy import select

from xiqiao.appraisal.models import Station
from xiqiao.appraisal.results.models import Adjustment, AdjustmentKind
from xiqiao.appraisal.results.review import refuse_unreviewable
from xiqiao.appraisal.rubrics.entries import refuse_off_step
from xiqiao.appraisal.rubrics.indicators import points_text
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken


def make_adjustment(
    station: Station,
    kind: AdjustmentKind,
    *,
    points: Decimal | None,
    reason: str,
    minute: str,
    indicator: Indicator | None = None,
    by: Person,
    at: datetime,
) -> Adjustment:
    """Register 加分, 减分 or 一票否决. Raises RuleBroken.

    `points` has no sign: the kind says whether it is added or deducted, and a veto ignores it. Under an `indicator`
    of the rubric, the points must also keep to that indicator's steps and maximum.
    """
    refuse_unreviewable(station.round)
    if kind is AdjustmentKind.VETO:
        points = Decimal(0)
    elif not points:
        raise RuleBroken("分值要大于 0。", "points")
    if points and indicator:
        _refuse_excess(points, kind, station=station, indicator=indicator)
    adjustment = Adjustment(
        station=station,
        indicator=indicator,
        kind=kind,
        points=points,
        reason=reason,
        minute=minute,
        by_name=by.name,
        at=at,
    )
    db.session.add(adjustment)
    db.session.flush()
    audit_log(
        "veto.made" if kind is AdjustmentKind.VETO else "adjustment.made",
        by=by,
        about=station,
        kind=kind.label,
        points=points_text(points),
        reason=reason,
        minute=minute,
    )
    return adjustment


def _refuse_excess(points: Decimal, kind: AdjustmentKind, *, station: Station, indicator: Indicator) -> None:
    """Refuse points that are off the indicator's steps, or bring the station's total above its maximum."""
    query = select(Adjustment.points).filter_by(station_id=station.id, indicator_id=indicator.id, withdrawn_at=None)
    registered = sum(db.session.scalars(query), Decimal(0))
    remaining = max(Decimal(0), indicator.most - registered)
    if points > remaining:
        so_far = f"，已经登记 {points_text(registered)} 分" if registered else ""
        raise RuleBroken(f"“{indicator.title}”最多 {points_text(indicator.most)} 分{so_far}。", "points")
    most_label = "加满" if kind is AdjustmentKind.BONUS else "减满"
    step = indicator.scale.per if indicator.scale.is_limit("per") else None
    try:
        refuse_off_step(points, step=step, most=remaining, points_label=kind.label, most_label=most_label)
    except ValueError as error:
        raise RuleBroken(str(error), "points") from error


def withdraw_adjustment(adjustment: Adjustment, reason: str, *, by: Person, at: datetime) -> None:
    """Mark an adjustment as withdrawn. Raises RuleBroken."""
    refuse_unreviewable(adjustment.station.round)
    if adjustment.withdrawn_at is not None:
        raise RuleBroken("这一项已经撤销。")
    adjustment.withdrawn_reason = reason
    adjustment.withdrawn_at = at
    audit_log(
        "veto.withdrawn" if adjustment.kind is AdjustmentKind.VETO else "adjustment.withdrawn",
        by=by,
        about=adjustment.station,
        kind=adjustment.kind.label,
        points=points_text(adjustment.points),
        reason=adjustment.withdrawn_reason,
    )
