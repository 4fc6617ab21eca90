"""A plan from any calendar program: what is read, what is said of it, and that nothing vanishes silently."""

from contextlib import suppress

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.calendar.feeds.helpers import EVENTS, SEEDED, feed
from tests.imports.staged import uploaded
from tests.support.helpers import cases
from xiqiao.calendar.feeds.ical import _one_line
from xiqiao.calendar.importing.ics import is_calendar, read_calendar
from xiqiao.calendar.importing.times import times_of
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.tables.rows import Row

LESSON = ["UID:a", "SUMMARY:党课", "DTSTART:20261125T150000", "DTEND:20261125T170000"]


def calendar(*events):
    lines = ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:x"]
    for lines_of_one in events:
        lines += ["BEGIN:VEVENT", *lines_of_one, "END:VEVENT"]
    return "\r\n".join([*lines, "END:VCALENDAR", ""]).encode()


def test_calendar_with_format_errors_is_still_read():
    for path in SEEDED.glob("*.ics"):
        if path.stem not in ("12_dtend_before", "21_rrule_exdate", "08_raw_newline"):
            rows, _ = read_calendar(path.read_bytes())
            days = [row.values["day"] for row in rows]
            assert days == ["2026-11-25", "2026-12-02", "2026-12-05", "2026-12-25"], path.stem
            assert all(row.is_sound for row in rows), path.stem
            assert rows[3].values["title"] == "每月固定党日", path.stem


def test_ics_texts_are_read_like_cells():
    lines = ["CONTACT:冯月好", "CONTACT:何炳坤", r"LOCATION:礼堂\n江滨路1号", "STATUS: canceled", "CLASS:PUBLIC"]
    lines.append(r"DESCRIPTION: 带笔\n欧莲110101199003070011")
    (_, row), _ = read_calendar(calendar(LESSON, LESSON + lines).decode().encode("gb18030"))
    values = [row.values[key] for key in ("contact", "place", "content", "state", "theme")]
    assert values == ["冯月好、何炳坤", "礼堂 江滨路1号", "带笔\n欧莲", "cancelled", None]
    assert (row.number, row.findings) == (2, [])


def test_preview_warns_of_long_texts_and_of_html(visitor):
    events = ([*LESSON[1:], f"UID:{len(text)}", f"DESCRIPTION:{text}"] for text in ("长" * 2001, "<p>学习</p>"))
    office = visitor("lin")
    page = office.open(uploaded(office, calendar(*events), "events", name="计划.ics"))
    assert ("最多 2000 个字" in page, "网页代码" in page, "都读好了" in page) == (True, True, False)


def test_private_event_is_refused_without_its_texts():
    (row,), _ = read_calendar(calendar([*LESSON, "CLASS:CONFIDENTIAL", "DESCRIPTION:核实举报"]))
    assert (row.is_sound, row.values) == (False, {})
    assert row.findings[0].sentence.startswith("2026年11月25日的这一项是私人日程")


def test_backslash_is_no_line_break_in_a_feed():
    assert _one_line(r"D:\Notice\new").to_ical().decode() == r"D:＼Notice\\new"


def test_ics_parser_reads_our_own_calendar_feed_correctly():
    rows, findings = read_calendar(feed())
    assert [row.values["title"] for row in rows] == [each.title for each in EVENTS], "without the mark of cancelling"
    assert [row.values.get("state") for row in rows] == [None, "cancelled", None, None]
    assert rows[0].values["theme"] == "主题党日、游红色西樵"
    assert findings == []


#: Sentence; lines of the event.
ERRORS = """
标题和日期都要填 | DTSTART:20261125 | STATUS:CANCELLED
读不懂 | SUMMARY:x
请在原日历里 | DTSTART;TZID=Asia:20261125T150000
读不懂 | DTSTART;VALUE=DATE,X:20261125
读不懂 | SUMMARY:x | DTSTART:20261325T150000
结束日期早于 | SUMMARY:x | DTSTART:20270105T140000 | DTEND:20270104T150000
结束日期早于 | SUMMARY:x | DTSTART:20270105 | DTEND:20270104
QUOTED-PRINTABLE 编码 | SUMMARY;ENCODING=QUOTED-PRINTABLE:=E5=85=9A | DTSTART:20261125
私人日程 | CLASS:private | DTSTART:20261125
排成系列活动 | RRULE:FREQ=WEEKLY;COUNT=4
排成系列活动 | RDATE:20261202T070000Z
排成系列活动 | RECURRENCE-ID:20261202T070000Z
"""
#: Day, start, last day and end as they are read; lines of the event.
TIMES = """
2026-11-25 15:00 17:00 | DTSTART:20261125T150000 | DTEND:20261125T170000
2026-11-25 07:00 17:00 | DTSTART:20261124T230000Z | DTEND:20261125T090000Z
2026-11-25 15:00 | DTSTART;TZID=China Standard Time:20261125T150000
2026-11-25 14:00 | DTSTART;TZID=Asia/Tokyo:20261125T150000
2027-03-27 20:00 2027-03-28 19:00 | DTSTART;TZID=Europe/London:20270327T120000 | DTEND;TZID=Europe/London:20270328T120000
2026-11-25 23:00 2026-11-26 00:00 | DTSTART:20261125T230000 | DURATION:PT1H
2026-11-25 09:00 2026-11-26 09:00 | DTSTART:20261125T090000 | DURATION:P1D
2026-11-25 | DTSTART;VALUE=DATE:20261125 | DTEND;VALUE=DATE:20261126
2026-11-25 | DTSTART:20261125 | DTEND:20261125
2026-11-25 00:00 | DTSTART:20261125T000000
2026-11-25 00:00 02:00 | DTSTART:20261125T000000 | DURATION:PT2H
2026-11-25 2026-11-27 | DTSTART:20261125 | DTEND:20261128
2026-11-25 2026-11-26 | DTSTART:20261125T000000 | DTEND:20261127T000000
"""


