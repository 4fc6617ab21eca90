"""Previews of imports, as lines of text."""

from tests.conftest import cases
from tests.imports.staged import staged_rows


def preview(row):
    """Return action, title and changes, without the doubt about the year, which depends on today."""
    changes = ("→".join(filter(None, pair)) for label, pair in row.changed.items() if label not in ("asks", "请核对"))
    return " ".join([row.action.label, row.title, *changes])


def previewed(table, take_in):
    """Take in the first column of the table, and compare the second with the preview of its rows."""
    lines, previews = zip(*cases(table), strict=True)
    batch = take_in("\n".join(filter(None, lines)))
    assert [preview(row) for row in staged_rows(batch)] == [*filter(None, previews)]
    return batch
