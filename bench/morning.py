"""The morning when everybody comes, on a real server: `python -m bench.morning [FOLDER]`.

First the processor time of a card or desk, with that of the database; then 25 judges save while 25 people open cards
and desks without a pause, each page as somebody else; both on each engine. At last 400 browsers arrive, and each leaves
six connections open. With FOLDER it measures a copy of that demonstration.
"""

from __future__ import annotations

import resource
import socket
import sys
import threading
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from itertools import cycle
from pathlib import Path

import psutil
from sqlalchemy import func, select

from bench import report
from bench.client import Browser
from bench.crowd import new_cards, newcomers
from bench.data import installation
from bench.engines import copied, on_engine
from bench.rounds import bring_in_judges, fill_crowd, open_places
from bench.saving import saving_at_once
from bench.serving import Server, serving
from bench.starting import memory
from tests.engines import drop
from tests.visitor import Visitor
from xiqiao import create_app
from xiqiao.config import Settings
from xiqiao.core.db import db
from xiqiao.core.roles import Role

JUDGES, READERS = 25, 25
#: Cards, members' desks and clerks' desks that the readers open in turns.
CARDS, MEMBERS, CLERKS = 300, 250, 50
#: Pages whose processor time is measured, and those that are opened before them.
TIMED_PAGES, WARM_PAGES = 300, 200
BROWSERS, CONNECTIONS = 400, 6
#: Address of a page, and the cookies of the person who opens it.
Visit = tuple[str, dict[str, str]]


def main(folder: str = "") -> None:
    with ExitStack() as stack:
        sqlite = copied(Path(folder)) if folder else installation(1, is_filled=False)
        stack.callback(drop, sqlite)
        visits = prepared_visits(sqlite)
        engines = {"SQLite": sqlite, "PostgreSQL": on_engine("postgresql", sqlite, stack)}
        for engine, settings in engines.items():
            print(f"{engine}: {page_milliseconds(settings, visits):.1f} ms of processor time a page")
        savings = {}
        for engine, settings in engines.items():
            with serving(settings) as server:
                statuses: list[int] = []
                savings[engine] = saving_at_once(server, JUDGES, meanwhile=reading(server, visits, statuses))
                print(
                    f"{engine}: {len(statuses) / savings[engine].seconds:.0f} pages read a second, "
                    f"by status {dict(Counter(statuses))}; {memory(server.process.pid):.0f} MB"
                )
        report.savings(savings)
        with serving(sqlite) as server:
            waited = longest_wait(server) * 1000
        is_reached = waited < report.MOST_WAITED
        print(f"\nbeside {BROWSERS} idle browsers a visitor waited at most {waited:.0f} ms {report.mark(is_reached)}")


def prepared_visits(settings: Settings) -> list[Visit]:
    """Add judges with open sheets, and readers; return the readers' visits, the kinds evenly mixed."""
    app = create_app(settings)
    with app.app_context():
        fill_crowd(bring_in_judges(), open_places(1))
        cards = new_cards(CARDS)
        logins = newcomers(Role.MEMBER, MEMBERS), newcomers(Role.RECORDER, CLERKS)

    def desk(login: str) -> Visit:
        visitor = Visitor(app)
        visitor.sign_in_as(login)
        cookie = visitor.client.get_cookie(app.config["SESSION_COOKIE_NAME"])
        return "/", {cookie.key: cookie.value}

    kinds = [[(card, {}) for card in cards], *([desk(login) for login in kind] for kind in logins)]
    with app.app_context():
        db.engine.dispose()
    placed = [(number / len(kind), visit) for kind in kinds for number, visit in enumerate(kind)]
    return [visit for _, visit in sorted(placed, key=lambda pair: pair[0])]


def page_milliseconds(settings: Settings, visits: list[Visit]) -> float:
    """Return the processor time of a page in this process, with that of PostgreSQL, which must run on this machine."""
    app = create_app(settings)
    processes = [psutil.Process()]
    if not settings.is_sqlite:
        with app.app_context():  # the pool gives this one connection to all pages
            processes.append(psutil.Process(db.session.scalar(select(func.pg_backend_pid()))))

    def seconds_after(own_visits: list[Visit]) -> float:
        for path, cookies in own_visits:
            client = app.test_client()
            for name, value in cookies.items():
                client.set_cookie(name, value)
            if (status := client.get(path).status_code) != 200:
                raise RuntimeError(f"{path}: {status}")
        return sum(sum(process.cpu_times()[:2]) for process in processes)

    timed = visits[WARM_PAGES : WARM_PAGES + TIMED_PAGES]
    before = seconds_after(visits[:WARM_PAGES])
    after = seconds_after(timed)
    with app.app_context():
        db.engine.dispose()
    return (after - before) * 1000 / len(timed)


@contextmanager
def reading(server: Server, visits: list[Visit], statuses: list[int]) -> Iterator[None]:
    """Let the readers open pages until the block ends, and note the status of each."""
    stop = threading.Event()

    def read(own_visits: list[Visit]) -> None:
        browser = Browser(server.port)
        for path, cookies in cycle(own_visits):
            if stop.is_set():
                return
            browser.cookies = dict(cookies)
            statuses.append(browser.get(path).status)

    share = len(visits) // READERS
    threads = [threading.Thread(target=read, args=(visits[n * share : (n + 1) * share],)) for n in range(READERS)]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        stop.set()
        for thread in threads:
            thread.join()


def longest_wait(server: Server) -> float:
    """Return the longest time in seconds that a new visitor waits, while browsers arrive as fast as they can."""
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    waits = []
    with ExitStack() as lines:
        for _ in range(BROWSERS):
            visitor, begun = Browser(server.port), time.monotonic()
            lines.callback(visitor.connection.close)
            visitor.get("/sign-in")
            waits.append(time.monotonic() - begun)
            for _ in range(CONNECTIONS - 1):
                lines.enter_context(socket.create_connection(("127.0.0.1", server.port), timeout=30))
    return max(waits)


if __name__ == "__main__":
    main(*sys.argv[1:2])
