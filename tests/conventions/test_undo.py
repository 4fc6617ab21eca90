"""Every act that can be undone has a test with `assert_undo_restores` (`tests/support/undo.py`)."""

import ast
import re

from tests.conventions.sources import MODULES, name_of, parsed
from xiqiao.config import ROOT


def functions_that_remember():
    for path in MODULES:
        for function in parsed(path).body:
            if isinstance(function, ast.FunctionDef) and function.name != "undoable":
                names = {
                    node.func.id for node in ast.walk(function) if isinstance(getattr(node, "func", None), ast.Name)
                }
                if names & {"remembered", "undoable"}:
                    yield f"{name_of(path).removeprefix('xiqiao.')}.{function.name}"


def test_every_undoable_action_has_an_undo_test():
    sources = "".join(path.read_text("utf-8") for path in (ROOT / "tests").rglob("test_*.py"))
    assert set(functions_that_remember()) == set(re.findall(r'assert_undo_restores\(\s*"([\w.]+)"', sources))
