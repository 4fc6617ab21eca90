"""Memory of a town of 6,000 members in a day and a night: `python -m bench.memory [FOLDER]`.

The server starts as `make run` starts it, and follows XIQIAO_PROCESSES. ROWS sets the size of the large import,
and ROWS=0 omits it. The last step stands for long use: it opens every kind of page twice, and a night follows.
With FOLDER it measures a copy of that demonstration.
"""

import os
import random
import sys
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from io import BytesIO
from itertools import cycle, islice
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import urlencode

import psutil
from PIL import Image
from sqlalchemy import select
from werkzeug.datastructures import FileStorage
from werkzeug.test import encode_multipart
from werkzeug.urls import iri_to_uri

from bench.client import Browser, Response
from bench.data import installation
from bench.engines import copied
from bench.rosters import import_roster, invented, workbook
from bench.rows import ROWS
from bench.serving import Server, chosen_process_counts, serving
from bench.usage import memory, until_at_rest
from tests.support.cast import unit
from tests.support.crawl import PAGES_OF_A_KIND, crawl
from tests.support.engines import drop
from xiqiao import create_app
from xiqiao.config import Settings
from xiqiao.core.app import Intranet
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.locking.transactions import reading
from xiqiao.jobs.models import Job, JobState
from xiqiao.jobs.queue import ensure_job
from xiqiao.meetings.models import Meeting, MeetingState
from xiqiao.operations.nightly import NIGHTLY

PAGES, PHOTOGRAPHS, SMALL_ROSTER = 250, 6, 30
#: People who together reach every kind of page. Each opens only the kinds that those before have not.
WALKERS = ("hebo", "gu", "feng", "wen", "lin", "chen", "wu", "ji", "axi", "aan", "ashen")


def main(folder: str = "") -> None:
    settings = copied(Path(folder)) if folder else installation(1, is_filled=False)
    try:
        measure(settings, int(os.environ.get("ROWS", "10000")))
    finally:
        drop(settings)


def measure(settings: Settings, large_roster: int) -> None:
    people = invented(settings, SMALL_ROSTER + large_roster)
    app = create_app(settings)
    with serving(settings, processes=chosen_process_counts()[0]) as server:
        print(f"{'MB (PSS)':32}{'after':>7}{'peak':>7}")
        with _step(server, "the start"):
            until_at_rest(server.process.pid)
        with _step(server, f"{PAGES} daily pages"):
            _open_daily_pages(server)
        with _step(server, f"a record with {PHOTOGRAPHS} photographs"):
            _print_record_with_photographs(server, app)
        office = Browser(server.port, "lin", timeout=600)
        with _step(server, f"an import of {SMALL_ROSTER} rows"):
            import_roster(office, workbook(people[:SMALL_ROSTER]))
        with _step(server, "the nightly job"):
            _run_nightly_job(app)
            until_at_rest(server.process.pid)
        with _step(server, "a visit of the administrator"):
            administrator = Browser(server.port, "axi", timeout=600)
            for path in ("/", "/system"):
                _checked(administrator.get(path))
        if large_roster:
            with _step(server, f"an import of {large_roster:,} rows"):
                import_roster(office, workbook(people[SMALL_ROSTER:]))
        with _step(server, "every kind of page, and a night"):
            _open_every_kind_twice(server, app)
            _run_nightly_job(app)
            until_at_rest(server.process.pid)


@contextmanager
def _step(server: Server, name: str) -> Iterator[None]:
    """Print the memory of the server and its children after this block, and the most that was sampled within it."""
    samples, stop = [], threading.Event()

    def sample() -> None:
        while not stop.wait(0.1):
            with suppress(psutil.Error):  # a child has just ended
                samples.append(memory(server.process.pid))

    sampling = threading.Thread(target=sample)
    sampling.start()
    try:
        yield
    finally:
        stop.set()
        sampling.join()
    after = memory(server.process.pid)
    print(f"{name:32}{after:7.0f}{max([after, *samples]):7.0f}", flush=True)


def _checked(response: Response) -> Response:
    if response.status >= 400:
        raise RuntimeError(f"status {response.status}: {response.text[:200]}")
    return response


def _open_daily_pages(server: Server) -> None:
    rows = [row for row in ROWS if row.login and row.is_daily and row.post is None and "{" not in row.path]
    browsers = {login: Browser(server.port, login, timeout=120) for login in {row.login for row in rows}}
    for row in islice(cycle(rows), PAGES):
        _checked(browsers[row.login].get(row.path))
    _checked(browsers["lin"].get(f"/find?{urlencode({'words': '温佳兴'})}"))  # a misspelt name loads the sounds


def _open_every_kind_twice(server: Server, app: Intranet) -> None:
    visits = open_every_kind(server, app, WALKERS)
    for visit in visits:
        visit()
    print(f"{len(visits)} pages were opened twice", file=sys.stderr, flush=True)


def _print_record_with_photographs(server: Server, app: Intranet) -> None:
    with app.app_context():
        drafts = select(Meeting.id).where(Meeting.unit_id == unit("东一").id, Meeting.state == MeetingState.DRAFT)
        path = f"/meetings/{db.session.scalars(drafts.order_by(Meeting.id)).first()}"
    clerk = Browser(server.port, "feng", timeout=120)
    files = [FileStorage(_photograph(number), f"{number}.jpg") for number in range(PHOTOGRAPHS)]
    boundary, body = encode_multipart({"csrf_token": clerk.token, "photo": files})
    _checked(clerk.request("POST", f"{path}/photographs", body, f"multipart/form-data; boundary={boundary}"))
    if _checked(clerk.get(f"{path}/documents/record.docx")).body.count(b"word/media/") < PHOTOGRAPHS:
        raise RuntimeError("the Word file lacks the photographs")


def _photograph(seed: int) -> BytesIO:
    """Return a JPEG of the size to which browsers reduce a photograph."""
    noise = Image.frombytes("RGB", (400, 300), random.Random(seed).randbytes(400 * 300 * 3))
    stream = BytesIO()
    noise.resize((2400, 1800), Image.Resampling.BILINEAR).save(stream, "JPEG", quality=75)
    stream.seek(0)
    return stream


def _run_nightly_job(app: Intranet) -> None:
    """Bring tonight's job forward, and wait until the server's worker has done it."""
    with app.app_context():
        ensure_job(NIGHTLY, now())
        job = db.session.scalars(select(Job).where(Job.kind == NIGHTLY).order_by(Job.id.desc())).first()
        while job.state is JobState.WAITING and not job.fault:
            db.session.commit()
            time.sleep(1)
            with reading():  # the job may hold the writers' lock for longer than a writer waits
                db.session.refresh(job)
        if job.fault:
            raise RuntimeError(job.fault)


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


if __name__ == "__main__":
    main(*sys.argv[1:2])
