"""What all importers of lists share: the units of rows, and the data that a preview depends on."""

from xiqiao.calendar.models import Kind, Theme
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.imports.batches.actions import digest_of_rows
from xiqiao.imports.importers import importers
from xiqiao.imports.tables.rows import ERROR, Row, RowFinding
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Place


def test_preview_becomes_outdated_when_a_database_row_that_it_uses_changes(context):
    for model, kind in (
        (Unit, "units"),
        (Unit, "lecturers"),
        (Unit, "events"),
        (Theme, "events"),
        (Kind, "events"),
        (Place, "events"),
    ):
        before = digest_of_rows(importers()[kind].sources())
        db.session.get_one(model, 1).name += "改"
        assert digest_of_rows(importers()[kind].sources()) != before, (model, kind)


def test_import_asks_about_an_unknown_unit_together_with_other_missing_values(context):
    rows = [
        Row("名单", 2, {"unit": word}, [RowFinding(ERROR, "名单")], asks={"姓名？": []})
        for word in ("榕树头", "东一", None)
    ]
    assert importers()["lecturers"].compare(rows, today(), today()) == []
    assert [list(row.asks) for row in rows] == [["姓名？", "榕树头"], ["姓名？"], ["姓名？"]]


def test_import_keeps_the_remark_on_a_name_only_for_namesakes_in_the_same_unit(context):
    people = ("陈明（大）", "东一"), ("陈明（小）", "东一"), ("陈明（退休）", "东二")
    rows = [Row("名单", 2, {"name": name, "unit": short}) for name, short in people]
    importers()["lecturers"].compare(rows, today(), today())
    assert [row.values["name"] for row in rows] == ["陈明（大）", "陈明（小）", "陈明"]
