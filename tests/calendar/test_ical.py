"""A feed's bytes obey RFC 5545 and the house's own rules, whatever people typed into the events."""

from dataclasses import replace
from datetime import UTC, datetime
from unicodedata import category

import pytest
from hypothesis import example, given
from hypothesis import strategies as st
from icalendar import Calendar

from tests.calendar.feeds import CANCELLED, EVENTS, NAME, PARTY_DAY, WHOLE_DAY, at, event, feed
from xiqiao.calendar.ical import render_feed, version_of


def unfolded(content):
    return content.replace(b"\r\n ", b"").decode().split("\r\n")


def block(content):
    """The lines of the first VEVENT."""
    lines = unfolded(content)
    return lines[lines.index("BEGIN:VEVENT") + 1 : lines.index("END:VEVENT")]


# -- octets

anything = st.text(alphabet=st.characters(), max_size=120)


@given(st.lists(anything, min_size=4, max_size=4))
def test_any_text_leaves_as_folded_utf_8_lines_that_end_in_crlf(texts):
    title, place, description, theme = texts
    content = feed(event(title=title, place=place, description=description, contact=title, categories=(theme,)))
    assert content.endswith(b"END:VCALENDAR\r\n")
    assert not content.startswith(b"\xef\xbb\xbf")
    for line in content.removesuffix(b"\r\n").split(b"\r\n"):
        assert len(line) <= 75
        line.decode()  # no character is cut in two
        assert not set(line) & {*range(32), 127}, "a control character"


@given(anything, st.text(alphabet="ab党,;\\: \n\"'", max_size=60))
@example("党\ud800课\ufdd0\uffff\U0001ffff", "")
def test_what_was_typed_comes_back_out_of_a_feed(title, description):
    content = feed(event(title=title, description=description))
    (read,) = Calendar.from_ical(content).walk("VEVENT")
    assert str(read["SUMMARY"]) == " ".join(_plain(title).split())
    assert str(read.get("DESCRIPTION", "")) == description


def _plain(title):
    """Independent of the code: which characters cannot be in a title."""
    breaks = {0x0B, 0x0C, 0x0D, 0x0A, 0x09, 0x85, 0x1C, 0x1D, 0x1E, 0x2028, 0x2029}
    kept = (" " if ord(each) in breaks else each for each in title)
    return "".join(each for each in kept if category(each) not in ("Cc", "Cs") and not is_free(ord(each)))


def is_free(code):
    """The mark of an order of octets, and what Unicode keeps free."""
    return code == 0xFEFF or code & 0xFFFE == 0xFFFE or 0xFDD0 <= code < 0xFDF0


def test_a_title_cannot_smuggle_in_a_property():
    content = feed(event(title="党课\r\nATTENDEE:mailto:x@example.com", place="甲\rEND:VEVENT"))
    assert "SUMMARY:党课 ATTENDEE:mailto:x@example.com" in block(content)
    assert "LOCATION:甲 END:VEVENT" in block(content)


@pytest.mark.parametrize(
    "typed",
    [
        "13800001234",
        "138 0000 1234",
        "电话138-0000-1234，",
        "+8613800001234",
        "138.0000.1234",
        "138—0000—1234",
        "１３８００００１２３４",
    ],
)
def test_no_mobile_number_leaves_in_a_feed(typed):
    content = feed(event(title=typed, place=typed, description=typed, contact=typed, categories=(typed,)))
    assert content.decode().count("138****1234") == 5


def test_the_number_of_an_office_and_other_figures_stay():
    typed = "0757-88880000，2026年11月25日，编号 113800001234567"
    assert f"DESCRIPTION:{typed}" in block(feed(event(description=typed)))


# -- properties


def test_the_calendar_says_what_it_is_called_and_how_often_to_look_again():
    lines = unfolded(render_feed(NAME, EVENTS))
    assert lines[:7] == [
        "BEGIN:VCALENDAR",
        "VERSION:2.0",
        "PRODID:-//xiqiao//party-day//ZH",
        f"NAME:{NAME}",
        f"X-WR-CALNAME:{NAME}",
        "REFRESH-INTERVAL;VALUE=DURATION:PT6H",
        "X-PUBLISHED-TTL:PT6H",
    ]
    assert not [line for line in lines if line.startswith(("METHOD", "RRULE", "RDATE", "ATTENDEE", "ORGANIZER"))]


def test_the_time_zone_is_one_block_of_standard_time():
    assert [line for line in unfolded(feed()) if line.startswith(("BEGIN:STANDARD", "TZID", "TZOFFSET"))] == [
        "TZID:Asia/Shanghai",
        "BEGIN:STANDARD",
        "TZOFFSETFROM:+0800",
        "TZOFFSETTO:+0800",
    ]
    assert "BEGIN:VTIMEZONE" not in unfolded(feed(WHOLE_DAY)), "no hour, no zone"


def test_the_same_events_in_any_order_are_the_same_bytes():
    assert feed(*EVENTS[::-1]) == feed()


def test_an_event_is_told_on_the_townships_clock_and_its_stamps_in_utc():
    later = datetime(2026, 11, 3, 1, 2, 3, 456, tzinfo=UTC)
    made = replace(PARTY_DAY, changed_at=later, starts=datetime(2026, 11, 25, 7, tzinfo=UTC))
    made = replace(made, title="党课", place="祠堂", description="带笔\r\n带纸", contact="冯", url="/p/1")
    assert block(feed(made)) == [
        "UID:pd-1@xiqiao.invalid",
        "DTSTAMP:20261103T010203Z",
        "CREATED:20261101T000000Z",
        "LAST-MODIFIED:20261103T010203Z",
        "SEQUENCE:3",
        "STATUS:CONFIRMED",
        "DTSTART;TZID=Asia/Shanghai:20261125T150000",
        "DTEND;TZID=Asia/Shanghai:20261125T170000",
        "SUMMARY:党课",
        "LOCATION:祠堂",
        r"DESCRIPTION:带笔\n带纸",
        "CONTACT:冯",
        "CATEGORIES:主题党日,游红色西樵",
        "URL:/p/1",
    ]


def test_a_cancelled_event_stays_and_says_so_twice():
    lines = block(feed(CANCELLED))
    assert {"STATUS:CANCELLED", "SUMMARY:【已取消】党课🎉"} <= set(lines)
    assert lines[-1].startswith("SUMMARY"), "what is not set is left out"


# -- the version


def test_another_name_or_event_is_another_version():
    feeds = ((NAME, event()), ("别的", event()), (NAME, event(ends=at(11, 25, 18))), (NAME, event(description="带笔")))
    assert len({version_of(name, [entry]) for name, entry in feeds}) == 4
