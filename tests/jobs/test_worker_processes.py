"""Workers as the processes they are: one that is told to stop, one that is killed."""

from __future__ import annotations

import time
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace

import pytest

from tests.forked import forked, until
from tests.jobs.conftest import KIND
from tests.jobs.test_worker import ask, entries, hold_lock_row, state_of
from xiqiao import processes
from xiqiao.audit.record import record
from xiqiao.jobs.models import JobState
from xiqiao.jobs.queue import handlers
from xiqiao.jobs.worker import run_next_job

pytestmark = pytest.mark.both_engines


def test_the_worker_stops_at_sigterm_and_gives_up_its_lock(app, context, tmp_path: Path):
    output_file = tmp_path / "said"
    process = forked(lambda: processes.work(app), output_file)
    try:
        until(lambda: hold_lock_row() is not None)
        process.terminate()
        process.join(20)
    finally:
        process.kill()
    assert (process.exitcode, output_file.read_text("utf-8")) == (0, "")
    assert hold_lock_row() is None


def test_the_worker_stops_at_sigterm_while_it_waits_for_the_preparation(context, tmp_path: Path):
    sign = tmp_path / "waiting"

    def wait() -> None:
        sign.touch()
        time.sleep(600)

    process = forked(lambda: processes.work_in_process(SimpleNamespace(recv=wait)))
    try:
        until(sign.exists)
        process.terminate()
        process.join(20)
    finally:
        process.kill()
    assert process.exitcode == 0


def killed_while(act: Callable[[], object], sign: Path) -> None:
    """Another process does this, and is killed when there is a file of that name."""
    process = forked(act, sign.with_name("said"))
    try:
        until(sign.exists)
    finally:
        process.kill()
        process.join()


def test_a_job_whose_worker_was_killed_is_done_again(context, kind, monkeypatch, tmp_path: Path):
    former_entries, key, sign = entries(), ask(kind, name="x", octets=1), tmp_path / "working"

    def never_ends(**facts: object) -> None:
        record("backup.made", by=None, **facts)
        sign.touch()
        time.sleep(600)

    with monkeypatch.context() as patch:
        patch.setitem(handlers, KIND, never_ends)
        killed_while(run_next_job, sign)
    assert entries() == former_entries  # half done is not done
    assert state_of(key) is JobState.WAITING
    assert run_next_job()
    assert entries() == former_entries + 1
    assert state_of(key) is JobState.DONE
