"""Hooks by which features that this package may not import follow a place's new name or unit."""

from collections.abc import Callable

from xiqiao.core.authority import Person
from xiqiao.resources.models import Place

_hooks: list[Callable[[Place, Person | None], None]] = []


def register_place_hook(hook: Callable[[Place, Person | None], None]) -> None:
    if hook not in _hooks:  # a process may create several applications
        _hooks.append(hook)


def run_place_hooks(place: Place, by: Person | None) -> None:
    for hook in _hooks:
        hook(place, by)
