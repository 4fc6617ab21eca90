"""Units that a list still names although they have merged into others."""

from datetime import date
from typing import NamedTuple

from sqlalchemy import select

from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.organisation.higher_column import find_higher
from xiqiao.organisation.listed_units import ListedUnits
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import successors_of


class Merger(NamedTuple):
    #: Last day of the merged unit.
    ended_on: date
    #: Present unit that has its members, perhaps after further mergers.
    successor: Unit

    @property
    def text(self) -> str:
        name = self.successor.short_name
        return (
            f"这个单位已经并入{name}，{day(self.ended_on)}是它的最后一天。"
            f"是表里还没有改的，请在“就是已有的单位”里选{self.successor.name}，这些行就记到{name}；不填就重新设立。"
        )


class MergedUnits:
    """Index of merged units by name. It includes the present units, since a name may begin with that of a parent."""

    def __init__(self, present_units: ListedUnits) -> None:
        ended_units = db.session.scalars(select(Unit).where(Unit.ended_on.is_not(None))).all()
        self._units = ListedUnits([*present_units.by_id.values(), *ended_units] if ended_units else [])

    def find(self, name: str, *, higher_name: str) -> Merger | None:
        """Return the last day and the present successor of the merged unit with this name; None if there is none.

        If `higher_name` is a known village or parent, only the units below it count. Namesakes with different parents,
        or a last successor that has ended too, give None.
        """
        higher_unit = find_higher(higher_name, self._units) if higher_name else None
        units = self._units.find(name, _has_merged, below=higher_unit).units
        if len({unit.parent_id for unit in units}) != 1:  # none, or namesakes in several villages
            return None
        unit = max(units, key=lambda unit: unit.id)  # it may have been established again, and merged again
        successor = successors_of(unit)[-1]
        return Merger(unit.ended_on, successor) if unit.ended_on and successor.ended_on is None else None


def _has_merged(unit: Unit) -> bool:
    return unit.successor_id is not None
