"""Reader of plans from other calendar programs (.ics). Each event becomes a row of the import.

Events are parsed one by one, so that a broken event fails only its own row. Times without a zone are read as Beijing
time. Texts are read like the cells of a table. Private events are refused, and so are recurring ones, which people
plan as a series.
"""

import re
from collections.abc import Mapping
from datetime import date, datetime, time
from typing import Any

from icalendar import Event

from xiqiao.calendar.feeds.ical import CANCELLED_MARK
from xiqiao.calendar.importing.importer import EventsImporter
from xiqiao.calendar.importing.times import times_of
from xiqiao.core.clock import SHANGHAI
from xiqiao.core.dates import ONE_DAY
from xiqiao.core.display.formatting import day, shortened
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.cells.readers import LeftOut, Value
from xiqiao.imports.formats.decoding import decoded
from xiqiao.imports.headers.private_data import without_id_number
from xiqiao.imports.importers import OtherFile
from xiqiao.imports.tables.rows import ERROR, WARNING, Row, RowFinding
from xiqiao.imports.tables.texts import CELL_NOT_READ

MOST_BYTES = 2 * 1024 * 1024
CALENDAR_BEGIN = re.compile(rb"(?:\xef\xbb\xbf)?\s*BEGIN:VCALENDAR", re.IGNORECASE)
#: Line break within a property. Some programs put it inside a character, so lines are joined before they are decoded.
FOLD = re.compile(rb"(?:\r\n|\r|\n)[ \t]")
EVENT_BEGIN = re.compile(r"^BEGIN:VEVENT\s*$", re.IGNORECASE | re.MULTILINE)
EVENT_END = re.compile(r"^END:VEVENT\s*$", re.IGNORECASE | re.MULTILINE)
#: Parts of the definition of a zone. The library would keep a parsed one for all later files, so it gets none.
ZONE_BEGIN = re.compile(r"^BEGIN:VTIMEZONE\s*$", re.IGNORECASE | re.MULTILINE)
ZONE_NAME = re.compile(r"^TZID(?:;[^:\n]*)?:(.*)", re.IGNORECASE | re.MULTILINE)
ZONE_OFFSET = re.compile(r"^TZOFFSETTO:([+-]\d{4})", re.IGNORECASE | re.MULTILINE)
#: Outlook cancels all events of a file with this header.
CANCEL_METHOD = re.compile(r"^METHOD:CANCEL\s*$", re.IGNORECASE | re.MULTILINE)
#: Property that fills each column of text.
TEXT_PROPERTIES = {
    "title": "SUMMARY",
    "place": "LOCATION",
    "theme": "CATEGORIES",
    "contact": "CONTACT",
    "content": "DESCRIPTION",
}
HTML_TAG = re.compile(r"</[a-z]+>|<br ?/?>", re.IGNORECASE)
SHEET = "日历"


def is_calendar(content: bytes, name: str) -> bool:
    return CALENDAR_BEGIN.match(content) is not None or name.lower().endswith(".ics")


def refuse_calendar(content: bytes) -> None:
    """Refuse a file that is too large or does not begin like a calendar."""
    if CALENDAR_BEGIN.match(content) is None:
        raise RuleBroken("这不是日历文件（.ics），请从日历程序里重新导出。", "file")
    if len(content) > MOST_BYTES:
        raise RuleBroken("日历文件超过 2 MB，请只导出要用的时段。", "file")


def read_calendar(content: bytes) -> tuple[list[Row], list[RowFinding]]:
    """Return a row for each event, and the findings about the whole file, of which there are none.

    Raises RuleBroken if the whole file cannot be read.
    """
    refuse_calendar(content)
    if (text := decoded(FOLD.sub(b"", content))) is None:
        raise RuleBroken("日历文件里有乱码，请从日历程序里重新导出。")
    head, *events = EVENT_BEGIN.split(text)
    if not events:
        raise RuleBroken("日历文件里没有活动。")
    if len(events) > EventsImporter.most_rows:
        raise RuleBroken(f"活动超过 {EventsImporter.most_rows} 个，请只导出要用的时段。")
    offsets = _zone_offsets(text)
    rows = [_read_event(number, event, offsets) for number, event in enumerate(events, 1)]
    if CANCEL_METHOD.search(head):
        for row in rows:
            row.values["state"] = "cancelled"
    return rows, []


CALENDAR_FILE = OtherFile(".ics", is_mine=is_calendar, refuse=refuse_calendar, read=read_calendar)


def _zone_offsets(text: str) -> dict[str, set[str]]:
    """Return the UTC offsets of each zone that the file defines, by its name. One with summer time has several."""
    return {
        name[1].strip().strip('"').replace("\\", ""): set(ZONE_OFFSET.findall(zone))
        for zone in ZONE_BEGIN.split(text)[1:]
        if (name := ZONE_NAME.search(zone))
    }


