"""kill -9 in the middle: a batch that was being read is read again whole, one that was being confirmed is not written.

Here at chosen moments; at random ones in tests/soak/test_kill_imports.py.
"""

from __future__ import annotations

import time

import pytest
from sqlalchemy import func, select

from tests.cast import account
from tests.imports.books import HEAD, book
from tests.jobs.test_worker_processes import killed_while
from xiqiao.audit.queries import first_fault
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.imports import batches, staging
from xiqiao.imports.batch_files import folder
from xiqiao.imports.batches import confirm, receive
from xiqiao.imports.importers import Action, importers
from xiqiao.imports.models import Batch, BatchState, StagedRow
from xiqiao.jobs.worker import run_next_job
from xiqiao.members.models import Fact, Member

pytestmark = pytest.mark.both_engines

PEOPLE = [[f"陆阿{character}", "女", "1980-05", "2005-7-1", "2006-7-1", None] for character in "金银铜铁锡铝锌"]


@pytest.fixture
def received(context):
    """The key of a roster that came in and waits for the worker."""
    batch = receive(
        book([HEAD, *PEOPLE], "东二"), "名册.xlsx", importers()["members"], today(), by=account("lin"), at=now()
    )
    key = batch.id
    db.session.commit()
    return key


@pytest.fixture
def stuck(tmp_path):
    """The file that stands there once `never_ends` was called."""
    return tmp_path / "stuck"


def never_ends(stuck):
    stuck.touch()
    time.sleep(600)


def count(what):
    found = db.session.scalar(select(func.count()).select_from(what))
    db.session.rollback()
    return found


def state_of(key):
    batch = db.session.get(Batch, key, populate_existing=True)
    state = batch.state
    db.session.rollback()
    return state


def test_a_batch_whose_worker_was_killed_is_read_whole_by_the_next_one(received, stuck, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(staging, "insert", lambda _: never_ends(stuck))
        killed_while(run_next_job, stuck)
    assert state_of(received) is BatchState.READING
    assert count(StagedRow) == 0
    assert run_next_job()
    assert state_of(received) is BatchState.READY
    titles = db.session.scalars(select(StagedRow.title).where(StagedRow.action == Action.NEW)).all()
    assert sorted(titles) == sorted(name for name, *_ in PEOPLE)
    db.session.rollback()
    assert not list(folder().glob("*.xlsx"))


def test_a_confirmation_that_was_killed_wrote_nothing_and_can_be_made_again(received, stuck, monkeypatch):
    assert run_next_job()
    members, facts = count(Member), count(Fact)

    def before_it_commits(*_, **__):
        db.session.flush()
        never_ends(stuck)

    with monkeypatch.context() as patch:
        patch.setattr(batches, "record", before_it_commits)
        killed_while(lambda: confirm(db.session.get(Batch, received), by=account("lin"), at=now()), stuck)
    assert (count(Member), count(Fact)) == (members, facts)
    assert state_of(received) is BatchState.READY
    assert confirm(db.session.get(Batch, received), by=account("lin"), at=now())[Action.NEW] == len(PEOPLE)
    db.session.commit()
    assert count(Member) == members + len(PEOPLE)
    assert first_fault() is None
