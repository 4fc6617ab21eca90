"""Worker (`xiqiao work`): the loop that runs due jobs and sends messages while it holds the lock."""

import os
import secrets
import threading

from flask import Flask, current_app
from sqlalchemy import select

from xiqiao.core.clock import now
from xiqiao.core.db import db, first_then_rollback
from xiqiao.jobs.lock import hold_lock, release_lock, send_heartbeats
from xiqiao.jobs.models import Job, JobState
from xiqiao.jobs.outbox import send_next_message
from xiqiao.jobs.queue import handlers

#: Pause if there is nothing to do.
PAUSE_SECONDS = 2.0


def work(app: Flask, stop: threading.Event) -> None:
    """Run jobs and send messages until `stop` is set. While another worker has the lock, only wait for it."""
    holder = f"{os.getpid()}-{secrets.token_hex(4)}"
    heartbeat = threading.Thread(target=send_heartbeats, args=(app, holder, stop), daemon=True)
    heartbeat.start()
    with app.app_context():
        while not stop.is_set():
            was_busy = False
            try:
                was_busy = hold_lock(holder, now()) and (run_next_job() or send_next_message())
            except Exception:  # for example while the database is unavailable
                app.logger.exception("round of the worker failed")
                db.session.rollback()
            if not was_busy:
                stop.wait(PAUSE_SECONDS)
        heartbeat.join()
        try:
            release_lock(holder)
        except Exception as error:  # the lock expires by itself
            app.logger.warning("lock of the worker was not released: %r", error)
            db.session.rollback()


def run_next_job() -> bool:
    """Run the oldest due job and mark it as done, in one transaction. Return whether there was one.

    If the handler raises, its changes are rolled back, the traceback is logged and the attempt counts as failed.
    """
    due = select(Job).where(Job.state == JobState.WAITING, Job.due_at <= now())
    job = first_then_rollback(due.order_by(Job.due_at, Job.id))
    if job is None:
        return False
    try:
        handlers[job.kind](**job.arguments)
        if waiting_job := _still_waiting(job.id):
            waiting_job.finish(now())
            db.session.commit()
    except Exception as error:
        current_app.logger.exception("job %s (%s) failed", job.id, job.kind)
        db.session.rollback()
        if waiting_job := _still_waiting(job.id):
            waiting_job.note_failure(f"{type(error).__name__}: {error}", now())
            db.session.commit()
    db.session.rollback()  # discards the work if another worker finished the job first
    return True


def _still_waiting(job_id: int) -> Job | None:
    """Read the job again; return None if another worker has finished it meanwhile."""
    job = db.session.get(Job, job_id, populate_existing=True)
    return job if job and job.state is JobState.WAITING else None
