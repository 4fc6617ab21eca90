"""Lock that allows only one worker at a time. Its heartbeat also shows whether a worker is running."""

import threading
from datetime import datetime, timedelta

from flask import Flask
from sqlalchemy import delete, select, update

from xiqiao.core.clock import now
from xiqiao.core.db import db, first_then_rollback
from xiqiao.jobs.models import Worker

#: Time without a sign of life after which another worker takes over.
DEAD_AFTER = timedelta(seconds=60)
#: Number of heartbeats within that time.
HEARTBEATS = 6


def send_heartbeats(app: Flask, holder: str, stop: threading.Event) -> None:
    """Renew the holder's lock until `stop` is set. This needs a thread, since a job may outlast `DEAD_AFTER`."""
    with app.app_context():
        while not stop.wait(DEAD_AFTER.total_seconds() / HEARTBEATS):
            try:
                own_lock = update(Worker).where(Worker.holder == holder)
                db.session.execute(own_lock.values(seen_at=now()))
                db.session.commit()
            except Exception as error:  # the next heartbeat tries again
                app.logger.warning("heartbeat of the worker failed: %r", error)
                db.session.rollback()


def hold_lock(holder: str, at: datetime) -> bool:
    """Take the lock if it is free or expired, and return whether `holder` has it. Only heartbeats renew it."""
    lock = first_then_rollback(select(Worker))
    if lock and _is_valid(lock, at):
        return lock.holder == holder
    lock = db.session.get(Worker, 1, populate_existing=True)  # read it again, now as the only writing transaction
    is_ours = lock is None or lock.holder == holder or not _is_valid(lock, at)
    if is_ours:
        db.session.merge(Worker(id=1, holder=holder, seen_at=at))
    db.session.commit()
    return is_ours


def running_worker() -> Worker | None:
    """Return the lock if its holder is alive."""
    lock = db.session.get(Worker, 1)
    return lock if lock and _is_valid(lock, now()) else None


def is_working() -> bool:
    return running_worker() is not None


def _is_valid(lock: Worker, at: datetime) -> bool:
    """Return whether the holder of the lock is alive. A lock from the future is not valid: the clock was set back."""
    return abs(at - lock.seen_at) < DEAD_AFTER


def release_lock(holder: str) -> None:
    db.session.execute(delete(Worker).where(Worker.holder == holder))
    db.session.commit()
