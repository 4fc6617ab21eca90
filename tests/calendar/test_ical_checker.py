"""The checker of feeds names what keeps calendar programs from reading one."""

import pytest

from tests.calendar.feeds import NAME, SEEDED, WHOLE_DAY, event, feed
from xiqiao.calendar.feed_check import check_feed
from xiqiao.calendar.ical import render_feed


def test_our_own_feeds_have_no_fault():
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
        (lambda _: b"BEGIN:VEVENT\r\nEND:VEVENT\r\n", "缺少 UID。“”缺少 DTSTAMP。“”缺少 DTSTART。“”缺少 SUMMARY"),
        (lambda feed: feed.replace(b"20261225T", b"20261325T"), "读不懂"),
        (lambda feed: feed.replace(b"pd-2@", b"pd-1@"), "UID 相同"),
        (lambda _: b"<!DOCTYPE html>\r\n", "读不懂"),
        (lambda _: b"", "读不懂"),
    ],
)
def test_a_fault_is_named(change, sentence):
    assert sentence in "".join(said for _, said in check_feed(change(feed())))


def test_events_without_a_uid_do_not_share_one():
    assert "相同" not in str(list(check_feed(feed().replace(b"UID:", b"X-UID:"))))


@pytest.mark.parametrize(("name", "code", "said"), [("00_good", 0, "没有毛病"), ("01_lf_only", 1, "第 1 行")])
def test_the_command_names_the_faults_of_a_file(app, name, code, said):
    done = app.test_cli_runner().invoke(args=["check-feed", str(SEEDED / f"{name}.ics")])
    assert (done.exit_code, said in done.output) == (code, True)
