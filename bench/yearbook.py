"""The Word yearbook of a branch that photographs its minute book: `python -m bench.yearbook [CHECKOUT]`.

With CHECKOUT, the code in that folder is measured first, for a comparison in the same run.
"""

import os
import random
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor, wait
from datetime import date, timedelta
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

from PIL import Image

from bench.client import Browser
from bench.data import installation
from bench.serving import Server, serving
from bench.starting import memory, until_at_rest
from tests.calendar.helpers import card_path
from tests.meetings.helpers import committed, started
from tests.meetings.ready import ALL_ANSWERED, made_ready
from tests.support.actions import confirm
from tests.support.cast import account, unit
from tests.support.engines import drop
from xiqiao import create_app
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.files.uploads import Received, inspect
from xiqiao.meetings.attachments.actions import add_files
from xiqiao.operations.version import version_text

RECORDS, PAGES_EACH, DOWNLOADS = 31, 3, 4
#: Downloads that follow each other, over which the memory must level off.
REPEATS = 10


def main(checkout: str = "") -> None:
    if checkout:  # -P keeps this file's folder out of the path, so that all imports come from the other checkout
        environment = os.environ | {"PYTHONPATH": str(Path(checkout).resolve())}
        subprocess.run([sys.executable, "-P", __file__], env=environment, check=True)
    settings = installation(0)
    try:
        year = today().year - 2  # before the demo's own records
        with create_app(settings).app_context():
            _photograph_book(year)
            book, card = f"/meetings/books/{unit('东一').id}/book.docx?year={year}", card_path()
            db.session.commit()
            db.engine.dispose()
        with serving(settings, processes=1) as server:
            print(version_text(), flush=True)
            _measure_download(server, book)
            _measure_repeated_downloads(server, book)
            _measure_card_beside_downloads(server, book, card)
    finally:
        drop(settings)


def _photograph_book(year: int) -> None:
    for number in range(RECORDS):
        pages = [_page(f"{number}-{page}.jpg") for page in range(PAGES_EACH)]
        add_photographed_record(date(year, 1, 5) + timedelta(days=11 * number), pages)


def add_photographed_record(day: date, pages: list[Received]) -> None:
    """Store a final record of 东一 that has these pages and no text."""
    meeting = made_ready(started(day=day))
    for item in meeting.sitting.items:
        item.text = item.points = item.decision = ""
    add_files(meeting, pages, by=account("feng"), at=now())
    meeting.note_answers(*ALL_ANSWERED)
    confirm(committed(meeting))
    db.session.commit()


def _page(name: str) -> Received:
    """Return noise with the pixels, and about the bytes, of a photographed page that a browser has reduced."""
    noise = Image.frombytes("L", (240, 320), random.Random(name).randbytes(240 * 320))
    stream = BytesIO()
    noise.resize((1800, 2400), Image.Resampling.BILINEAR).convert("RGB").save(stream, "JPEG", quality=75)
    return Received(name, inspect(stream.getvalue(), name))


def _measure_download(server: Server, book: str) -> None:
    """Print the CPU time of the server's first yearbook, and how far its memory rises meanwhile."""
    clerk, pid = Browser(server.port, "feng", timeout=600), server.process.pid
    until_at_rest(pid)
    cpu_before, samples = server.cpu_seconds(), [memory(pid)]
    with ThreadPoolExecutor(1) as pool:
        download = pool.submit(clerk.get, book)
        while wait([download], timeout=0.05).not_done:
            samples.append(memory(pid))
    seconds, content = server.cpu_seconds() - cpu_before, download.result().body
    pictures = sum(name.startswith("word/media/") for name in ZipFile(BytesIO(content)).namelist())
    print(f"  Word yearbook with {pictures} pages, {len(content) / 1e6:.0f} MB")
    print(f"  CPU time {seconds:.1f} s, added memory {max(samples) - samples[0]:.0f} MB (target: 100)", flush=True)


def _measure_repeated_downloads(server: Server, book: str) -> None:
    """Print the server's memory after its first yearbook, and after each further one."""
    clerk, pid = Browser(server.port, "feng", timeout=600), server.process.pid
    levels = [memory(pid)]
    while len(levels) < REPEATS:
        _page_seconds(clerk, book)
        levels.append(memory(pid))
    print(f"  memory after each of {REPEATS} downloads: {', '.join(f'{level:.0f}' for level in levels)} MB")
    print(f"  rise after the second: {max(levels[1:]) - levels[1]:.0f} MB (target: 30)", flush=True)


def _measure_card_beside_downloads(server: Server, book: str, card: str) -> None:
    clerks = [Browser(server.port, "feng", timeout=600) for _ in range(DOWNLOADS)]
    member = Browser(server.port, timeout=600)
    _page_seconds(member, card)  # compiles its templates
    times = []
    with ThreadPoolExecutor(DOWNLOADS) as pool:
        downloads = [pool.submit(clerk.get, book) for clerk in clerks]
        while wait(downloads, timeout=0.5).not_done:
            times.append(_page_seconds(member, card))
    statuses = sorted(download.result().status for download in downloads)
    print(f"  slowest card beside downloads with status {statuses}: {max(times):.2f} s (target: 2)", flush=True)


def _page_seconds(browser: Browser, path: str) -> float:
    start = time.monotonic()
    if (status := browser.get(path).status) != 200:
        raise RuntimeError(f"{path}: {status}")
    return time.monotonic() - start


if __name__ == "__main__":
    main(*sys.argv[1:2])
