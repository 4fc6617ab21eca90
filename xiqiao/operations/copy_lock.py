"""Lock on the folder of the backups, which protects unfinished copies.

A process that copies holds the lock shared. A process that gets the lock exclusively knows that nobody copies,
so it may delete all unfinished copies.
"""

import os
import signal
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from types import FrameType

from xiqiao.files.store import gone_afterwards

try:
    import fcntl
except ImportError:  # Windows
    fcntl = None  # type: ignore[assignment]  # the other branch is never taken there

#: Age of copies that may be deleted without a lock.
STALE_SECONDS = 2 * 86400


@contextmanager
def copying(root: Path, clean_up: Callable[[bool], None]) -> Iterator[None]:
    """Hold the shared lock within this context.

    First `clean_up` is called to delete the leftovers of crashes. Its argument says whether no other process copies.
    """
    descriptor = None if fcntl is None else os.open(root, os.O_RDONLY)
    try:
        clean_up(descriptor is not None and try_lock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB))
        if descriptor is not None:
            try_lock(descriptor, fcntl.LOCK_SH)  # waits while another process cleans up
        with exit_on_signal():
            yield
    finally:
        if descriptor is not None:
            os.close(descriptor)


def try_lock(descriptor: int, operation: int) -> bool:
    """Try to lock; False if others hold the lock or the file system has none."""
    try:
        fcntl.flock(descriptor, operation)
    except OSError:
        return False
    return True


def delete_unfinished(paths: Iterable[Path], *, is_alone: bool) -> None:
    """Delete unfinished copies; while others may be copying, only old ones."""
    for path in paths:
        if not is_alone and abs(time.time() - path.lstat().st_mtime) < STALE_SECONDS:
            continue
        with gone_afterwards(path):
            pass


@contextmanager
def exit_on_signal() -> Iterator[None]:
    """Turn SIGTERM and SIGHUP into SystemExit, so that a command cleans up. The worker has handlers of its own."""
    default_signals: list[int] = []
    if threading.current_thread() is threading.main_thread():
        names = ("SIGTERM", "SIGHUP")  # Windows has no SIGHUP
        numbers = [getattr(signal, name) for name in names if hasattr(signal, name)]
        default_signals = [number for number in numbers if signal.getsignal(number) is signal.SIG_DFL]

    def end(number: int, _frame: FrameType | None) -> None:
        raise SystemExit(128 + number)

    for number in default_signals:
        signal.signal(number, end)
    try:
        yield
    finally:
        for number in default_signals:
            signal.signal(number, signal.SIG_DFL)
