"""Aliases for the import paths and names of earlier releases. They serve other programs; this one uses none.

Each line of names.txt has a former path and the present one:

    package.old_module package.new_module
    package.module:old_name package.new_module:new_name

A name is listed under the present path of the module that had it. Where a module became a folder, the folder offers
the names of its successor. A successor is imported only when an import would otherwise fail.

The modules that the table names get `missing_attribute` as a fallback. So do packages, whose modules were once
attributes without an import. Every other module is loaded by Python's own loader, unchanged.
"""

import sys
from collections.abc import Sequence
from functools import cache, partial
from importlib import import_module
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from importlib.util import find_spec
from pathlib import Path
from pkgutil import resolve_name
from types import ModuleType
from typing import Any


@cache
def successors() -> dict[str, str]:
    """Return the table: the present path for each former one."""
    lines = Path(__file__).with_name("names.txt").read_text("utf-8").splitlines()
    return dict(line.split() for line in lines)


@cache
def _listed_modules() -> frozenset[str]:
    return frozenset(former.partition(":")[0] for former in successors())


def _names_for_star(module: str) -> list[str]:
    """Return the present and former names for `import *`; nothing if the table does not concern the module."""
    present = successors().get(module, module)
    former = [key.partition(":")[2] for key in successors() if key.startswith((f"{module}:", f"{present}:"))]
    if present == module and not former:
        return []
    return [key for key in vars(import_module(present)) if not key.startswith("_")] + former


def missing_attribute(module: str, name: str) -> Any:
    """Return what a module offered under this name in an earlier release, or raise AttributeError."""
    if name == "__all__" and (names := _names_for_star(module)):
        return names
    if not name.startswith("_"):
        # `import xiqiao` used to load all modules, and so each was an attribute of its package.
        if hasattr(sys.modules[module], "__path__") and find_spec(f"{module}.{name}"):
            return import_module(f"{module}.{name}")
        if present := successors().get(f"{module}:{name}"):
            return resolve_name(present)
        if present := successors().get(module):
            return getattr(import_module(present), name)
    raise AttributeError(f"module {module!r} has no attribute {name!r}")


class _FallbackLoader(SourceFileLoader):
    """Loader of a package or a listed module. It makes `missing_attribute` the module's `__getattr__` (PEP 562)."""

    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        vars(module).setdefault("__getattr__", partial(missing_attribute, module.__name__))


class _AliasLoader(Loader):
    """Loader of a former path. It yields the successor itself, so that both paths name one module."""

    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = import_module(successors()[module.__name__])


class _Finder(MetaPathFinder):
    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        if not name.startswith("xiqiao."):
            return None
        spec = PathFinder.find_spec(name, path, target)
        if spec and isinstance(spec.loader, SourceFileLoader):
            if spec.submodule_search_locations or name in _listed_modules():
                spec.loader = _FallbackLoader(name, spec.loader.path)
            return spec
        # A spec without a loader is a folder that an upgrade left behind, with nothing but compiled files in it.
        if (spec is None or spec.loader is None) and name in successors():
            return ModuleSpec(name, _AliasLoader())
        return spec


def install_aliases() -> None:
    sys.meta_path.insert(0, _Finder())
