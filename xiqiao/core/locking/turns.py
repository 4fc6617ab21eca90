"""Turns of the reading requests of one process.

Python runs one thread at a time. After each statement the writer, who holds the one write lock, waits behind every
thread that renders a page. So pages are rendered one after the other, which costs them nothing.
"""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from threading import Event, Lock

#: After this time a request counts as slow, like a download, and the next one begins beside it.
TURN_SECONDS = 0.5

_own_end: ContextVar[Event | None] = ContextVar("own_end", default=None)


class Turns:
    """Gate that lets a thread in when the one before it has ended its turn, or has had TURN_SECONDS."""

    def __init__(self) -> None:
        self._entrance = Lock()
        self._end = Event()
        self._deadline = 0.0

    @contextmanager
    def turn(self) -> Iterator[None]:
        with self._entrance:
            self._end.wait(max(0, self._deadline - time.monotonic()))
            self._end = Event()
            self._deadline = time.monotonic() + TURN_SECONDS
            _own_end.set(self._end)
        try:
            yield
        finally:
            end_turn()


def end_turn() -> None:
    """Let the next request begin, if this thread has the turn. Call it before waiting."""
    if end := _own_end.get():
        end.set()
