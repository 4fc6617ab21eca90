"""迎检材料 of a large village through a real server: `python -m bench.inspection`.

The village has 20 branches and 2,000 photographed pages, of which the first branch has a fifth.
"""

import random
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from io import BytesIO
from itertools import pairwise
from zipfile import ZipFile

from PIL import Image, ImageDraw

from bench.client import Browser
from bench.data import installation
from bench.serving import Server, serving
from bench.usage import memory, until_at_rest
from tests.meetings.helpers import committed, outlined
from tests.meetings.ready import made_ready
from tests.members.people import enrol
from tests.support.actions import confirm, start_record
from tests.support.cast import account, unit
from tests.support.engines import drop
from xiqiao import create_app
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.files.uploads import Received, inspect
from xiqiao.meetings.attachments.actions import add_files
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import UnitKind

#: Records of each branch.
RECORDS = (20, *[5] * 4, *[4] * 15)
PAGES_OF_A_RECORD = 20
YEAR = today().year - 1


def main() -> None:
    settings = installation(0)
    try:
        with create_app(settings).app_context():
            village_id = _large_village()
        with serving(settings, processes=1) as server:
            _measure(server, f"/town/units/{village_id}/inspection.zip?year={YEAR}")
    finally:
        drop(settings)


def _large_village() -> int:
    village = create_unit(UnitKind.VILLAGE, "大村党总支", "大村", unit("西樵镇"))
    pages = [Received("page.jpg", inspect(page, "page.jpg")) for page in _pages(max(RECORDS) * PAGES_OF_A_RECORD)]
    for number, count in enumerate(RECORDS, 1):
        name, chair = f"大{number}", f"书记{number}"
        create_unit(UnitKind.COOPERATIVE_BRANCH, f"{name}支部", name, village, enabled_on=date(YEAR, 1, 1))
        for member in (chair, f"甲{number}", f"乙{number}"):
            enrol(member, short=name)
        for index in range(count):
            meeting = committed(start_record(outlined(name, day=date(YEAR, 6, index + 1)))[0])
            own_pages = pages[index * PAGES_OF_A_RECORD :][:PAGES_OF_A_RECORD]
            add_files(meeting, own_pages, by=account("lin"), at=now())
            confirm(made_ready(committed(meeting), chair, absent=0))
            db.session.commit()
    return village.id


def _pages(count: int) -> Iterator[bytes]:
    """Yield noisy pages with strokes. Each has one more blot, since a Word file stores equal pictures once."""
    chance = random.Random(1)
    page = Image.effect_noise((900, 1200), 12).convert("RGB").resize((1800, 2400)).point(lambda value: value + 90)
    pen = ImageDraw.Draw(page)
    for _ in range(6000):
        x, y = chance.randrange(100, 1700), chance.randrange(150, 2300, 90)
        pen.line([(x + chance.randrange(50), y + chance.randrange(50)) for _ in range(2)], "navy", 3)
    for number in range(count):
        pen.circle((100 + 4 * number, 60), 10, "black")
        stream = BytesIO()
        page.save(stream, "JPEG", quality=75)
        yield stream.getvalue()


def _measure(server: Server, path: str) -> None:
    office = Browser(server.port, "lin", timeout=600)
    office.get(f"/meetings/books/1?year={YEAR}")
    until_at_rest(server.process.pid)
    before = memory(server.process.pid)
    cookies = "; ".join(f"{name}={value}" for name, value in office.cookies.items())
    office.connection.close()
    times = [time.monotonic()]
    office.connection.request("GET", path, headers={"Cookie": cookies})
    response = office.connection.getresponse()
    archive = BytesIO()
    with ThreadPoolExecutor(1) as sampler:
        samples = sampler.submit(_peak_until, server, response.isclosed)
        while chunk := response.read1():
            archive.write(chunk)
            times.append(time.monotonic())
        response.close()
        peak = samples.result()
    with ZipFile(archive) as files:
        pages = sum(files.read(name).count(b"word/media/") // 2 for name in files.namelist())
        print(f"{len(files.namelist())} files, {pages} pictures, {len(archive.getvalue()) / 1e6:.0f} MB")
    print(f"first byte after {times[1] - times[0]:.1f} s, last after {times[-1] - times[0]:.0f} s")
    print(f"longest pause {max(later - earlier for earlier, later in pairwise(times)):.1f} s")
    print(f"the server grew by {peak - before:.0f} MB")


def _peak_until(server: Server, is_done: Callable[[], bool]) -> float:
    peak = 0.0
    while not is_done():
        peak = max(peak, memory(server.process.pid))
        time.sleep(0.1)
    return peak


if __name__ == "__main__":
    main()
