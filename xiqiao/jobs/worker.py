"""Worker (`xiqiao work`), which runs due jobs and sends messages. A lock row allows only one at a time."""

import os
import secrets
import threading
from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Any

from flask import Flask, current_app
from sqlalchemy import Select, delete, exists, func, select, update
from sqlalchemy.orm import aliased

from xiqiao.core.clock import now
from xiqiao.core.db import db, first_then_rollback
from xiqiao.jobs.models import Job, JobState, Worker
from xiqiao.jobs.outbox import send_next_message

#: Time without a sign of life after which another worker takes over.
DEAD_AFTER = timedelta(seconds=60)
#: Number of heartbeats within that time.
HEARTBEATS = 6
#: Pause if there is nothing to do.
PAUSE_SECONDS = 2.0
#: A job that is still waiting this long after its due time shows that no worker runs.
LONGEST_WAIT = timedelta(minutes=15)

Handler = Callable[..., None]
_handlers: dict[str, Handler] = {}


def job(kind: str) -> Callable[[Handler], Handler]:
    """Register the function for jobs of this kind. It runs in a transaction of its own, and may run twice."""

    def register(function: Handler) -> Handler:
        if kind in _handlers:
            raise RuntimeError(f"two handlers for {kind}")
        _handlers[kind] = function
        return function

    return register


def queue_job(kind: str, due_at: datetime, **arguments: Any) -> Job:
    """Add a job in the current transaction."""
    if kind not in _handlers:
        raise KeyError(f"no handler for {kind}")
    row = Job(kind=kind, arguments=arguments, due_at=due_at)
    db.session.add(row)
    return row


def ensure_job(kind: str, due_at: datetime, *, is_series: bool = False, **arguments: Any) -> None:
    """Make sure that a job of this kind is waiting and due by `due_at`. An existing job keeps its arguments.

    With `is_series`, jobs that are due earlier do not count, so a retry of last night's job does not replace tonight's.
    """
    query = select(Job).where(Job.kind == kind, Job.state == JobState.WAITING).order_by(Job.due_at, Job.id)
    if is_series:
        query = query.where(Job.due_at >= due_at)
    row = db.session.scalars(query.limit(1)).first()
    if row is None:
        queue_job(kind, due_at, **arguments)
    else:
        row.due_at = min(row.due_at, due_at)


def work(app: Flask, stop: threading.Event) -> None:
    """Do jobs and send messages until `stop` is set."""
    holder = f"{os.getpid()}-{secrets.token_hex(4)}"
    heartbeat = threading.Thread(target=keep_lock, args=(app, holder, stop), daemon=True)
    heartbeat.start()
    with app.app_context():
        while not stop.is_set():
            was_busy = False
            try:
                was_busy = hold_lock(holder, now()) and (run_next_job() or send_next_message())
            except Exception:  # for example while the database is unavailable
                app.logger.exception("worker")
                db.session.rollback()
            if not was_busy:
                stop.wait(PAUSE_SECONDS)
        heartbeat.join()
        try:
            release_lock(holder)
        except Exception as error:  # the lock expires by itself
            app.logger.warning("lock of the worker was not released: %r", error)
            db.session.rollback()


def keep_lock(app: Flask, holder: str, stop: threading.Event) -> None:
    """Renew the lock during long jobs: a backup may take longer than DEAD_AFTER."""
    with app.app_context():
        while not stop.wait(DEAD_AFTER.total_seconds() / HEARTBEATS):
            try:
                own_lock = update(Worker).where(Worker.id == 1, Worker.holder == holder)
                db.session.execute(own_lock.values(seen_at=now()))
                db.session.commit()
            except Exception as error:  # the next heartbeat tries again
                app.logger.warning("heartbeat of the worker failed: %r", error)
                db.session.rollback()


def hold_lock(holder: str, at: datetime) -> bool:
    """Take or keep the lock; return False while another worker has it."""
    lock = first_then_rollback(select(Worker))
    if lock is not None and _is_valid(lock, at):
        return lock.holder == holder
    lock = db.session.get(Worker, 1, populate_existing=True)  # read it again, now holding the write lock
    is_ours = lock is None or lock.holder == holder or not _is_valid(lock, at)
    if is_ours:
        db.session.merge(Worker(id=1, holder=holder, seen_at=at))
    db.session.commit()
    return is_ours


def running_worker() -> Worker | None:
    lock = db.session.get(Worker, 1)
    return lock if lock is not None and _is_valid(lock, now()) else None


def is_working() -> bool:
    return running_worker() is not None


def count_overdue_jobs(at: datetime) -> int:
    late_jobs = select(func.count(Job.id)).where(Job.state == JobState.WAITING, Job.due_at < at - LONGEST_WAIT)
    return db.session.scalar(late_jobs) or 0


def failed_jobs() -> Select[Job]:
    """Select the failed jobs, newest first, except those whose work a later job has done."""
    later_job = aliased(Job)
    has_succeeded = exists().where(
        later_job.kind == Job.kind,
        later_job.arguments == Job.arguments,
        later_job.state == JobState.DONE,
        later_job.id > Job.id,
    )
    return select(Job).where(Job.state == JobState.FAILED, ~has_succeeded).order_by(Job.id.desc())


def _is_valid(lock: Worker, at: datetime) -> bool:
    """Return whether the holder of the lock is alive. A lock from the future is not valid: the clock was set back."""
    return abs(at - lock.seen_at) < DEAD_AFTER


def release_lock(holder: str) -> None:
    db.session.execute(delete(Worker).where(Worker.holder == holder))
    db.session.commit()


def run_next_job() -> bool:
    """Do the oldest due job and mark it, in one transaction. Return whether there was one."""
    due = select(Job).where(Job.state == JobState.WAITING, Job.due_at <= now())
    row = first_then_rollback(due.order_by(Job.due_at, Job.id))
    if row is None:
        return False
    job_id = row.id
    try:
        _handlers[row.kind](**row.arguments)
        if waiting_job := _still_waiting(job_id):
            waiting_job.finish(now())
            db.session.commit()
    except Exception as error:
        current_app.logger.exception("job %s (%s) failed", job_id, row.kind)
        db.session.rollback()
        if waiting_job := _still_waiting(job_id):
            waiting_job.note_failure(f"{type(error).__name__}: {error}", now())
            db.session.commit()
    db.session.rollback()  # discards the work if another worker finished the job first
    return True


def _still_waiting(job_id: int) -> Job | None:
    """Return the job; None if another worker has done it meanwhile."""
    row = db.session.get(Job, job_id, populate_existing=True)
    return row if row is not None and row.state is JobState.WAITING else None
