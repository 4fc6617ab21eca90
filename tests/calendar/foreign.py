"""Calendar programs that we did not write, asked what they see in a feed: [title, start, end] for each event, moments in
UTC and days as days.
"""

import os
import re
import shutil
import subprocess
import time
import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, date, datetime, timedelta
from pathlib import Path

Seen = list[list[str]]
CALCURSE_FORMATS = {"apt": r"%(start:epoch)\t%(end:epoch)\t%m\n", "event": r"day\t%m\n"}


def with_vobject(content: bytes) -> Iterator[list[str]]:
    import vobject

    calendar = vobject.readOne(content.decode())
    calendar.validate(raiseException=True)
    for event in calendar.vevent_list:
        event.validate(raiseException=True)
        start = event.dtstart.value
        yield [event.summary.value, plain(start), plain(event.dtend.value if hasattr(event, "dtend") else start)]


def with_ics(content: bytes) -> Iterator[list[str]]:
    import ics

    for event in ics.Calendar(content.decode()).events:
        if event.all_day:
            days = [event.begin.date(), event.end.date()]
            yield [event.name, plain(days[0]), plain(days[1])]
        else:
            yield [event.name, plain(event.begin.datetime), plain(event.end.datetime)]


def plain(moment: date | datetime) -> str:
    if not isinstance(moment, datetime):
        return moment.isoformat()
    return moment.astimezone(UTC).isoformat()  # a moment without zone would be taken for one of TZ: that is the test


def with_calcurse(path: Path, zone: str, folder: Path) -> Seen:
    """Import into an empty folder, then ask for everything; calcurse keeps days, so an end is the day after."""
    home = folder / f"calcurse-{zone.replace('/', '-')}"
    home.mkdir(parents=True)
    command = ["calcurse", "-q", "-D", str(home), "-C", str(home)]
    environment = {**os.environ, "TZ": zone, "LC_ALL": "C.UTF-8"}
    done = subprocess.run([*command, "-i", str(path)], env=environment, capture_output=True, text=True, check=True)
    assert "skipped" not in done.stderr, done.stderr
    formats = [part for kind, text in CALCURSE_FORMATS.items() for part in (f"--format-{kind}", text)]
    query = [*command, "-Q", "--from", "01/01/2026", "--to", "12/31/2027", *formats]
    listed = subprocess.run(query, env=environment, capture_output=True, text=True, check=True).stdout
    return sorted(_calcurse_list(listed))


def _calcurse_list(listed: str) -> Seen:
    """Return the listed events once, also those that are listed under two days."""
    day, found = date.min, dict[tuple[str, ...], None]()
    for line in listed.splitlines():
        if header := re.fullmatch(r"(\d\d)/(\d\d)/(\d\d):", line):
            day = date(2000 + int(header[3]), int(header[1]), int(header[2]))
        elif line.startswith("day\t"):
            found[line.removeprefix("day\t"), day.isoformat(), (day + timedelta(days=1)).isoformat()] = None
        elif line:
            start, end, title = line.split("\t")
            found[title, *(datetime.fromtimestamp(int(each), UTC).isoformat() for each in (start, end))] = None
    return [list(each) for each in found]


@contextmanager
def living_in(zone: str) -> Iterator[None]:
    """Set the time zone of this process, as on a computer there."""
    former = os.environ.get("TZ")
    os.environ["TZ"] = zone
    time.tzset()
    try:
        yield
    finally:
        os.environ.pop("TZ")
        os.environ.update({"TZ": former} if former is not None else {})
        time.tzset()


def seen_by(name: str, path: Path, zone: str, folder: Path) -> Seen:
    """Return the events that the program `name` reads in this time zone, sorted."""
    if name == "calcurse":
        return with_calcurse(path, zone, folder)
    reader = {"vobject": with_vobject, "ics": with_ics}[name]
    with living_in(zone), warnings.catch_warnings():
        warnings.simplefilter("ignore")
        return sorted(reader(path.read_bytes()))


def is_here(name: str) -> bool:
    return name != "calcurse" or shutil.which("calcurse") is not None
