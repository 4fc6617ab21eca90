"""Units that handle matters."""

from sqlalchemy import Select, select

from xiqiao.accounts.grant_queries import units_with_staff
from xiqiao.accounts.roles import LOCAL, OFFICE
from xiqiao.core.authority import Person, holds_any
from xiqiao.core.clock import today
from xiqiao.core.db import db, once_a_transaction
from xiqiao.matters.models import Level, Matter, Step
from xiqiao.organisation.models import Unit, UnitKind, first_level_of
from xiqiao.organisation.queries import all_units, children, ids_inside, town


def successor_of(unit: Unit) -> Unit:
    """Return the unit if it still exists; otherwise its successor, or its parent if it has no successor."""
    while unit.ended_on is not None:
        unit = db.session.get_one(Unit, unit.successor_id or unit.parent_id)
    return unit


def public_phone(unit: Unit) -> str:
    """Return the public phone number of the unit, or else that of its village."""
    return unit.phone or village_of(unit).phone


def ids_in_village(branch: Unit | None) -> Select[int]:
    """Select the ids of all units of the village of this branch."""
    village = first_level_of(branch.path) if branch else ""
    return ids_inside([village] if village else [])


def holder_at(step: Step, matter: Matter) -> Unit:
    """Return the unit that held the matter at this step, or its successor."""
    return successor_of(db.session.get_one(Unit, step.unit_id)) if step.unit_id else matter.holder


def acting_unit(unit: Unit) -> Unit:
    """Return the nearest unit with staff, from this one upwards."""
    unit = successor_of(unit)
    staffed = once_a_transaction("units_with_staff", lambda: set(db.session.scalars(units_with_staff(today()))))
    while unit.id not in staffed and unit.parent_id is not None:
        unit = db.session.get_one(Unit, unit.parent_id)
    return unit


def working_unit_name(person: Person | None, unit: Unit) -> str:
    """Return the name of the unit for which the person acts at `unit`, or "" if the person is not staff there."""
    paths = [path for path in person.reach(*LOCAL) if unit.path.startswith(path)] if person else []
    if paths:
        return db.session.scalars(select(Unit.short_name).where(Unit.path == max(paths, key=len))).one()
    return "党建办" if person and holds_any(person, OFFICE) else ""


def village_of(unit: Unit) -> Unit:
    """Return the village or community of a unit, or the unit itself if it belongs to none."""
    return db.session.scalar(select(Unit).where(Unit.path == first_level_of(unit.path))) or unit


def villages() -> Select[Unit]:
    return all_units().where(Unit.kind.in_((UnitKind.VILLAGE, UnitKind.COMMUNITY)))


def units_to_hand_to(matter: Matter) -> list[Unit]:
    """Return the holder's direct subunits and all villages, if they have staff, and the town."""
    units = dict.fromkeys([*(unit for unit, _ in children(matter.holder)), *db.session.scalars(villages())])
    staffed_ids = set(db.session.scalars(units_with_staff(today())))
    staffed_units = [unit for unit in units if unit.id in staffed_ids and not matter.is_hidden_from(unit)]
    return [unit for unit in (*staffed_units, town()) if unit and unit != matter.holder]


def return_direct_to_town(matter: Matter, future_unit: Unit | None = None) -> None:
    """Give a direct report back to the town if a merger has put its holder in the village that may not see it.

    Pass `future_unit` while the matter's unit is being merged and its successor is not stored yet.
    """
    village = first_level_of((future_unit or successor_of(matter.unit)).path)
    if matter.is_direct and village and first_level_of(matter.holder.path) == village:
        matter.holder = town() or matter.holder


def unit_for(matter: Matter, level: Level) -> Unit:
    """Return the unit that does the steps of this level.

    A direct report stays with the town until the town hands it over. If a report was handed to another village, that
    village also calls the reporter.
    """
    if level is Level.HOLDER:
        return matter.responsible or matter.holder
    if matter.is_direct or level is Level.TOWN:
        return town() or matter.unit
    if level is Level.UNIT:
        return matter.unit
    return village_of(matter.holder if first_level_of(matter.holder.path) else matter.unit)
