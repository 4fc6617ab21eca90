"""Stored forms of sheets, headings and findings. Waiting imports hold these very texts."""

import json

from xiqiao.imports import stored_forms
from xiqiao.imports.formats.raw_sheets import RawSheet
from xiqiao.imports.headers.headings import ColumnHeading
from xiqiao.imports.tables.rows import WARNING, RowFinding

SHEET = """{"name": "东一", "is_hidden": true, "rows": [[1, false, ["姓名"]]], "merged": [[1, 1, 1, 2]],
"hidden_columns": [3], "is_cut": false, "is_of_1904": true, "struck": [[1, 0]], "is_too_wide": true,
"texts_below": ["A得满分"], "paragraph_rows": 1, "had_texts_below": true}"""
HEADING = '["时间", "joined", true, "confirmed", "2005.7", "C", "哪一列？", ["birth"], "东一", 2]'
FINDING = '["warning", "东一", 3, "C3", "2005.7", "请核对。", "入党日期", "remark"]'


def test_sheets_headings_and_findings_round_trip_through_json():
    for name, text, fields in (
        ("sheet", SHEET, RawSheet.__dataclass_fields__),
        ("heading", HEADING, ColumnHeading._fields),
        ("finding", FINDING, RowFinding._fields),
    ):
        stored = json.loads(text)
        value = getattr(stored_forms, f"{name}_from_json")(stored)
        assert (getattr(stored_forms, f"{name}_as_json")(value), len(fields)) == (stored, len(stored)), name


def test_json_of_earlier_releases_loads_despite_missing_or_extra_fields():
    sheet = {"name": "东一", "is_hidden": False, "rows": [], "merged": [], "hidden_columns": [], "is_cut": False}
    assert stored_forms.sheet_from_json(sheet | {"is_turned": True}) == RawSheet(**sheet)
    assert stored_forms.heading_from_json(["时间", "", True, "joined"]) == ColumnHeading("时间", "", True, "joined")
    assert stored_forms.finding_from_json(json.loads(FINDING)[:6]) == RowFinding(
        WARNING, "东一", row=3, cell="C3", cell_text="2005.7", sentence="请核对。"
    )
