"""Jobs: after the action, again after a failure, never by two workers at once."""

import re
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from datetime import timedelta
from threading import Barrier, Event, Thread

import pytest
from sqlalchemy import select

from tests.jobs.helpers import killed_while, never_ends, worker_lock
from tests.support.cast import one
from tests.support.forked import until
from tests.support.log import log_entries
from tests.support.machine import PATIENCE
from xiqiao.audit.queries import head
from xiqiao.audit.record import audit_log
from xiqiao.core.clock import now
from xiqiao.core.db import db, first_then_rollback
from xiqiao.jobs import lock, worker
from xiqiao.jobs.lock import DEAD_AFTER, hold_lock, release_lock
from xiqiao.jobs.models import Job, JobState
from xiqiao.jobs.queue import ensure_job, failed_jobs, give_up_hooks, handlers, queue_job, time_limits
from xiqiao.jobs.settings import MOST_ATTEMPTS
from xiqiao.jobs.worker import run_next_job, work

KIND = "test.note"


def write_entry(**facts):
    audit_log("backup.made", by=None, **{"name": "x", "octets": 1} | facts)


@pytest.fixture(autouse=True)
def handler(context, monkeypatch):
    """Let jobs of `KIND` leave an entry in the log. A test may replace the function."""
    monkeypatch.setitem(handlers, KIND, write_entry)


def stored_job() -> Job:
    return first_then_rollback(select(Job))


def queue_due_job(**arguments) -> None:
    queue_job(KIND, now(), **arguments)
    db.session.commit()


def entry_count() -> int:
    count = head().seq
    db.session.rollback()
    return count


def test_a_due_job_is_done_once_with_its_arguments():
    former_count = entry_count()
    queue_due_job(name="名")
    assert run_next_job()
    assert not run_next_job()
    assert (stored_job().state, entry_count()) == (JobState.DONE, former_count + 1)
    assert log_entries()[-1].facts == {"name": "名", "octets": 1}


def test_job_queued_in_a_rolled_back_transaction_is_not_run():
    queue_job(KIND, now())
    db.session.rollback()
    assert not run_next_job()


def test_ensure_job_keeps_one_job_with_the_earliest_due_time():
    at = now()
    for days in (400, 1, 2):
        ensure_job(KIND, at + timedelta(days=days))
        db.session.commit()
    assert db.session.scalars(select(Job.due_at)).all() == [at + timedelta(days=1)]


@pytest.mark.both_engines
def test_failed_job_is_listed_until_a_job_with_the_same_arguments_succeeds():
    """The next night's success makes the last one's failure good; another import's success does not."""

    def ended(state: JobState, **arguments: object) -> None:
        job = queue_job(KIND, now(), **arguments)
        job.state, job.finished_at = state, now()
        db.session.flush()

    ended(JobState.DONE)
    ended(JobState.FAILED)
    ended(JobState.FAILED, batch=1)
    ended(JobState.DONE, batch=2)
    assert [job.arguments for job in db.session.scalars(failed_jobs())] == [{"batch": 1}, {}]
    ended(JobState.DONE)
    assert [job.arguments for job in db.session.scalars(failed_jobs())] == [{"batch": 1}]


def test_queueing_a_job_kind_without_a_handler_raises():
    with pytest.raises(KeyError):
        queue_job("no.such.kind", now())


@pytest.mark.both_engines
def test_failing_job_is_rolled_back_and_retried_with_backoff_until_it_fails(monkeypatch, caplog):
    def writes_and_fails() -> None:
        write_entry()
        raise ValueError("难")

    handlers[KIND] = writes_and_fails
    queue_due_job()
    former_count, clock, minutes = entry_count(), now(), []
    monkeypatch.setattr(worker, "now", lambda: clock)
    for attempt in range(1, MOST_ATTEMPTS + 1):
        assert run_next_job()
        assert not run_next_job(), "not before it is due"
        job = stored_job()
        assert (job.attempts, job.fault) == (attempt, "ValueError: 难")
        minutes.append((job.due_at - clock) / timedelta(minutes=1))
        clock = max(clock, job.due_at)
    assert minutes[:-1] == [1, 2, 4, 8]
    assert (job.state, entry_count()) == (JobState.FAILED, former_count)
    assert "in writes_and_fails" in caplog.text, "the traceback"


