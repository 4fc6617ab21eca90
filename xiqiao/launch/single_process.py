"""Web server and worker in one process.

The worker has the main thread, because only there can a signal interrupt a job that is out of time.
"""

import faulthandler
import os
import signal
import socket
import sys
import threading
from _thread import start_new_thread
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from multiprocessing.process import BaseProcess

from xiqiao.commands.worker import run_worker
from xiqiao.core.app import Intranet
from xiqiao.core.db import db
from xiqiao.server.serving import on_stop_signal, serve_until, stop_signals

#: Beside a job, a page waits this long for the interpreter lock after each row that it reads. The default is 0.005.
_SWITCH_SECONDS = 0.0002
#: Time that a job gets to finish after a stop signal. If it is cut off, it runs again after the next start.
_GRACE_SECONDS = 15
#: Time after which the process ends in any case. The last checkpoint may wait 5 s for the job's transaction.
_LAST_RESORT_SECONDS = 25


def serve_in_one_process(
    app: Intranet,
    listener: socket.socket,
    stop: threading.Event,
    preparing: BaseProcess,
    *,
    has_worker: bool,
    before_cut_off: Callable[[], None],
) -> None:
    """Run server and worker until `stop` is set. If either fails, exit with status 1, so that systemd restarts both.

    If a job outlasts the stop, `before_cut_off` is called in another thread, and the process exits with status 1 too.
    """
    sys.setswitchinterval(_SWITCH_SECONDS)
    try:
        with _stop_with_deadline(stop, before_cut_off), _server_thread(app, listener, stop):
            _await_preparation(preparing, stop)  # the worker would compete with it for the database
            if has_worker and not stop.is_set():
                run_worker(app, stop)
            stop.wait()
    except BaseException:  # even a job that calls `sys.exit(0)` is a failure
        app.logger.exception("the worker or the web server failed")
        sys.exit("后台任务或网页服务意外结束，本系统已随之停止。请重新启动。")
    with app.app_context():
        db.engine.dispose()


@contextmanager
def _server_thread(app: Intranet, listener: socket.socket, stop: threading.Event) -> Iterator[None]:
    """Serve during this block. If the server fails, set `stop`, and raise its exception after the block."""
    with ThreadPoolExecutor(1) as executor:
        server = executor.submit(serve_until, app, listener, stop)
        server.add_done_callback(lambda _: stop.set())
        try:
            yield
        finally:
            stop.set()
    server.result()


@contextmanager
def _stop_with_deadline(stop: threading.Event, before_cut_off: Callable[[], None]) -> Iterator[None]:
    """Set `stop` at a signal. If the block does not end in time after that, call `before_cut_off` and exit."""
    has_ended = threading.Event()

    def stop_in_time() -> None:
        stop.set()
        if not has_ended.wait(_GRACE_SECONDS):
            try:
                before_cut_off()
            finally:
                os._exit(1)

    def begin_stop(*_: object) -> None:
        on_stop_signal(stop.set)  # further signals must not extend the deadline
        # While a regular expression holds the interpreter lock, no thread runs. Then print where it hangs, and exit.
        faulthandler.dump_traceback_later(_LAST_RESORT_SECONDS, exit=True)
        start_new_thread(stop_in_time, ())

    for number in stop_signals():
        signal.signal(number, begin_stop)
    try:
        yield
    finally:
        has_ended.set()
        faulthandler.cancel_dump_traceback_later()


def _await_preparation(preparing: BaseProcess, stop: threading.Event) -> None:
    """Wait until the fork has ended, or end it once `stop` is set."""
    while preparing.is_alive() and not stop.is_set():
        preparing.join(0.3)
    preparing.terminate()
    preparing.join()
