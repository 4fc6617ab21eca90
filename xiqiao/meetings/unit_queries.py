"""Queries for the units that the pages of records and duties offer or name."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date

from sqlalchemy import Select, exists, func, or_, select

from xiqiao.accounts.grants.queries import local_units_looked_after, serves_several_branches
from xiqiao.accounts.models import Account
from xiqiao.core.authority import Person, holds_any
from xiqiao.core.clock import today
from xiqiao.core.db import db, once_a_transaction
from xiqiao.core.roles import BRANCH, LOCAL, TOWN_READERS
from xiqiao.core.storage.cache import cached
from xiqiao.core.storage.statements import built_once
from xiqiao.core.storage.tree_order import tree_order
from xiqiao.meetings.models import Meeting, MeetingState
from xiqiao.members.models import Fact
from xiqiao.organisation.models import BRANCH_FORMS, Unit, UnitForm
from xiqiao.organisation.queries import all_units, is_inside


def units_even_if_ended(unit_ids: Collection[int]) -> Sequence[Unit]:
    """Return these units in the order of the tree; also ended ones, since their meetings may be entered late."""
    return db.session.scalars(select(Unit).where(Unit.id.in_(unit_ids)).order_by(tree_order(Unit.path))).all()


def existing_units_at(paths: Collection[str]) -> Sequence[Unit]:
    """Return the units with exactly these paths, without ended ones."""
    return db.session.scalars(all_units().where(Unit.path.in_(paths))).all()


def units_of_roles(person: Person) -> Sequence[Unit]:
    """Return the units at which a person holds a role. For the office and its readers this is the town."""
    is_of_town = holds_any(person, TOWN_READERS)
    is_own = Unit.parent_id.is_(None) if is_of_town else Unit.path.in_(person.reach(*LOCAL))
    return db.session.scalars(select(Unit).where(is_own).order_by(tree_order(Unit.path))).all()


def served_paths(account: Account) -> list[str]:
    """Return the paths of the branches for which this person works, or else of the units above branches."""
    return account.reach(*BRANCH) or account.reach(*LOCAL)


def only_branch(account: Account) -> Unit | None:
    """Return the branch of a person who works for a single one; else None."""
    paths = served_paths(account)
    if len(paths) != 1:
        return None
    unit = next(grant.unit for grant in account.effective if grant.unit.path == paths[0])
    return unit if unit.form in BRANCH_FORMS else None


def names_looked_after(account: Account) -> Mapping[int, str]:
    """Map the ids of `local_units_looked_after` to their short names; empty for the staff of a single branch."""
    if not serves_several_branches(account):
        return {}
    statement = _names_looked_after(account, today())
    return once_a_transaction(f"names_looked_after {account.id}", lambda: dict(db.session.execute(statement).all()))


@built_once
def _names_looked_after(person: Person, on: date) -> Select[int, str]:
    return select(Unit.id, Unit.short_name).where(Unit.id.in_(local_units_looked_after(person, on)))


def names_below(unit: Unit) -> dict[str, str]:
    """Map the paths of the children of a unit to their short names."""
    return dict(db.session.execute(select(Unit.path, Unit.short_name).where(Unit.parent_id == unit.id)).all())


def branches_not_enabled(unit: Unit) -> Sequence[str]:
    """Return the names of branches whose duties have not begun: the unit, those below it, or the branch of a group."""
    branches = select(Unit.short_name).where(
        or_(is_inside([unit.path]), Unit.id == unit.parent_id),
        Unit.form.in_(BRANCH_FORMS),
        ~Unit.is_functional,
        Unit.ended_on.is_(None),
        Unit.enabled_on.is_(None),
    )
    return db.session.scalars(branches.order_by(tree_order(Unit.path))).all()


def later_unit_ids(year: int) -> frozenset[int]:
    """Return the ids of the units that a past year leaves out, since they came later (docs/rules.md#the-year).

    Their states cannot tell: those of a unit that was entered without a 成立日期 reach back for ever.
    """
    return _ids_established_after(date(year, 12, 31)) if year < today().year else frozenset()


@cached(Unit, Fact, Meeting)
def _ids_established_after(day: date) -> frozenset[int]:
    was_town_in_use = select(Unit.id).where(Unit.enabled_on <= day).correlate(None).exists()
    is_undated = Unit.founded_on.is_(None) & Unit.form.in_((*BRANCH_FORMS, UnitForm.GROUP))
    unit_ids = select(Unit.id).where(
        (Unit.founded_on > day) | (is_undated & was_town_in_use),
        func.coalesce(Unit.enabled_on, Unit.founded_on) > day,
        ~exists().where(Fact.unit_id == Unit.id, Fact.since <= day, Fact.superseded_at.is_(None)),
        ~exists().where(Meeting.unit_id == Unit.id, Meeting.day <= day, Meeting.state != MeetingState.VOID),
    )
    return frozenset(db.session.scalars(unit_ids))


def is_branch_or_group(unit: Unit) -> bool:
    return unit.form in (*BRANCH_FORMS, UnitForm.GROUP)
