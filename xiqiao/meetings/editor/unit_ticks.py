"""The choices of the field 单位 in the form that begins a record."""

from collections.abc import Sequence

from xiqiao.accounts.grants.queries import serves_several_branches
from xiqiao.accounts.models import Account
from xiqiao.calendar.events.queries import units_to_join
from xiqiao.core.authority import Person, holds_any, verdict
from xiqiao.core.db import db
from xiqiao.core.fields import choices
from xiqiao.core.roles import LOCAL, OFFICE
from xiqiao.meetings.editor.start_form import StartForm
from xiqiao.meetings.unit_queries import names_looked_after
from xiqiao.organisation.models import Unit, UnitKind
from xiqiao.organisation.queries import all_units, is_inside
from xiqiao.organisation.unit_choice import unit_choices

#: Choice that stands for all branches of the village. No unit has this id.
_ALL_BRANCHES = 0


def units_kept_by(account: Account) -> list[Unit]:
    """Return the units of somebody who looks after a branch and another unit, branches first; else none."""
    if holds_any(account, OFFICE) or not serves_several_branches(account):
        return []
    own_units = all_units().where(is_inside(account.reach(*LOCAL)), Unit.kind != UnitKind.PARTY_GROUP)
    units = sorted(db.session.scalars(own_units), key=lambda unit: not unit.is_branch)
    own_ids = names_looked_after(account)
    return units if len(units) > 1 and any(unit.is_branch and unit.id in own_ids for unit in units) else []


def offer_units(form: StartForm, units: Sequence[Unit], person: Person) -> None:
    """Offer these units, and those below and beside them that may hold a joint meeting with them."""
    form.units.choices = unit_choices(_with_partners(units, person))


def offer_kept_units(form: StartForm, kept_units: Sequence[Unit], named_units: Sequence[Unit], person: Person) -> None:
    """Offer the person's own units in sight, with one tick for all branches of a village, and the others folded."""
    highest = [unit for unit in kept_units if all(other.id != unit.parent_id for other in kept_units)]
    partners = _with_partners([*named_units, *highest], person)
    form.units.choices = unit_choices(dict.fromkeys([*kept_units, *partners]))
    form.units.description = ""
    form.shown_unit_count = len(kept_units)
    branch_ids = [unit.id for unit in kept_units if unit.is_branch and not unit.is_functional]
    if len(highest) == 1 and len(branch_ids) > 1:
        position = sum(unit.is_branch for unit in kept_units)
        form.units.choices[position:position] = choices([(_ALL_BRANCHES, f"{len(branch_ids)} 个支部一起开")])
        form.shown_unit_count += 1
        if _ALL_BRANCHES in (form.units.data or ()):
            form.units.data = sorted({*form.units.data, *branch_ids} - {_ALL_BRANCHES})


def _with_partners(units: Sequence[Unit], person: Person) -> list[Unit]:
    offered_units = dict.fromkeys(units)
    for unit in units:
        units_below, neighbours = units_to_join(unit)
        offered_units |= dict.fromkeys([*units_below, *neighbours])
    return [unit for unit in offered_units if verdict("sit_together_with", person, unit)]
