"""Warning for a party day that a village holds itself, which replaces none of its branches' own."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import contains_eager

from xiqiao.calendar.days.recurrence import last_day_of
from xiqiao.calendar.models import OPEN_STATES, PARTY_DAY, PUBLISHED_STATES, Event, Part
from xiqiao.core.db import db
from xiqiao.core.storage.tree_order import tree_order
from xiqiao.organisation.models import BRANCH_FORMS, Unit, UnitForm
from xiqiao.organisation.queries import is_inside


@dataclass(frozen=True)
class VillageDayWarning:
    text: str
    #: The branches' coming party days of that month, any of which can become the joint one.
    branch_days: Sequence[Event]


def village_day_warning(event: Event, at: datetime) -> VillageDayWarning | None:
    """Return the warning if a unit between town and branches plans a party day without a branch as holder."""
    unit = event.unit
    if unit.form not in (UnitForm.COMMITTEE, UnitForm.GENERAL_BRANCH) or unit.parent_id is None:
        return None
    is_party_day = event.state in OPEN_STATES and any(kind.key == PARTY_DAY for kind in event.kinds)
    if not is_party_day or any(holder.is_branch for holder in event.co_holders):
        return None
    is_recorded_by_branches = any(listener.is_branch for listener in event.units_as(Part.AUDIENCE))
    counting = "" if is_recorded_by_branches else "不计入任何支部的主题党日，也"
    in_month = Event.day.between(event.day.replace(day=1), last_day_of(event.day.year, event.day.month))
    branch_days = (
        select(Event)
        .join(Event.unit)
        .where(is_inside([unit.path]), Unit.form.in_(BRANCH_FORMS), in_month, Event.ends_at > at)
        .where(Event.state.in_(PUBLISHED_STATES), Event.is_of_kind(PARTY_DAY))
        .options(contains_eager(Event.unit))
        .order_by(tree_order(Unit.path), Event.day)
    )
    text = f"这一次由{unit.short_name}承办，{counting}不代替各支部自己的那一次。"
    return VillageDayWarning(text, db.session.scalars(branch_days).all())
