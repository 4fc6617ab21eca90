"""Programs that we did not write, one of them in C, see in our feeds the same events, titles and instants."""

import os
from datetime import date, timedelta

import pytest

from tests.calendar.feeds import EVENTS, at, event, feed
from tests.calendar.foreign import is_here, plain, seen_by
from xiqiao.calendar.ical import FeedStatus

PARSERS = ("vobject", "ics", "calcurse")
ZONES = ("UTC", "Asia/Shanghai")
LONG = "学习贯彻党的创新理论，重温入党誓词🎉；" * 12
MIDNIGHT = event(13, title="跨年", starts=at(12, 31, 23, 30), ends=at(12, 31, 23, 30) + timedelta(hours=1))
LONG_TITLE = event(14, title=LONG)


def expected(events):
    return sorted(
        [
            [
                ("【已取消】" if each.status is FeedStatus.CANCELLED else "") + each.title,
                plain(each.starts),
                plain(each.ends),
            ]
            for each in events
        ]
    )


@pytest.fixture(params=PARSERS)
def parser(request):
    if not is_here(request.param):
        sentence = f"{request.param} 没有安装，订阅日历没有用它核对。安装：apt-get install {request.param} 然后再测试"
        if os.environ.get("CI") == "true":
            pytest.fail(sentence)
        pytest.skip(f"!!! {sentence}")
    return request.param


@pytest.mark.parametrize("zone", ZONES)
def test_another_program_sees_the_same_events_titles_and_instants(parser, zone, tmp_path):
    events = (*EVENTS, MIDNIGHT, LONG_TITLE)
    (tmp_path / "feed.ics").write_bytes(feed(*events))
    assert seen_by(parser, tmp_path / "feed.ics", zone, tmp_path) == expected(events)


def test_several_whole_days_are_seen_whole(tmp_path):
    """Not asked of calcurse, which turns them into a repetition."""
    event_ = event(15, title="红色研学", starts=date(2026, 12, 30), ends=date(2027, 1, 3))
    (tmp_path / "feed.ics").write_bytes(feed(event_))
    for name in ("vobject", "ics"):
        assert seen_by(name, tmp_path / "feed.ics", "UTC", tmp_path) == [["红色研学", "2026-12-30", "2027-01-03"]]
