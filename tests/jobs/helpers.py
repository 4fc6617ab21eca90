"""Waiting for workers in other threads and processes."""

import time
from collections.abc import Callable
from pathlib import Path

from sqlalchemy import select

from tests.support.forked import forked, until
from xiqiao.core.db import first_then_rollback
from xiqiao.jobs.models import Worker


def killed_while(act: Callable[[], object], sign: Path) -> None:
    """Run the action in another process, and kill it as soon as the file `sign` exists."""
    process = forked(act, sign.with_name("said"))
    try:
        until(sign.exists)
    finally:
        process.kill()
        process.join()


def worker_lock() -> Worker | None:
    return first_then_rollback(select(Worker))


def never_ends(sign: Path) -> None:
    """Create the file that `killed_while` waits for, and hang."""
    sign.touch()
    time.sleep(600)