def test_unreadable_event_gets_an_error_without_affecting_others():
    for sentence, *lines in cases(ERRORS):
        (wrong, sound), _ = read_calendar(calendar(lines, LESSON))
        assert (wrong.is_sound, sound.is_sound) == (False, True), lines
        assert sentence in wrong.findings[0].sentence, lines


def test_all_time_formats_are_converted_to_local_time():
    for found, *lines in cases(TIMES):
        (row,), _ = read_calendar(calendar(["SUMMARY:党课", *lines]))
        assert " ".join(filter(None, map(row.values.get, ("day", "start", "last_day", "end")))) == found


def test_custom_time_zone_is_accepted_only_if_it_has_a_single_offset():
    zone = "tzone://Microsoft/Utc"
    lines = ["SUMMARY:例会", f'DTSTART;TZID="{zone}":20270112T010000']

    def read(*offsets, end=f'DTEND;TZID="{zone}":20270112T023000'):
        parts = "".join(f"BEGIN:STANDARD\r\nTZOFFSETTO:{offset}\r\nEND:STANDARD\r\n" for offset in offsets)
        head = f"BEGIN:VTIMEZONE\r\nTZID:{zone}\r\n{parts}END:VTIMEZONE"
        (row,), _ = read_calendar(calendar([*lines, end]).replace(b"PRODID:x", head.encode()))
        return f"{row.values['start']} {row.values['end']}" if row.is_sound else row.findings[0].sentence[:5]

    assert (read("+0000"), read("+0800", "+0800", end="DURATION:PT1H")) == ("09:00 10:30", "01:00 02:00")
    assert read("+0100", "+0200") == read() == "读不出时区"


def test_all_events_of_an_ics_file_are_read_as_cancelled_if_its_method_is_cancel():
    content = calendar(LESSON, LESSON).replace(b"PRODID:x", b"METHOD:CANCEL")
    assert [row.values["state"] for row in read_calendar(content)[0]] == ["cancelled"] * 2


@pytest.mark.parametrize(
    ("content", "sentence"),
    [
        (feed().replace("党课".encode(), "党课".encode("gb18030")), "有乱码"),
        (b"<!DOCTYPE html><html></html>", "不是日历文件"),
        (b"BEGIN:VCALENDAR\x00", "没有活动"),
        (b"BEGIN:VCALENDAR\r\n" + b"x" * 2 * 1024 * 1024, "超过 2 MB"),
        (calendar(*[["UID:a"]] * 1501), "超过 1500 个"),
    ],
    ids=["broken characters", "page", "empty", "large", "many"],
)
def test_invalid_calendar_file_is_refused_with_advice(content, sentence):
    with pytest.raises(RuleBroken, match=sentence):
        read_calendar(content)


def test_ics_file_of_2_mb_with_1500_events_is_accepted():
    assert len(read_calendar(calendar(*[[]] * 1500).ljust(2 * 1024 * 1024))[0]) == 1500


@given(st.binary(max_size=400), st.integers(0, 2000), st.integers(0, 60))
def test_corrupted_calendar_is_read_or_refused_but_never_crashes(junk, place, cut):
    """Rows that are sound are events; all others and whole files say why not."""
    content = feed()
    place %= len(content)
    rows = list[Row]()
    with suppress(RuleBroken):
        rows, _ = read_calendar(content[:place] + junk + content[place + cut :])
    assert all(times_of(row.values) if row.is_sound else row.findings[0].sentence.endswith("。") for row in rows)


def test_calendar_file_is_detected_by_content_or_extension():
    assert is_calendar(b"\xef\xbb\xbfbegin:vcalendar", "plan.txt")
    assert is_calendar(b"<html>", "plan.ICS")
    assert not is_calendar(b"PK\x03\x04", "plan.xlsx")