def test_job_that_kills_the_worker_is_abandoned_without_blocking_other_jobs(monkeypatch, tmp_path):
    given_up = []
    monkeypatch.setitem(handlers, "test.killer", lambda name: never_ends(tmp_path / name))
    monkeypatch.setitem(give_up_hooks, "test.killer", lambda name: given_up.append(name))
    queue_job("test.killer", now() - timedelta(hours=1), name="began")
    db.session.commit()
    for _ in range(MOST_ATTEMPTS):
        killed_while(run_next_job, tmp_path / "began")
        (tmp_path / "began").unlink()
        former_count = entry_count()
        queue_due_job()
        assert run_next_job()
        assert entry_count() == former_count + 1
    assert run_next_job()
    assert not run_next_job()
    (job,) = db.session.scalars(failed_jobs())
    assert (job.attempts, job.fault, given_up) == (MOST_ATTEMPTS, worker.KILLED, ["began"])


def endless_pattern() -> None:
    write_entry()
    re.fullmatch(r"(a|aa)+", "a" * 200 + "b")


def endless_loop() -> None:
    write_entry()
    while True:
        with suppress(Exception):
            time.sleep(0.01)


@pytest.mark.parametrize(("endless", "is_in_thread"), [(endless_pattern, False), (endless_loop, True)])
def test_job_over_its_time_limit_is_rolled_back_and_fails(app, monkeypatch, endless, is_in_thread):
    """On Windows the worker is a thread."""
    handlers[KIND] = endless
    monkeypatch.setitem(time_limits, KIND, timedelta(seconds=0.5))
    former_count = entry_count()
    queue_due_job()
    if is_in_thread:
        with working(app):
            until(lambda: stored_job().state is JobState.FAILED)
    else:
        assert run_next_job()
    assert (stored_job().state, stored_job().fault, entry_count()) == (JobState.FAILED, worker.TOO_SLOW, former_count)


@pytest.mark.both_engines
def test_a_job_that_another_worker_finished_meanwhile_changes_nothing(in_db):
    def slow() -> None:
        db.session.rollback()
        in_db(lambda: one(Job).finish(now()))
        write_entry()

    handlers[KIND] = slow
    former_count = entry_count()
    queue_due_job()
    assert run_next_job()
    assert (stored_job().state, entry_count()) == (JobState.DONE, former_count)


@pytest.mark.both_engines
def test_second_worker_gets_the_lock_only_after_the_first_dies_or_releases_it():
    at = now()
    assert hold_lock("first", at)
    assert not hold_lock("second", at + DEAD_AFTER - timedelta(seconds=1))
    assert hold_lock("first", at + DEAD_AFTER - timedelta(seconds=1))
    dead = at + DEAD_AFTER * 2
    assert hold_lock("second", dead)
    release_lock("first")  # only one's own lock is given up
    assert not hold_lock("first", dead + timedelta(seconds=1))
    release_lock("second")
    assert hold_lock("first", dead + timedelta(seconds=1))


def test_worker_rechecks_the_lock_before_taking_it(monkeypatch):
    assert hold_lock("first", now())
    monkeypatch.setattr(lock, "first_then_rollback", lambda _: None)  # it was free a moment ago
    assert not hold_lock("second", now())


def test_setting_the_clock_back_does_not_let_a_dead_worker_keep_the_lock():
    at = now()
    assert hold_lock("first", at + timedelta(hours=8))
    assert hold_lock("second", at)


@pytest.mark.both_engines
def test_only_one_of_two_concurrent_workers_gets_the_lock(app):
    start = Barrier(2)

    def come(name: str) -> bool:
        with app.app_context():
            start.wait()
            return hold_lock(name, now())

    with ThreadPoolExecutor(2) as threads:
        assert sorted(threads.map(come, "ab")) == [False, True]


@contextmanager
def working(app):
    """Run the worker in a thread."""
    stop = Event()
    thread = Thread(target=work, args=(app, stop))
    thread.start()
    try:
        until(worker_lock)
        yield
    finally:
        stop.set()
        thread.join(timeout=PATIENCE)


@pytest.mark.both_engines
def test_heartbeat_keeps_the_worker_lock_during_a_long_job(app, monkeypatch):
    """Backups of many files last longer than a worker may be silent."""
    monkeypatch.setattr(lock, "DEAD_AFTER", timedelta(seconds=0.2))
    began, may_end = Event(), Event()

    def long() -> None:
        began.set()
        may_end.wait()

    handlers[KIND] = long
    queue_due_job()
    with working(app):
        try:
            assert began.wait(PATIENCE)
            long_after = now() + 3 * lock.DEAD_AFTER
            until(lambda: worker_lock().seen_at > long_after)
        finally:
            may_end.set()
    assert worker_lock() is None


@pytest.mark.both_engines
def test_idle_worker_does_not_block_writers(app):
    with working(app):
        time.sleep(0.2)  # until it pauses
        write_entry()  # raises Busy after five seconds
        db.session.commit()
