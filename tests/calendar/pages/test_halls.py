"""Lists and feeds name a branch's own station where the town's series says 各支部党群服务站."""

import pytest

from tests.calendar.helpers import events_of
from tests.calendar.subscriptions.helpers import read, subscribed
from tests.days import soon
from xiqiao.calendar.feeds.actions import FeedKind
from xiqiao.calendar.reminders.queries import notices_for
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.clock import at_hour, today
from xiqiao.core.dates import ONE_DAY

EACH, OWN = "各支部党群服务站", "东一经济社党群服务站"


@pytest.fixture
def party_day(repeat):
    """The first event of 东一 in a series of the town."""
    series = repeat("西樵镇", units=["东一", "东二"], since=soon(2), on=today(), until=soon(50), place_words=EACH)
    return next(event for event in events_of(series) if event.unit.short_name == "东一")


def test_a_line_of_one_branch_names_its_station(party_day, visitor):
    day, series_id = party_day.day, party_day.series_id
    month = f"{day.year}/{day.month}"
    for login, path in (
        ("hebo", "/calendar"),
        ("hebo", f"/calendar/month/{month}"),
        ("hebo", f"/calendar/week/{month}/{day.day}"),
        ("lin", f"/calendar/day/{month}/{day.day}?scope=town&series={series_id}"),
    ):
        words = visitor(login).open(path).words
        assert (OWN in words, EACH in words) == (True, False), path


def test_a_line_of_many_branches_names_the_station_of_the_reader_beside_the_words_of_the_series(party_day, visitor):
    assert f"{EACH} 我的 东一，{OWN}" in visitor("hebo").open("/calendar?scope=town").words


def test_the_feed_and_the_file_of_the_event_name_the_station(party_day, visitor):
    feed = read(f"/feeds/{subscribed(FeedKind.PERSONAL).code}.ics")
    file = visitor("hebo").open(f"/calendar/events/{party_day.id}/event.ics").response
    for text in (feed.text, file.text):
        assert (f"LOCATION:{OWN}" in text, EACH in text) == (True, False)


def test_the_reminder_of_the_day_before_names_the_station(party_day, person):
    member = person("hebo")
    notices = notices_for(viewer_of(member), member.id, at_hour(party_day.day - ONE_DAY, 12))
    (detail,) = (notice.detail for notice in notices if (notice.event, notice.heading) == (party_day, "明天"))
    assert detail.endswith(f"{OWN}。")
