"""Lists that are taken in and compared with their previews."""

from tests.conftest import cases
from tests.imports.staged import staged_rows, taken_in


def take_in(text):
    return taken_in(text.encode(), "单位.csv", "units")


def preview(row):
    """Return action, title and changes; of a new unit these begin with short name, kind and parent."""
    changes = ("→".join(filter(None, pair)) for label, pair in row.changed.items() if label != "asks")
    return " ".join([row.action.label, row.title, *changes])


def previewed(table, take_in=take_in):
    """Take in the first column of the table, and compare the second with the preview of its rows."""
    lines, previews = zip(*cases(table), strict=True)
    batch = take_in("\n".join(filter(None, lines)))
    assert [preview(row) for row in staged_rows(batch)] == [*filter(None, previews)]
    return batch
