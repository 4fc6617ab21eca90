"""The holder (承办单位) of a matter: which unit does a step, who acts for it, and to whom the matter can go.

A direct report (直接交镇) is one that its reporter sent straight to the town. No unit of the village that it is about
may hold it.
"""

from sqlalchemy import select

from xiqiao.accounts.grants.queries import units_with_staff
from xiqiao.core.authority import Person, holds_any
from xiqiao.core.clock import today
from xiqiao.core.db import db, once_a_transaction
from xiqiao.core.roles import LOCAL, OFFICE
from xiqiao.matters.models import Level, Matter, Step
from xiqiao.organisation.models import Unit, first_level_of
from xiqiao.organisation.queries import all_units, children, present_unit, town, village_of, villages

#: Depth of the units directly below the town.
VILLAGE_DEPTH = 1


def holder_at(step: Step, matter: Matter) -> Unit:
    """Return the unit that held the matter at this step, or its successor; the present holder if none is stored."""
    return present_unit(db.session.get_one(Unit, step.unit_id)) if step.unit_id else matter.holder


def handling_unit(matter: Matter) -> Unit:
    """Return the unit that answers the matter: its holder, or after a join, the holder of the other report.

    A direct report (直接交镇) always keeps its own holder.
    """
    if matter.joined_to_id is None or matter.is_direct:
        return matter.holder
    return db.session.get_one(Unit, db.session.get_one(Matter, matter.joined_to_id).holder_id)


def acting_unit(unit: Unit) -> Unit:
    """Return the unit whose staff act for this one: the nearest with staff from it upwards, or else the town."""
    unit = present_unit(unit)
    staffed_ids = once_a_transaction("units_with_staff", lambda: set(db.session.scalars(units_with_staff(today()))))
    while unit.id not in staffed_ids and unit.parent_id is not None:
        unit = db.session.get_one(Unit, unit.parent_id)
    return unit


def author_unit_name(person: Person | None, unit: Unit) -> str:
    """Return the name of the unit in whose name the person enters a step at `unit`.

    This is the lowest unit, from `unit` upwards, at which the person is staff. Without one it is 党建办 for the office,
    and "" for anybody else, such as a reporter.
    """
    paths = [path for path in person.reach(*LOCAL) if unit.path.startswith(path)] if person else []
    if paths:
        return db.session.scalars(select(Unit.short_name).where(Unit.path == max(paths, key=len))).one()
    return "党建办" if person and holds_any(person, OFFICE) else ""


def units_to_hand_to(matter: Matter) -> list[Unit]:
    """Return the choices for 交办: the holder's direct subunits and all villages, if they have staff, and the town.

    The holder itself is left out, and so is the village from which a direct report is hidden.
    """
    subunits = [unit for unit, _ in children(matter.holder)]
    units = dict.fromkeys([*subunits, *db.session.scalars(villages())])
    staffed_ids = set(db.session.scalars(units_with_staff(today())))
    staffed_units = [unit for unit in units if unit.id in staffed_ids and not matter.is_hidden_from(unit)]
    return [unit for unit in (*staffed_units, town()) if unit and unit != matter.holder]


def units_to_make_responsible(project: Matter) -> list[Unit]:
    """Return the choices of 责任单位: the town, the units directly below it, and the project's own units."""
    units = db.session.scalars(all_units())
    return [unit for unit in units if unit.depth <= VILLAGE_DEPTH or unit in (project.unit, project.responsible)]


def keep_direct_report_from_village(matter: Matter, *, future_unit: Unit | None = None) -> None:
    """Make the town the holder of a direct report whose holder has come into the village that may not see it.

    A merger of units can cause this. Other matters are not changed. `future_unit` stands for the matter's unit while
    that is being merged and its successor is not stored yet.
    """
    village_path = first_level_of((future_unit or present_unit(matter.unit)).path)
    if matter.is_direct and village_path and first_level_of(matter.holder.path) == village_path:
        matter.holder = town() or matter.holder


def unit_at_level(matter: Matter, level: Level) -> Unit:
    """Return the unit that does the steps of this level.

    The town does the steps of a direct report, except those of the holder that it has chosen. The steps of the
    village follow the holder, so that a village to which a report was handed also calls the reporter.
    """
    if level is Level.HOLDER:
        return matter.responsible or matter.holder
    if matter.is_direct or level is Level.TOWN:
        return town() or matter.unit
    if level is Level.UNIT:
        return matter.unit
    is_held_by_town = not first_level_of(matter.holder.path)
    return village_of(matter.unit if is_held_by_town else matter.holder)
