"""Columns of a list that are built from the described attributes of a model."""

import pytest

from xiqiao.imports.cells.columns import Column
from xiqiao.imports.cells.model_columns import attributes_of, changes_between, column_of, values_of
from xiqiao.imports.cells.readers import LeftOut
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Stop


def test_import_column_is_parsed_according_to_its_model_attribute_type():
    for name, cell, value, is_telling in [
        ("form", "党支部", "branch", True),
        ("is_functional", "否", False, True),
        ("enabled_on", "2026.1.2", "2026-01-02", True),
        ("short_name", "东" * 40, "东" * 40, False),
    ]:
        column = column_of(Unit, name)
        assert (column.key, column.read(cell), column.is_telling) == (name, value, is_telling)
    for name, cell in {"enabled_on": "2026.2", "short_name": "东" * 41}.items():
        with pytest.raises(LeftOut):
            column_of(Unit, name).read(cell)


def test_column_takes_label_and_hint_from_the_model_unless_overridden():
    column = column_of(Unit, "enabled_on")
    assert (column.label, column.hint) == ("启用日期", "从这天起计任务；以前的时间什么都不欠")
    assert column_of(Unit, "enabled_on", read=str, hint="甲", is_telling=False) == Column(
        "enabled_on", column.label, str, hint="甲"
    )
    assert column_of(Stop, "stay_minutes").is_telling
    assert "党支部" in column_of(Unit, "form").choices
    assert [column_of(Stop, "story").can_read("字" * length) for length in (2000, 2001)] == [True, False]


def test_model_values_round_trip_through_json_and_changes_get_readable_labels():
    old = {"form": "branch", "is_functional": False, "enabled_on": None}
    new = old | {"is_functional": True, "enabled_on": "2026-01-02"}
    before, after = attributes_of(Unit, old), attributes_of(Unit, new)
    assert values_of(Unit(**after), new) == new
    assert changes_between(Unit, before, after) == {"功能型": ("否", "是"), "启用日期": ("无", "2026年1月2日")}
    assert changes_between(Unit, after, before) == {"功能型": ("是", "否"), "启用日期": ("2026年1月2日", "无")}
    assert changes_between(Unit, {}, after) == {
        "组织形式": ("", "党支部"),
        "功能型": ("", "是"),
        "启用日期": ("", "2026年1月2日"),
    }
