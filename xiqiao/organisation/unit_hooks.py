"""Hooks by which other features take part when a unit ends, merges or becomes 功能型."""

from datetime import date

from xiqiao.core.authority import Person
from xiqiao.organisation.models import Unit


class UnitHooks:
    """Base of hooks. A feature overrides the methods that concern its rows at a unit."""

    def why_not_end(self, unit: Unit, on: date) -> str | None:
        """Return why the feature's rows prevent ending the unit with `on` as its last day, or None."""
        return None

    def why_not_functional(self, unit: Unit, since: date) -> str | None:
        """Return why the feature's rows prevent making the branch 功能型 from that day on, or None."""
        return None

    def hand_on(self, unit: Unit, successor: Unit, on: date, basis: str, by: Person) -> None:
        """Give the rows of a merged unit to its successor, from `on`, the first day without the unit."""

    def end(self, unit: Unit, on: date, reason: str) -> None:
        """End the rows that stay at a dissolved or merged unit, with `on` as their last day."""


#: Hooks by class name, so that a second application in one process replaces them.
HOOKS: dict[str, UnitHooks] = {}


def register_unit_hooks(hooks: UnitHooks) -> None:
    HOOKS[type(hooks).__name__] = hooks
