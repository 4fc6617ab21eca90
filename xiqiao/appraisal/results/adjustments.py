"""加分, 减分 and 一票否决 of the review meeting. They take effect in the next computation."""

from collections.abc import Collection
from datetime import datetime
from decimal import Decimal

from sqlalchemy import select

from xiqiao.appraisal.models import Round, Station
from xiqiao.appraisal.results.models import Adjustment, AdjustmentKind
from xiqiao.appraisal.results.queries import adjustments_of
from xiqiao.appraisal.results.review import refuse_unreviewable
from xiqiao.appraisal.rubrics.entries import refuse_off_step
from xiqiao.appraisal.rubrics.indicators import points_text
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.rubrics.parts import full_points
from xiqiao.appraisal.sheets.queries import indicators_of
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.display.formatting import first_five
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text.lists import grouped_rows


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
    of the rubric, the points must also keep to its steps and maximum. The station reads the reason on its 反馈单.
    """
    _refuse_closed(station.round, is_of_table=indicator is not None)
    if kind is AdjustmentKind.VETO:
        points = Decimal(0)
    elif not points:
        raise RuleBroken("分值要大于 0。", "points")
    if points and indicator:
        _refuse_excess(points, kind, station=station, indicator=indicator)
    elif points and points > (most := full_points(indicators_of(station.round))):
        raise RuleBroken(f"分值不能超过满分 {points_text(most)} 分。", "points")
    adjustment = Adjustment(
        station=station,
        indicator=indicator,
        kind=kind,
        points=points,
        reason=reason,
        minute=minute,
        is_reason_shown=True,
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


def _refuse_closed(round_: Round, *, is_of_table: bool) -> None:
    """Refuse outside the review. The table's own lines can already be entered while judges score."""
    if not (is_of_table and round_.switches.scores):
        refuse_unreviewable(round_)


def over_limit_text(round_: Round, station_ids: Collection[int]) -> str:
    """Name the given stations whose 加分 or 减分 exceed the round's limit; "" if all count in full."""
    counted = [
        adjustment
        for adjustment in adjustments_of(round_.id)
        if adjustment.station_id in station_ids and adjustment.withdrawn_at is None
    ]
    sentences = []
    for kind, cap in ((AdjustmentKind.BONUS, round_.rules.bonus_cap), (AdjustmentKind.MALUS, round_.rules.malus_cap)):
        points = grouped_rows((entry.station, entry.points) for entry in counted if entry.kind is kind)
        if names := [station.name for station, parts in points.items() if sum(parts) > cap]:
            sentences.append(f"{first_five(names)}的{kind.label}超过这一轮的上限，只计 {points_text(cap)} 分。")
    return "".join(sentences)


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
    _refuse_closed(adjustment.station.round, is_of_table=adjustment.indicator_id is not None)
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
