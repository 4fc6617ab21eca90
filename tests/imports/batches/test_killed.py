"""kill -9 in the middle: a batch that was being read is read again whole, one that was being confirmed is not written.

Here at chosen moments; at random ones in tests/soak/test_kill_imports.py.
"""

from datetime import timedelta

import pytest

from tests.imports.books import HE, LU, roster
from tests.jobs.helpers import killed_while, never_ends
from tests.support.batches import confirmed, outcomes
from tests.support.cast import account, one
from tests.support.database import count_of
from xiqiao.audit.queries import first_error
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.imports.batches import actions as batches
from xiqiao.imports.batches import staging
from xiqiao.imports.batches.actions import receive
from xiqiao.imports.batches.files import has_files
from xiqiao.imports.importers import Action, importers
from xiqiao.imports.models import Batch, BatchState, StagedRow
from xiqiao.jobs.queue import time_limits
from xiqiao.jobs.worker import run_next_job
from xiqiao.members.models import Fact, Member

pytestmark = pytest.mark.both_engines


@pytest.fixture(autouse=True)
def waiting_roster(context):
    receive(roster(HE, LU), "名册.xlsx", importers()["members"], today(), by=account("lin"), at=now())
    db.session.commit()


def test_next_worker_rereads_a_batch_after_the_first_worker_was_killed(tmp_path, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(staging, "insert", lambda _: never_ends(tmp_path / "stuck"))
        killed_while(run_next_job, tmp_path / "stuck")
    assert (one(Batch).state, count_of(StagedRow)) == (BatchState.READING, 0)
    assert run_next_job()
    assert one(Batch).state is BatchState.READY
    assert outcomes(one(Batch))[:2] == [("陆阿金", Action.NEW), ("卢阿银", Action.NEW)]


def test_batch_fails_with_a_message_if_reading_times_out(tmp_path, monkeypatch):
    monkeypatch.setitem(time_limits, staging.READ_JOB, timedelta(seconds=0.5))
    monkeypatch.setattr(staging, "_read_list", lambda _: never_ends(tmp_path / "stuck"))
    assert run_next_job()
    assert not run_next_job()
    batch = one(Batch)
    assert (batch.state, has_files(batch.id)) == (BatchState.FAILED, False)
    assert batch.fault.startswith("这张表读了很久也没有读完")


def test_import_killed_during_confirmation_saves_nothing_and_can_be_repeated(tmp_path, monkeypatch):
    assert run_next_job()
    members, facts = count_of(Member), count_of(Fact)

    def before_it_commits(*_, **__):
        db.session.flush()
        never_ends(tmp_path / "stuck")

    with monkeypatch.context() as patch:
        patch.setattr(batches, "audit_log", before_it_commits)
        killed_while(lambda: confirmed(one(Batch)), tmp_path / "stuck")
    assert (count_of(Member), count_of(Fact)) == (members, facts)
    confirmed(one(Batch))
    assert (count_of(Member), first_error()) == (members + 2, None)
