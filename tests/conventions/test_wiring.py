"""A module of views owns its blueprint, and `init_app` of a `wiring.py` calls the registries."""

import ast
import re
import sys

from flask import Blueprint

from tests.conventions.sources import MODULES, name_of, parsed
from xiqiao.app import create_app
from xiqiao.core import dashboard
from xiqiao.core.storage import undo
from xiqiao.meetings.attendance.arrivals import closed_head_counts, marks_without_arrival


def test_each_views_module_uses_only_its_own_blueprints_and_a_sole_one_is_named_bp(app):
    for path in (path for path in MODULES if path.stem.endswith("views")):
        source = path.read_text("utf-8")
        own = set(re.findall(r"^(\w+) = Blueprint\(", source, re.M))
        with_routes = set(re.findall(r"^@([\w.]+)\.(?:route|get|post)\(", source, re.M))
        visible = {name for name, value in vars(sys.modules[name_of(path)]).items() if isinstance(value, Blueprint)}
        assert with_routes | visible == own, path
        assert own == {"bp"} or len(own) > 1, path


def test_no_module_registers_anything_at_import_time():
    assert not [
        f"{name_of(path)}:{statement.lineno}"
        for path in MODULES
        for statement in parsed(path).body
        if isinstance(statement, ast.Expr | ast.For)
        if re.search(r"\b(register(_\w+)?|guard_undo|implement)\(", ast.unparse(statement))
    ]


def test_creating_a_second_app_does_not_duplicate_todo_sources_or_undo_guards(app):
    create_app(app.config["SETTINGS"])
    modules = [vars(module) for name, module in sys.modules.items() if name.startswith("xiqiao.")]
    for name, registered in (
        ("TODO_SOURCES", dashboard._sources),
        ("UNDO_GUARDS", list(dict.fromkeys(query for _, query in undo._guards))),  # a query may guard several tables
    ):
        declared = {entry for module in modules for entry in module.get(name, ())}
        if name == "UNDO_GUARDS":  # these two join relationships, so they are built after all models are loaded
            declared |= {marks_without_arrival(), closed_head_counts()}
        assert set(registered) == declared
        assert len(registered) == len(set(registered)) > 0
