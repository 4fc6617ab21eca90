"""A list is taken in and read, as the worker does it; and what was read, for tests of what becomes of it."""

from tests.cast import account
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.imports import batch_queries, batches
from xiqiao.imports.importers import importers
from xiqiao.imports.models import Batch
from xiqiao.imports.staging import read_batch


def taken_in(content, name, kind, day=None, by="lin"):
    """Import a file as this person, and return the batch."""
    return read_now(batches.receive(content, name, importers()[kind], day or today(), by=account(by), at=now()))


def read_now(batch):
    """Also once more, after something was answered."""
    db.session.commit()
    key = batch.id
    read_batch(key)
    return db.session.get(Batch, key, populate_existing=True)


def staged_rows(batch):
    return list(db.session.scalars(batch_queries.staged_rows(batch)))


def open_questions(batch):
    """Return the headers of doubtful columns, and the other questions."""
    return [*(each.word for each in batch.columns_read if each.is_doubtful), *batch.questions]


def reasons(batch):
    """Return the reasons why rows are refused."""
    return " ".join(pair[1] for row in staged_rows(batch) for label, pair in row.changed.items() if label == "原因")
