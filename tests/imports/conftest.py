"""Fixtures that upload a list, and process it as the background worker does."""

from datetime import date

import pytest

from tests.imports.staged import read_now, taken_in
from xiqiao.core.clock import now
from xiqiao.imports.batches.rereading import read_with_answers


@pytest.fixture
def take_in(context):
    def make(content, kind="members", day=date(2026, 1, 1), name="名册.xlsx"):
        return taken_in(content, name, kind, day)

    return make


@pytest.fixture
def read_again(context):
    """Return a function that answers the questions on a batch, and reads it again."""

    def do(batch, columns=None, units=None):
        said = {heading.word: heading.key for heading in batch.columns_read} | (columns or {})
        read_with_answers(batch, said, units or {}, at=now())
        return read_now(batch)

    return do
