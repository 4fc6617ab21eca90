"""Time limit for a block of code, which is interrupted by an exception."""

import ctypes
import signal
import threading
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from datetime import timedelta
from types import FrameType


class OutOfTime(BaseException):
    """The time limit has passed. It is no `Exception`, so that the interrupted code cannot swallow it."""


def time_limit(limit: timedelta) -> AbstractContextManager[None]:
    """Raise OutOfTime within the block once it has run this long. Limits cannot be nested."""
    has_alarm = hasattr(signal, "setitimer") and threading.current_thread() is threading.main_thread()
    return _alarm(limit.total_seconds()) if has_alarm else _watchdog(limit.total_seconds())


@contextmanager
def _alarm(seconds: float) -> Iterator[None]:
    """Interrupt by a signal, which also ends a regular expression or a call that waits."""

    def interrupt(_number: int, _frame: FrameType | None) -> None:
        raise OutOfTime

    former_handler = signal.signal(signal.SIGALRM, interrupt)
    former_timer = signal.setitimer(signal.ITIMER_REAL, seconds)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, *former_timer)
        signal.signal(signal.SIGALRM, former_handler)


@contextmanager
def _watchdog(seconds: float) -> Iterator[None]:
    """Interrupt from another thread, as on Windows. This takes effect only between two steps of Python code."""
    arguments = (ctypes.c_ulong(threading.get_ident()), ctypes.py_object(OutOfTime))
    timer = threading.Timer(seconds, ctypes.pythonapi.PyThreadState_SetAsyncExc, arguments)
    timer.daemon = True
    timer.start()
    try:
        yield
    finally:
        timer.cancel()
