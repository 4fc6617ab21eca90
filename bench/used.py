"""CPU time of pages on a server that has been used for long, beside a new one: `python -m bench.used [FOLDER]`.

With FOLDER it measures copies of that demonstration.
"""

import sys
from collections import defaultdict
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from statistics import median
from types import SimpleNamespace

from werkzeug.urls import iri_to_uri

from bench.client import Browser
from bench.data import installation
from bench.engines import copied
from bench.report import mark
from bench.serving import SINGLE, Server, serving
from tests.support.crawl import PAGES_OF_A_KIND, crawl
from tests.support.engines import drop
from xiqiao import create_app
from xiqiao.core.app import Intranet

OFFICE = "lin"
PAGES = {"dashboard of a secretary": ("wen", "/"), "a judge's day page": ("gu", "/sheets/day")}
ROUNDS, REQUESTS = 9, 20
MOST_SLOWDOWN = 1.15


def main(folder: str = "") -> None:
    with ExitStack() as stack:
        settings = copied(Path(folder)) if folder else installation(1, is_filled=False)
        stack.callback(drop, settings)
        copy = copied(settings.instance)
        stack.callback(drop, copy)
        # Beside a worker or a second process, the measured pages could get a connection that was hardly used.
        new = stack.enter_context(serving(settings, kind=SINGLE))
        used = stack.enter_context(serving(copy, kind=SINGLE))
        visits = open_every_kind(used, create_app(copy), [OFFICE])
        print(f"{f'CPU ms, after {len(visits)} pages':28}{'new':>7}{'used':>7}{'ratio':>7}")
        for name, (login, path) in PAGES.items():
            on_new, on_used = _measure_in_turns([new, used], login, path)
            ratio = on_used / on_new
            print(f"{name:28}{on_new:7.1f}{on_used:7.1f}{ratio:7.2f} {mark(ratio <= MOST_SLOWDOWN)}", flush=True)


def open_every_kind(server: Server, app: Intranet, logins: Sequence[str]) -> list[Callable[[], object]]:
    """Follow the links on these people's dashboards to one page of each kind. Return a call that repeats each."""
    opened = defaultdict(lambda: PAGES_OF_A_KIND - 1)  # leaves the crawl one page of each kind
    visits = []
    for login in logins:
        get = partial(_response, Browser(server.port, login, timeout=600))
        visitor = SimpleNamespace(app=app, client=SimpleNamespace(get=get))
        visits += [partial(get, path) for path, _, _ in crawl(visitor, "/", "/more", opened=opened, by_words=False)]
    return visits


def _response(browser: Browser, path: str, **_options: object) -> SimpleNamespace:
    """Open a page, and return as much of a test response as `crawl` reads. The test client's options do not apply."""
    response = browser.get(iri_to_uri(path))
    if response.status >= 500:
        raise RuntimeError(f"{path}: {response.status}")
    mimetype = response.headers.get("content-type", "").partition(";")[0]
    text = response.text if mimetype == "text/html" else ""
    return SimpleNamespace(mimetype=mimetype, text=text, location=response.headers.get("location"))


def _measure_in_turns(servers: Sequence[Server], login: str, path: str) -> list[float]:
    """Return each server's median time for this page. A first round warms it up, and is not counted."""
    browsers = {server: Browser(server.port, login, timeout=120) for server in servers}
    rounds = [[_milliseconds(server, browsers[server], path) for server in servers] for _ in range(1 + ROUNDS)]
    return [median(times) for times in zip(*rounds[1:], strict=True)]


def _milliseconds(server: Server, browser: Browser, path: str) -> float:
    before = server.cpu_seconds()
    for _ in range(REQUESTS):
        if (status := browser.get(path).status) != 200:
            raise RuntimeError(f"{path}: {status}")
    return (server.cpu_seconds() - before) * 1000 / REQUESTS


if __name__ == "__main__":
    main(*sys.argv[1:2])
