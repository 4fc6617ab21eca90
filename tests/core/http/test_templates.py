"""A program that runs keeps the templates that it came with, and a cell in place is the one that the macro makes."""

import shutil

from tests import engines
from xiqiao.config import ROOT

CELLS = (
    'cell("<单位>")',
    'cell("单位", "tight")',
    'cell("单位", kind="number")',
    'cell("单位", head=True)',
    'cell("单位", "tight", head=True)',
    "cell(label)",
    "cell(label, kind)",
    "cell(label, head=label)",
    'cell("单位", "", True)',
    "cell(label, 'long-text')",
    'cell("单位" if label else "", "state")',
)


def test_templates_changed_on_disk_do_not_affect_a_running_app(monkeypatch, tmp_path):
    folder = shutil.copytree(ROOT / "templates", tmp_path / "templates")
    (tmp_path / "static").symlink_to(ROOT / "static")
    monkeypatch.setattr("xiqiao.app.ROOT", tmp_path)
    with engines.running(engines.fresh("sqlite")) as app:
        app.jinja_env.bytecode_cache = None
        for path in folder.rglob("*.html"):
            path.write_text("{{ of_the_new_program() }}")
        assert app.test_client().get("/sign-in").status_code == 200


def test_inlined_jinja_cell_macro_renders_the_same_html_as_a_normal_call(app):
    for call in CELLS:
        source = f"{{% call {call} %}}{{% set word = '<b>' %}}{{{{ word }}}}{{% endcall %}}"
        in_place = app.jinja_env.from_string(source)
        by_macro = app.jinja_env.from_string("{% set other = cell %}" + source.replace("cell(", "other("))
        values = {"label": '"支部" & 小组', "kind": "tight"}
        assert in_place.render(values) == by_macro.render(values) != "", call


def test_variable_does_not_leak_out_of_an_inlined_jinja_cell_macro(app):
    row = '{% set word = "外" %}{% call cell("单位") %}{% set word = "内" %}{{ word }}{% endcall %}{{ word }}'
    assert app.jinja_env.from_string(row).render().endswith("<span>内</span></td>外")
