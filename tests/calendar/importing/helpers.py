"""Plans as the office and a branch's clerk import them."""

from datetime import date

from tests.imports.staged import read_now, staged_rows, taken_in
from tests.support.cast import person
from xiqiao.core.clock import now, today
from xiqiao.imports.batches.actions import receive
from xiqiao.imports.batches.rereading import read_with_answers
from xiqiao.imports.importers import DOUBT, importers

#: A year that the demonstration has not planned.
YEAR = today().year + 3
#: Arguments of `repeat` for party days in the first three months of that year.
FIRST_QUARTER = {"since": date(YEAR, 1, 1), "until": date(YEAR, 3, 31), "on": date(YEAR - 1, 12, 1)}


def plan_of_office(text):
    return taken_in(text.encode(), "计划.csv", "events")


def plan_of_clerk(text):
    return read_now(receive(text.encode(), "计划.csv", importers()["events"], today(), by=person("feng"), at=now()))


def with_choices(batch, choices):
    """Post every column as the page 看各列 does, with these changes."""
    shown = {heading.word: heading.key or heading.likely_key for heading in batch.columns_read}
    read_with_answers(batch, shown | choices, {}, at=now())
    return read_now(batch)


def doubts(batch):
    return [row.changed.get(DOUBT, ("", ""))[1] for row in staged_rows(batch)]
