"""A workbook is taken in, read as the worker reads it, and imported; what came of it."""

import json
from datetime import date

import pytest
from sqlalchemy import select
from sqlalchemy.orm import joinedload

from tests.cast import account
from tests.imports.books import HEAD, book
from tests.imports.staged import read_now, staged_rows, taken_in
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.imports.batches import confirm
from xiqiao.imports.rereading import read_with_answers
from xiqiao.imports.roll_backs import roll_back
from xiqiao.members.models import Member

YEAR = date(2026, 1, 1)


@pytest.fixture
def office(context):
    return lambda: account("lin")


@pytest.fixture
def take_in(context):
    def make(content, kind="members", day=YEAR, name="名册.xlsx"):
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


def import_all(batch, office):
    counts = confirm(batch, by=office(), at=now())
    db.session.commit()
    return counts


def outcome_of(batch):
    return [(row.title, row.action) for row in staged_rows(batch)]


def member(name):
    found = select(Member).where(Member.name == name).options(joinedload(Member.branch))
    return db.session.scalars(found, execution_options={"populate_existing": True}).one()


def only(rows, sheet="东二", head=HEAD):
    """Return a roster of these rows."""
    return book([head, *rows], sheet=sheet)


def last_entry():
    """Return the act, the person and the details of the latest entry in the audit log."""
    entry = db.session.scalars(select(Entry).order_by(Entry.seq.desc())).first()
    return entry.act, entry.actor_name, json.loads(entry.details)


def undo(batch):
    roll_back(batch, by=account("lin"), at=now())
    db.session.commit()
