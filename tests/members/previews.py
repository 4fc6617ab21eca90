"""Previews of lists of people."""

from tests.imports.staged import answered, staged_rows, taken_in
from xiqiao.core.clock import today


def checked_preview(table, kind, answers=None):
    """Take the list in, give the answers, check the preview of each line, and return the batch."""
    lines = [line.partition(" | ") for line in table.format(today=today()).splitlines()]
    batch = taken_in("\n".join(cells for cells, _, _ in lines).encode(), "名单.csv", kind)
    if answers:
        batch = answered(batch, answers)
    previews = {row.number: str(row.changed) for row in staged_rows(batch)}
    for number, (cells, _, words) in enumerate(lines[1:], 2):
        assert words in previews[number], cells
    return batch
