"""No relationship raises on a server; `lazy=EXPLICIT` does so only under strict loading."""

import ast

from tests.conventions.sources import MODULES, name_of, nodes


def is_raising(node):
    match node:
        case ast.Constant(value="raise" | "raise_on_sql"):
            return True
        case ast.Name(id="raiseload") | ast.Attribute(attr="raiseload") | ast.keyword(arg="raiseload"):
            return True
    return False


def test_only_the_shared_constant_names_a_loader_that_raises():
    assert [name_of(path) for path in MODULES for node in nodes(path) if is_raising(node)] == ["xiqiao.core.db"]
