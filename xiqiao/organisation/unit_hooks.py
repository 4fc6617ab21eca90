"""Hooks by which other features take part when a unit is established, ends, merges or becomes 功能型."""

from collections.abc import Collection, Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack, contextmanager, nullcontext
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

    def watch_merger(self, unit: Unit, successor: Unit, by: Person, *, is_undo: bool) -> AbstractContextManager[None]:
        """Return a context around a whole merger or its undo, to compare the states before and after all hooks."""
        return nullcontext()

    def end(self, unit: Unit, on: date, reason: str) -> None:
        """End the rows that stay at a dissolved or merged unit, with `on` as their last day."""

    def has_members(self, unit: Unit) -> bool:
        """Return whether anybody's 组织关系 is or was at the unit."""
        return False

    def has_records(self, unit: Unit) -> bool:
        """Return whether the unit, or one below it, has the record of a meeting."""
        return False

    def follow_tree(self, by: Person | None) -> None:
        """Adapt the feature's rows after units were established, changed, moved or ended."""

    def new_branches_text(self, parents: Collection[Unit]) -> str:
        """Return a sentence for a preview about what `follow_tree` gives to new branches below these units, or ""."""
        return ""

    def why_not_release(self, units: Sequence[Unit]) -> list[str]:
        """Return a sentence for each row from `follow_tree` that people have used since."""
        return []

    def release(self, units: Sequence[Unit], by: Person) -> None:
        """Delete the rows that `follow_tree` gave to these units, whose import is undone."""


#: Hooks by class name, so that a second application in one process replaces them.
HOOKS: dict[str, UnitHooks] = {}


def register_unit_hooks(hooks: UnitHooks) -> None:
    HOOKS[type(hooks).__name__] = hooks


def follow_tree(by: Person | None) -> None:
    """Let all features follow the changed tree. Call it once after an act, however many units that changed."""
    for hooks in HOOKS.values():
        hooks.follow_tree(by)


@contextmanager
def watching_merger(unit: Unit, successor: Unit | None, by: Person, *, is_undo: bool = False) -> Iterator[None]:
    """Enter `watch_merger` of all features. Without a successor there is no merger to watch."""
    with ExitStack() as stack:
        if successor:
            for hooks in HOOKS.values():
                stack.enter_context(hooks.watch_merger(unit, successor, by, is_undo=is_undo))
        yield


def new_branches_text(parents: Collection[Unit]) -> str:
    return "".join(hooks.new_branches_text(parents) for hooks in HOOKS.values())


def has_members(unit: Unit) -> bool:
    return any(hooks.has_members(unit) for hooks in HOOKS.values())


def has_records(unit: Unit) -> bool:
    return any(hooks.has_records(unit) for hooks in HOOKS.values())


def why_not_release(units: Sequence[Unit]) -> list[str]:
    return [sentence for hooks in HOOKS.values() for sentence in hooks.why_not_release(units)]


def release_units(units: Sequence[Unit], by: Person) -> None:
    for hooks in HOOKS.values():
        hooks.release(units, by)
