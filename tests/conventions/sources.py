"""The modules of the program, parsed once for all tests of conventions."""

import ast
from functools import cache
from pathlib import Path

from xiqiao.config import ROOT

PACKAGE = ROOT / "xiqiao"


MODULES = sorted(path for path in PACKAGE.rglob("*.py") if "versions" not in path.parts)


def name_of(path: Path) -> str:
    parts = path.relative_to(ROOT).with_suffix("").parts
    return ".".join(parts[:-1] if parts[-1] == "__init__" else parts)


@cache
def parsed(path: Path) -> ast.Module:
    return ast.parse(path.read_text("utf-8"))


@cache
def nodes(path: Path) -> list[ast.AST]:
    """Return all syntax nodes of a file. They are cached, since walking all files takes a second."""
    return list(ast.walk(parsed(path)))


@cache
def imports(path: Path) -> set[str]:
    found = set()
    for node in nodes(path):
        if isinstance(node, ast.Import):
            found |= {alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom):
            assert node.level == 0, f"{path}: relative import"
            found |= {node.module or ""} | {f"{node.module}.{alias.name}" for alias in node.names}
    return found


def subclasses_of(base: type) -> set[type]:
    """Return the direct and indirect subclasses of `base`."""
    return {subclass for child in base.__subclasses__() for subclass in (child, *subclasses_of(child))}
