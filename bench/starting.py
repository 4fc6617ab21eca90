"""`make run` in a new folder and once more: seconds until it answers, and the memory of all its processes.

`python -m bench.starting` measures this alone.
"""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from http.client import HTTPConnection
from itertools import cycle, islice

import psutil

from bench import report
from bench.client import Browser
from bench.report import ASKED, Start
from bench.rows import ROWS
from bench.serving import free_port


def starts() -> list[Start]:
    """Measure the first start, which makes the demonstration, and the second."""
    with tempfile.TemporaryDirectory() as folder:
        return [measured(folder), measured(folder)]


def measured(folder: str) -> Start:
    port = free_port()
    environment = {name: value for name, value in os.environ.items() if name not in ("SIZE", "DEMO", "DATABASE_URL")}
    begun = time.monotonic()
    with launched({**environment, "XIQIAO_INSTANCE": folder, "PORT": str(port), "HOST": "127.0.0.1"}) as launcher:
        while not answers(port):
            if launcher.poll() is not None:
                raise RuntimeError("it did not start")
            time.sleep(0.1)
        seconds, cpu = time.monotonic() - begun, cpu_of(launcher.pid)
        until_at_rest(launcher.pid)
        at_rest = memory(launcher.pid)
        rows = [row for row in ROWS if row.login and row.is_daily and row.post is None and "{" not in row.path]
        browsers = {login: Browser(port, login) for login in {row.login for row in rows}}
        for row in islice(cycle(rows), ASKED):
            browsers[row.login].get(row.path)
        return Start(seconds, cpu, at_rest, memory(launcher.pid))


def until_at_rest(pid: int) -> None:
    """Wait until the worker is idle."""
    time.sleep(5)
    before = -1.0
    while (used := cpu_of(pid)) - before > 0.2:
        before = used
        time.sleep(2)


def cpu_of(pid: int) -> float:
    return sum(sum(each.cpu_times()[:4]) for each in family(pid))


@contextmanager
def launched(environment: dict[str, str]) -> Iterator[subprocess.Popen[bytes]]:
    command = [sys.executable, "-m", "xiqiao.launch"]
    launcher = subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL)
    try:
        yield launcher
    finally:
        launcher.terminate()
        launcher.wait(40)


def answers(port: int) -> bool:
    """Return whether the sign-in page comes, and not the page that waits for the demonstration."""
    connection = HTTPConnection("127.0.0.1", port, timeout=60)
    try:
        connection.request("GET", "/sign-in")
        response = connection.getresponse()
        return response.status == 200 and not response.getheader("Refresh")
    except OSError:
        return False
    finally:
        connection.close()


def family(pid: int) -> list[psutil.Process]:
    launcher = psutil.Process(pid)
    return [launcher, *launcher.children(recursive=True)]


def memory(pid: int) -> float:
    """PSS: what several processes share counts once. Where the system does not tell it, what is each one's own."""
    used = [process.memory_full_info() for process in family(pid)]
    return sum(getattr(each, "pss", each.uss) for each in used) / 1e6


if __name__ == "__main__":
    report.starts(starts())
