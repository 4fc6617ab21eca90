"""Check of an iCalendar file's lines and events against RFC 5545, for `xiqiao check-feed`."""

from collections.abc import Iterator
from datetime import datetime
from io import BytesIO
from typing import Any

from icalendar import Calendar

#: Longest line in bytes, without its CRLF.
LONGEST_LINE = 75
#: Properties without which phones reject an event.
REQUIRED_PROPERTIES = ("UID", "DTSTAMP", "DTSTART", "SUMMARY")


def check_feed(content: bytes) -> Iterator[tuple[int, str]]:
    """Yield line number and message for each error for which calendar programs may refuse a file.

    The number is 0 for an error of the whole file. Only line ends and events are checked, so a well-formed file
    without events passes, even a vCard.
    """
    for number, line in enumerate(BytesIO(content), 1):
        if not line.endswith(b"\r\n") or len(line) > LONGEST_LINE + len(b"\r\n"):
            yield number, f"行尾应是回车加换行（CRLF），一行最多 {LONGEST_LINE} 个字节。"
    try:
        events = Calendar.from_ical(content.decode()).walk("VEVENT")
    except (ValueError, IndexError, AttributeError, OSError) as error:  # broken input raises any of these
        yield 0, f"读不懂：{error}"
        return
    for event in events:
        for name in REQUIRED_PROPERTIES:
            if name not in event:
                yield 0, f"“{event.get('SUMMARY', '')}”缺少 {name}。"
        for part, reason in event.errors or _unknown_zones(event):
            yield 0, f"“{event.get('SUMMARY', '')}”的 {part or '一行'} 读不懂：{reason}"
    uids = [str(event["UID"]) for event in events if "UID" in event]
    if len(set(uids)) < len(uids):
        yield 0, "有的活动 UID 相同，有的程序只显示其中一个。"


def _unknown_zones(event: Any) -> Iterator[tuple[str, str]]:
    """Yield name and reason for each time in an unknown zone, which icalendar reads without a zone or an error."""
    for name in ("DTSTART", "DTEND"):
        moment = getattr(event.get(name), "dt", None)
        if isinstance(moment, datetime) and not moment.tzinfo and (zone := event[name].params.get("TZID")):
            yield name, f"没有“{zone}”这个时区。"