def _in_own_zone(event: Any, name: str, moment: Any, offsets: Mapping[str, set[str]]) -> Any:
    """Attach to a naive datetime the UTC offset that the file defines for the TZID of the event's property `name`.

    Dates, aware datetimes and values without a TZID are returned unchanged. Raises RuleBroken if the file does not
    give the zone one fixed offset.
    """
    zone_name = event[name].params.get("TZID")
    if not zone_name or not isinstance(moment, datetime) or moment.tzinfo:
        return moment
    zone_offsets = offsets.get(zone_name, set())
    if len(zone_offsets) != 1:
        raise RuleBroken(f"读不出时区“{shortened(zone_name, 40)}”，请在原日历里改成北京时间再导出。")
    return moment.replace(tzinfo=datetime.strptime(min(zone_offsets), "%z").tzinfo)


def _read_event(number: int, text: str, offsets: Mapping[str, set[str]]) -> Row:
    """Parse the text of one VEVENT into a row. One that cannot be imported gets an error; nothing is raised."""
    row = Row(SHEET, number, {})
    try:
        # Untyped, as each property may have a value of any of the library's classes.
        event: Any = Event.from_ical(f"BEGIN:VEVENT\r\n{EVENT_END.split(text)[0].strip()}\r\nEND:VEVENT\r\n")
        if _keyword(event, "CLASS") not in ("", "PUBLIC"):  # before its texts are read, since a preview is stored
            raise RuleBroken(f"{day(event.start)}的这一项是私人日程，不导入。可以公开的，请在原日历里改成公开再导出。")
        _read_texts(event, row)
        row.values["uid"] = str(event.get("UID", "")) or None
        if _keyword(event, "STATUS") in ("CANCELLED", "CANCELED"):
            row.values |= {"state": "cancelled", "title": row.text("title").removeprefix(CANCELLED_MARK)}
        if event.keys() & {"RRULE", "RDATE", "RECURRENCE-ID"}:
            raise RuleBroken("重复的活动请在这里排成系列活动，或者在原日历里改为逐个活动。")
        start = _in_own_zone(event, "DTSTART", event.start, offsets)
        end = _in_own_zone(event, "DTEND" if "DTEND" in event else "DTSTART", event.end, offsets)
        row.values |= _times(start, end)
    except RuleBroken as error:
        return _refused(row, error.sentence)
    except ValueError, TypeError, OverflowError, IndexError, AttributeError, OSError:
        # Broken input raises errors of many kinds: OSError for a TZID that names a folder of zones, such as Asia.
        return _refused(row, "这个活动读不懂，请在原日历里核对。")
    try:
        times_of(row.values)  # only to report an impossible time here; the importer reads it again
    except ValueError as error:
        return _refused(row, str(error))
    return row


def _keyword(event: Any, name: str) -> str:
    return str(event.get(name, "")).strip().upper()


def _read_texts(event: Any, row: Row) -> None:
    """Read the event's texts into the row with the readers of their columns. Raises RuleBroken for an encoded one."""
    for column in EventsImporter.columns:
        if (name := TEXT_PROPERTIES.get(column.key)) is None:
            continue
        value = event.get(name, [])
        parts = value if isinstance(value, list) else [value]  # CONTACT may occur several times
        for encoding in {part.params.get("ENCODING", "8BIT").upper() for part in parts} - {"7BIT", "8BIT"}:
            raise RuleBroken(f"文字用了 {shortened(encoding, 20)} 编码，读不出来。请换一个日历程序导出，或者改用表格。")
        text = without_id_number("、".join(map(str, event.categories if name == "CATEGORIES" else parts)))
        warning = RowFinding(WARNING, SHEET, label=column.label)
        try:
            row.values[column.key] = column.read(text)
        except LeftOut as error:
            row.findings.append(warning._replace(sentence=f"{CELL_NOT_READ}{error}"))
        except ValueError as error:
            raise RuleBroken(f"{column.label}：{error}") from error
        if HTML_TAG.search(row.text(column.key)):
            row.findings.append(warning._replace(sentence="文字里夹着网页代码，请在发布以前打开草稿删去。"))


def _refused(row: Row, sentence: str) -> Row:
    row.findings.append(RowFinding(ERROR, SHEET, sentence=sentence))
    return row


def _times(start: date, end: Any) -> dict[str, Value]:
    """Return the values of the day and time columns, in Beijing time.

    `start` and `end` are both dates, for whole days, or both datetimes.
    """
    if not isinstance(start, datetime):
        last = end - ONE_DAY if end > start else end  # DTEND is the day after the last
        return {"day": start.isoformat(), "last_day": last.isoformat() if last != start else None}
    begin, end = (moment.replace(tzinfo=moment.tzinfo or SHANGHAI).astimezone(SHANGHAI) for moment in (start, end))
    if end != begin and begin.time() == end.time() == time():  # Outlook's whole days
        return _times(begin.date(), end.date())
    values: dict[str, Value] = {"day": begin.date().isoformat(), "start": f"{begin:%H:%M}"}
    if end != begin:
        values |= {"end": f"{end:%H:%M}", "last_day": end.date().isoformat() if end.date() != begin.date() else None}
    return values
