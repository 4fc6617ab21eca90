"""Threads of the web server: a few for requests that read, and others for those that may write.

A writer holds the one write lock, and after each statement it waits for the interpreter behind every thread that draws
a page. So few threads read. Writers have their own, since they would fill these few while they wait for a long import.
"""

import time
from typing import Any

from waitress.task import ThreadedTaskDispatcher

from xiqiao.core.app import SAFE_METHODS

#: Two long downloads leave one thread for pages, also where there is one process only.
READING_THREADS = 3
#: One of them writes. The others wait for it, or do slow work before they write, such as reading an upload.
WRITING_THREADS = 4


class Dispatcher:
    """Task dispatcher for waitress, with one queue and pool of threads for safe requests and one for all others."""

    def __init__(self) -> None:
        self.readers = ThreadedTaskDispatcher()
        self.readers.set_thread_count(READING_THREADS)
        self.writers = ThreadedTaskDispatcher()
        self.writers.set_thread_count(WRITING_THREADS)

    def add_task(self, connection: Any) -> None:
        """Queue the next request of this connection."""
        method = getattr(connection.requests[0], "command", None)  # a malformed request has none
        (self.readers if method in SAFE_METHODS else self.writers).add_task(connection)

    def shutdown(self, timeout: float = 5) -> None:
        """Begin no more requests, and wait at most `timeout` seconds for those that run."""
        deadline = time.monotonic() + timeout
        pools = (self.writers, self.readers)
        for pool in pools:
            pool.set_thread_count(0)
        for pool in pools:
            pool.shutdown(timeout=max(0, deadline - time.monotonic()))
