"""Our regular expressions must behave the same on every supported version of Python."""

import ast
import re

from tests.conventions.sources import MODULES, name_of, nodes

POSSESSIVE_GROUP = re.compile(r"(?<!\\)\)(?:[*+?]|\{[\d,]+\})\+")


def test_no_regex_uses_possessive_groups_which_are_buggy_in_python_3_11_2():
    texts = ((path, node) for path in MODULES for node in nodes(path) if isinstance(node, ast.Constant))
    assert [f"{name_of(path)}:{node.lineno}" for path, node in texts if POSSESSIVE_GROUP.search(str(node.value))] == []
