"""Splitting of a scanned minute book while a judge saves marks: `python -m bench.scans`."""

import random
import time
from concurrent.futures import ThreadPoolExecutor, wait
from io import BytesIO
from itertools import count

from PIL import Image

from bench import report
from bench.client import Browser, Response
from bench.data import installation
from bench.rounds import bring_in_judges, fill_crowd, open_places
from bench.saving import Post, crowd
from bench.serving import Server, serving
from bench.starting import until_at_rest
from tests.meetings.helpers import started
from tests.support.cast import account
from tests.support.engines import drop
from xiqiao import create_app
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.files.uploads import Received, inspect
from xiqiao.meetings.attachments.actions import add_book_pages

PAGES, TOO_MANY_PAGES = 30, 200
#: Seconds for the splitting, for a mark meanwhile, and for the refusal.
SPLIT_TARGET, MARK_TARGET, REFUSAL_TARGET = 20, 1, 2
#: Pixels of A4 at 300 dpi, and at the 72 dpi with which 200 pages stay below the limit of an upload.
FINE, COARSE = (2480, 3508), (595, 842)


def main() -> None:
    settings = installation(1, is_filled=False)
    try:
        with create_app(settings).app_context():
            fill_crowd(bring_in_judges(), open_places(1))
            splitting_path = _attach(_scan(PAGES, FINE))
            refused_path = _attach(_scan(TOO_MANY_PAGES, COARSE))
            db.engine.dispose()
        with serving(settings, processes=1) as server:
            _measure_splitting(server, splitting_path)
            _measure_refusal(server, refused_path)
    finally:
        drop(settings)


def _scan(page_count: int, size: tuple[int, int]) -> bytes:
    """Return a PDF of JPEG pages. They are noise, with about the bytes of scanned handwriting."""
    width, height = size[0] // 24, size[1] // 24
    noises = (random.Random(number).randbytes(width * height) for number in range(page_count))
    first, *others = (Image.frombytes("L", (width, height), noise).resize(size).convert("RGB") for noise in noises)
    stream = BytesIO()
    first.save(stream, "PDF", save_all=True, append_images=others, resolution=size[0] / 8.27, quality=60)
    return stream.getvalue()


def _attach(scan: bytes) -> str:
    """Begin a record of 东一 with this scan, and return the URL that splits it."""
    meeting = started()
    add_book_pages(meeting, [Received("记录本.pdf", inspect(scan, "记录本.pdf"))], by=account("feng"), at=now())
    db.session.flush()
    path = f"/meetings/{meeting.id}/files/{meeting.files[0].id}/splitting"
    db.session.commit()
    return path


def _measure_splitting(server: Server, path: str) -> None:
    login, posts = min(crowd(server.settings)[0].items())
    judge = Browser(server.port, login)
    clerk = Browser(server.port, "feng", timeout=120)
    marks = ((post, number) for number in count(1) for post in posts)
    mark_seconds(judge, *next(marks))  # compiles its statements and templates
    until_at_rest(server.process.pid)
    times = []
    with ThreadPoolExecutor(1) as pool:
        splitting = pool.submit(_timed_post, clerk, path)
        while wait([splitting], timeout=0.2).not_done:
            times.append(mark_seconds(judge, *next(marks)))
    response, seconds = splitting.result()
    if response.status != 303:
        raise RuntimeError(f"the scan was not split: {response.status}")
    _print_time(f"splitting {PAGES} pages", seconds, SPLIT_TARGET)
    _print_time(f"slowest of {len(times)} marks meanwhile", max(times), MARK_TARGET)


def _measure_refusal(server: Server, path: str) -> None:
    response, seconds = _timed_post(Browser(server.port, "feng"), path)
    if f"有 {TOO_MANY_PAGES} 页" not in response.text:
        raise RuntimeError(f"the scan was not refused for its length: {response.status}")
    _print_time(f"refusing {TOO_MANY_PAGES} pages", seconds, REFUSAL_TARGET)


def mark_seconds(judge: Browser, post: Post, number: int) -> float:
    """Save an indicator's mark of this number, which differs from the last, and return how long that took."""
    fields = {"entry": str(1 + number % 2), "reason": "现场看到", "drawn_from": str(number), "token": post.token}
    response, seconds = _timed_post(judge, post.path, **fields)
    if response.status != 200:
        raise RuntimeError(f"{post.path}: {response.status}")
    return seconds


def _timed_post(browser: Browser, path: str, **fields: str) -> tuple[Response, float]:
    start = time.monotonic()
    response = browser.post(path, **fields)
    return response, time.monotonic() - start


def _print_time(subject: str, seconds: float, target: int) -> None:
    print(f"{subject}: {seconds:.2f} s (target: {target}) {report.mark(seconds <= target)}", flush=True)


if __name__ == "__main__":
    main()
