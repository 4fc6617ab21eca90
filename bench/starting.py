"""`make run` in a new folder and once more: seconds until it responds, and the memory of all its processes.

`python -m bench.starting` measures this alone; XIQIAO_PROCESSES=2 measures it with two web processes.
"""

import os
import random
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from html import unescape
from http.client import HTTPConnection
from itertools import cycle, islice
from typing import Any
from urllib.parse import quote, urlencode

import psutil

from bench import report
from bench.client import Browser, Response
from bench.importing import import_roster, workbook
from bench.report import ASKED, Start
from bench.rows import ROWS
from bench.serving import free_port
from xiqiao.core.clock import today
from xiqiao.demo.random_township import invent_member

#: A member of the demo, spelt 温家兴 there, and his branch.
MISSPELT_NAME = "温佳兴"
BRANCH = "东一"
#: The head of the office, a clerk, a judge, a member and the system administrator.
CRAWLERS = ("lin", "feng", "gu", "hebo", "axi")


def starts() -> list[Start]:
    """Measure the first start, which makes the demonstration, and the second."""
    with tempfile.TemporaryDirectory() as folder:
        return [measured(folder), measured(folder)]


def measured(folder: str) -> Start:
    port = free_port()
    environment = {name: value for name, value in os.environ.items() if name not in ("SIZE", "DEMO", "DATABASE_URL")}
    begun = time.monotonic()
    with launched({**environment, "XIQIAO_INSTANCE": folder, "PORT": str(port), "HOST": "127.0.0.1"}) as launcher:
        while not responds(port):
            if launcher.poll() is not None:
                raise RuntimeError("it did not start")
            time.sleep(0.1)
        seconds, cpu = time.monotonic() - begun, cpu_of(launcher.pid)
        until_at_rest(launcher.pid)
        at_rest = memory(launcher.pid)
        servers = _servers(launcher.pid, port)
        for server in servers:
            _use(server, port)
        until_at_rest(launcher.pid)
        in_use = memory(launcher.pid)
        for server in servers:
            _open_every_kind(server, port)
        return Start(seconds, cpu, at_rest, in_use, memory(launcher.pid))


def _servers(pid: int, port: int) -> list[psutil.Process]:
    """Return the processes that serve pages: the launcher's forks, or the launcher itself if it has none."""
    launcher, *children = family(pid)
    forks = [child for child in children if any(line.laddr.port == port for line in child.net_connections("tcp"))]
    return forks or [launcher]


class _PinnedBrowser(Browser):
    """A browser that is served by one process only. Left to chance, one process gets most of the connections."""

    def __init__(self, port: int, login: str | None, server: psutil.Process) -> None:
        self.server = server
        super().__init__(port, login, timeout=120)

    def request(self, *arguments: Any, **options: Any) -> Response:
        for _ in range(1000):
            super().request("GET", "/healthz")
            own_address = self.connection.sock and self.connection.sock.getsockname()
            if any(each.raddr == own_address for each in self.server.net_connections("tcp")):
                return super().request(*arguments, **options)
            self.connection.close()
        raise RuntimeError(f"process {self.server.pid} accepts no connection")


def _use(server: psutil.Process, port: int) -> None:
    """Let one process serve the daily pages, a search for a misspelt name, and an import of three members."""
    rows = [row for row in ROWS if row.login and row.is_daily and row.post is None and "{" not in row.path]
    browsers = {login: _PinnedBrowser(port, login, server) for login in {row.login for row in rows}}
    for row in islice(cycle(rows), ASKED):
        browsers[row.login].get(row.path)
    office = browsers["lin"]
    if "读音相同" not in office.get(f"/find?{urlencode({'words': MISSPELT_NAME})}").text:
        raise RuntimeError(f"{MISSPELT_NAME} was not found by its sound")
    chance = random.Random(server.pid)
    roster = workbook([(invent_member(chance, set(), today()), BRANCH) for _ in range(3)])
    import_roster(office, roster)


def _open_every_kind(server: psutil.Process, port: int) -> None:
    """Let one process serve each kind of page and download that links lead to. Ids and codes make no new kind."""
    kinds = set()
    for login in CRAWLERS:
        browser = _PinnedBrowser(port, login, server)
        waiting = ["/"]
        while waiting:
            response = browser.get(waiting.pop(0))
            is_page = response.headers.get("content-type", "").startswith("text/html")
            for link in re.findall(r'<a [^>]*href="(/[^"#]*)', response.text if is_page else ""):
                kind = login, re.sub(r"[^/]*\d[^/]*", "", link.partition("?")[0])
                if kind not in kinds:
                    kinds.add(kind)
                    waiting.append(quote(unescape(link), safe="/?&=%+"))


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


def responds(port: int) -> bool:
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
