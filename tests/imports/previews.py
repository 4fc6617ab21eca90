"""Previews of imports, as lines of text."""

from tests.imports.staged import staged_rows
from tests.support.helpers import cases


def preview(row, unsaid=("asks", "请核对")):
    """Return action, title and changes; by default without doubts, since those of a plan depend on today."""
    changes = ("→".join(filter(None, pair)) for label, pair in row.changed.items() if label not in (*unsaid, "tree"))
    return " ".join([row.action.label, row.title, *changes])


def previewed(table, take_in, **options):
    """Take in the first column of the table, and compare the second with the preview of its rows."""
    lines, previews = zip(*cases(table), strict=True)
    batch = take_in("\n".join(filter(None, lines)))
    assert [preview(row, **options) for row in staged_rows(batch)] == [*filter(None, previews)]
    return batch
