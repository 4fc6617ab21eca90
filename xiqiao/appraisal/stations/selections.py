"""Selections of a round's applications, which the dashboards count and the round's page lists."""

from collections.abc import Callable
from datetime import date

from sqlalchemy import Select, select

from xiqiao.accounts.grants.queries import units_with_staff
from xiqiao.accounts.models import Grant
from xiqiao.appraisal.models import StationState
from xiqiao.appraisal.policy import heads_village, reviewing_path
from xiqiao.core.authority import Person
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.labels import TownText
from xiqiao.core.roles import HEADS, Role
from xiqiao.core.storage.statements import built_once
from xiqiao.organisation.models import Unit

APPLICATION_SELECTION_LABELS = {"own": "待我审核", "unattended": "村（社区）没有人审核的", "town": TownText("待镇初审")}


def application_filter(name: str, person: Person) -> Callable[[StationState, Unit], bool]:
    """Return the test whether an application in this state, of this unit, is in the selection."""
    if name == "town":
        return lambda state, _unit: state is StationState.REVIEWED
    if name == "own":
        return lambda state, unit: state is StationState.APPLIED and heads_village(person, unit)
    paths = set(db.session.scalars(_paths_with_heads(today())))
    return lambda state, unit: state is StationState.APPLIED and reviewing_path(unit) not in paths


@built_once
def _paths_with_heads(on: date) -> Select[str]:
    """Select the paths of the units whose 书记 or 审核人 has an active account."""
    return select(Unit.path).where(Unit.id.in_(units_with_staff(on).where(Grant.role.in_([*map(Role, HEADS)]))))
