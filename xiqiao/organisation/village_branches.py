"""The one name for all branches of a village: 榕湾村各支部."""

from collections.abc import Collection, Iterable, Mapping
from datetime import date
from typing import NamedTuple

from sqlalchemy import select

from xiqiao.core.db import db, once_a_transaction
from xiqiao.core.storage.cache import cached
from xiqiao.core.text.lists import grouped_rows
from xiqiao.organisation.models import BRANCH_FORMS, VILLAGES, Unit, path_order


class _Branch(NamedTuple):
    id: int
    is_functional: bool
    since: date
    until: date


def all_branches_label(unit_ids: Collection[int], on: date) -> str:
    """Return 榕湾村各支部 if these are several and all the branches that a village has on that day; else "".

    A 功能型 branch may be missing, since its members belong to the others.
    """
    if len(unit_ids) < 2:
        return ""
    ids = set(unit_ids)
    for (_, name), branches in once_a_transaction("village_branches", _branches_by_village).items():
        needed = {branch.id for branch in branches if branch.since <= on <= branch.until and not branch.is_functional}
        if needed and needed <= ids <= {branch.id for branch in branches}:
            return f"{name}各支部"
    return ""


def units_text(units: Iterable[Unit], on: date) -> str:
    """Join the short names of the units, or name them as all branches of their village."""
    names = {unit.id: unit.short_name for unit in units}
    return all_branches_label(names, on) or "、".join(names.values())


@cached(Unit)
def _branches_by_village() -> Mapping[tuple[int, str], list[_Branch]]:
    """Group the branches by id and short name of their village."""
    columns = Unit.id, Unit.path, Unit.kind, Unit.form, Unit.short_name, Unit.is_functional
    units = db.session.execute(select(*columns, Unit.founded_on, Unit.ended_on)).all()
    villages = {unit.id: unit.short_name for unit in units if unit.kind in VILLAGES}
    return grouped_rows(
        (
            (key, villages[key]),
            _Branch(unit.id, unit.is_functional, unit.founded_on or date.min, unit.ended_on or date.max),
        )
        for unit in units
        if unit.form in BRANCH_FORMS
        for key in path_order(unit.path)[:-1]
        if key in villages
    )
