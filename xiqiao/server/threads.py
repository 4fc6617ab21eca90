"""Threads of the web server: some for requests that read, and others for those that may write.

So writers who wait for a long import never occupy the threads that serve pages.
"""

import time
from dataclasses import dataclass
from typing import Any

from waitress.task import ThreadedTaskDispatcher

from xiqiao.core.locking.transactions import SAFE_METHODS
from xiqiao.core.locking.turns import Turns

#: One of them has the turn. The others serve slow requests: two long downloads leave two threads for pages.
READING_THREADS = 4
#: One of them writes. The others wait for it, or do slow work before they write, such as reading an upload.
WRITING_THREADS = 4


@dataclass(frozen=True)
class ReadingTask:
    """Task for waitress that serves the next request of a connection in its turn."""

    connection: Any
    turns: Turns

    def service(self) -> None:
        with self.turns.turn():
            self.connection.service()

    def cancel(self) -> None:
        self.connection.cancel()


class Dispatcher:
    """Task dispatcher for waitress, with one queue and pool of threads for safe requests and one for all others."""

    def __init__(self) -> None:
        self.turns = Turns()
        self.readers = ThreadedTaskDispatcher()
        self.readers.set_thread_count(READING_THREADS)
        self.writers = ThreadedTaskDispatcher()
        self.writers.set_thread_count(WRITING_THREADS)

    def add_task(self, connection: Any) -> None:
        """Queue the next request of this connection."""
        if getattr(connection.requests[0], "command", None) in SAFE_METHODS:  # a malformed request has no method
            self.readers.add_task(ReadingTask(connection, self.turns))
        else:
            self.writers.add_task(connection)

    def shutdown(self, timeout: float = 5) -> None:
        """Begin no more requests, and wait at most `timeout` seconds for those that run."""
        deadline = time.monotonic() + timeout
        pools = (self.writers, self.readers)
        for pool in pools:
            pool.set_thread_count(0)
        for pool in pools:
            pool.shutdown(timeout=max(0, deadline - time.monotonic()))
