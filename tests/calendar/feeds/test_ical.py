"""A feed's bytes obey RFC 5545 and the house's own rules, whatever people typed into the events."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.calendar.feeds.helpers import CANCELLED, EVENTS, NAME, PARTY_DAY, SEEDED, WHOLE_DAY, event, feed, moment
from xiqiao.calendar.feeds.check import check_feed
from xiqiao.calendar.feeds.ical import render_feed, version_of


def unfolded(content):
    return content.replace(b"\r\n ", b"").decode().split("\r\n")


def block(content):
    """The lines of the first VEVENT."""
    lines = unfolded(content)
    return lines[lines.index("BEGIN:VEVENT") + 1 : lines.index("END:VEVENT")]


@given(st.text(st.characters(), max_size=120))
def test_ical_feed_has_folded_utf8_lines_ending_in_crlf_for_any_text(text):
    content = feed(event(title=text, place=text, description=text, contact=text, categories=(text,)))
    assert content.endswith(b"END:VCALENDAR\r\n")
    for line in content.removesuffix(b"\r\n").split(b"\r\n"):
        assert len(line) <= 75
        line.decode()  # no character is cut in two
        assert not set(line) & {*range(32), 127}, "a control character"


def test_title_is_stripped_of_line_breaks_and_control_characters():
    content = feed(event(title="党\ud800\ufeff课\x07\uffff\r\nATTENDEE:x\u2028甲\t乙", description="丙\x0b丁\t戊"))
    assert block(content)[-2:] == ["SUMMARY:党课 ATTENDEE:x 甲 乙", r"DESCRIPTION:丙\n丁 戊"]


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
def test_mobile_numbers_are_masked_in_feeds(typed):
    content = feed(event(title=typed, place=typed, description=typed, contact=typed, categories=(typed,)))
    assert content.decode().count("138****1234") == 5


def test_landline_numbers_and_other_digits_are_not_masked():
    typed = "0757-88880000，2026年11月25日，编号 113800001234567"
    assert f"DESCRIPTION:{typed}" in block(feed(event(description=typed)))


def test_feed_header_has_its_name_and_refresh_interval():
    assert unfolded(feed())[:8] == [
        "BEGIN:VCALENDAR",
        "VERSION:2.0",
        "PRODID:-//xiqiao//party-day//ZH",
        f"NAME:{NAME}",
        f"X-WR-CALNAME:{NAME}",
        "REFRESH-INTERVAL;VALUE=DURATION:PT6H",
        "X-PUBLISHED-TTL:PT6H",
        "BEGIN:VTIMEZONE",
    ]


def test_feed_time_zone_has_a_single_standard_time_block():
    assert [line for line in unfolded(feed()) if line.startswith(("BEGIN:STANDARD", "TZID", "TZOFFSET"))] == [
        "TZID:Asia/Shanghai",
        "BEGIN:STANDARD",
        "TZOFFSETFROM:+0800",
        "TZOFFSETTO:+0800",
    ]
    assert "BEGIN:VTIMEZONE" not in unfolded(feed(WHOLE_DAY)), "no hour, no zone"
    assert "BEGIN:VTIMEZONE" in unfolded(feed()), "a calendar needs a component"


def test_feed_bytes_do_not_depend_on_the_order_of_events():
    assert feed(*EVENTS[::-1]) == feed()


def test_event_times_are_local_and_its_timestamps_are_utc():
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


def test_cancelled_event_is_marked_in_status_and_summary():
    lines = block(feed(CANCELLED))
    assert {"STATUS:CANCELLED", "SUMMARY:【已取消】党课🎉"} <= set(lines)
    assert lines[-1].startswith("SUMMARY"), "what is not set is left out"


def test_feed_version_changes_with_its_name_or_events():
    feeds = (
        (NAME, event()),
        ("别的", event()),
        (NAME, event(ends=moment(11, 25, 18))),
        (NAME, event(description="带笔")),
    )
    assert len({version_of(name, [entry]) for name, entry in feeds}) == 4


def test_generated_ical_feeds_pass_the_format_check():
    for content in (
        feed(),
        render_feed(NAME, []),
        feed(WHOLE_DAY),
        feed(event(title="x" * 67)).replace(b"\r\n x", b"x"),
    ):
        assert not list(check_feed(content))


@pytest.mark.parametrize(
    ("change", "sentence"),
    [
        (lambda feed: feed.replace(b"\r\n", b"\n"), "CRLF"),
        (lambda feed: feed.removesuffix(b"\r\n"), "CRLF"),
        (lambda _: b"X" * 76 + b"\r\n", "75 个字节"),
        (lambda feed: feed.decode().encode("gb18030", "ignore"), "读不懂"),
        (lambda feed: feed.replace(b"=Asia/Shanghai", b"=Asia"), "读不懂"),
        (lambda feed: feed.replace(b"=Asia/Shanghai", b"=Asia/Xiqiao"), "没有“Asia/Xiqiao”这个时区"),
        (lambda _: b"BEGIN:VEVENT\r\nEND:VEVENT\r\n", "缺少 UID。“”缺少 DTSTAMP。“”缺少 DTSTART。“”缺少 SUMMARY"),
        (lambda feed: feed.replace(b"20261225T", b"20261325T"), "读不懂"),
        (lambda feed: feed.replace(b"pd-2@", b"pd-1@"), "UID 相同"),
        (lambda _: b"<!DOCTYPE html>\r\n", "读不懂"),
        (lambda _: b"", "读不懂"),
    ],
)
def test_check_feed_reports_each_format_error(change, sentence):
    assert sentence in "".join(said for _, said in check_feed(change(feed())))


def test_ical_check_does_not_report_missing_uids_as_duplicates():
    assert "相同" not in str(list(check_feed(feed().replace(b"UID:", b"X-UID:"))))


@pytest.mark.parametrize(("name", "code", "said"), [("00_good", 0, "没有毛病"), ("01_lf_only", 1, "第 1 行")])
def test_check_feed_command_reports_the_errors_of_a_file(app, name, code, said):
    done = app.test_cli_runner().invoke(args=["check-feed", str(SEEDED / f"{name}.ics")])
    assert (done.exit_code, said in done.output) == (code, True)
