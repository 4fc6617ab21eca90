"""Warning for a party day that a village holds itself, which replaces none of its branches' own."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import Select, select
from sqlalchemy.orm import contains_eager

from xiqiao.calendar.days.recurrence import last_day_of
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.models import OPEN_STATES, PARTY_DAY, PUBLISHED_STATES, Event, EventUnit, Part
from xiqiao.core.db import db, rows_with_ids
from xiqiao.core.display.formatting import first_five
from xiqiao.core.storage.tree_order import tree_order
from xiqiao.organisation.models import BRANCH_FORMS, Unit, UnitForm
from xiqiao.organisation.queries import is_inside

_VILLAGE_FORMS = (UnitForm.COMMITTEE, UnitForm.GENERAL_BRANCH)
_COUNTS_FOR_NO_BRANCH = (
    "由{}承办的主题党日不计入任何支部，也不代替各支部自己的那一次。"
    "各支部一起办的，请修改一个支部的主题党日，在“联合承办”里勾选其他支部。"
)


@dataclass(frozen=True)
class VillageDayWarning:
    text: str
    #: The branches' coming party days of that month, any of which can become the joint one.
    branch_days: Sequence[Event]


def village_day_warning(event: Event, at: datetime) -> VillageDayWarning | None:
    """Return the warning if a unit between town and branches plans a party day without a branch as holder."""
    unit = event.unit
    if not _is_village(unit):
        return None
    is_party_day = event.state in OPEN_STATES and event.has_kind(PARTY_DAY)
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


def village_series_warning(series: Series) -> str:
    """Return the warning for a series of party days that count for no branch; else ""."""
    has_branches = series.is_for_all_branches or any(unit.is_branch for unit in series.audience_units)
    return _warning_text(series.units) if series.has_kind(PARTY_DAY) and not has_branches else ""


def village_drafts_warning(drafts: Select[Event]) -> str:
    """Return the warning if party days that count for no branch are among these drafts; else ""."""
    has_branches = Event.parts.any(EventUnit.unit.has(Unit.form.in_(BRANCH_FORMS)))
    party_days = drafts.where(Event.is_of_kind(PARTY_DAY), ~has_branches)
    holder_ids = set(db.session.scalars(party_days.with_only_columns(Event.unit_id)))
    return _warning_text(rows_with_ids(Unit, holder_ids))


def _warning_text(holders: Sequence[Unit]) -> str:
    names = [unit.short_name for unit in holders if _is_village(unit)]
    return _COUNTS_FOR_NO_BRANCH.format(first_five(names)) if names else ""


def _is_village(unit: Unit) -> bool:
    return unit.form in _VILLAGE_FORMS and unit.parent_id is not None
