"""Lists and feeds name a branch's own station where the town's series says 各支部党群服务站."""

import pytest
from sqlalchemy import select, update

from tests.calendar.feeds.helpers import read, subscribed
from tests.calendar.helpers import card_path, edit, events_of, loaded, told_of
from tests.support.cast import one
from tests.support.days import soon
from xiqiao.calendar.announcements.texts import event_text
from xiqiao.calendar.bulk.selection import selection_of
from xiqiao.calendar.events.halls import local_place_text
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.feeds.events import as_card_event
from xiqiao.calendar.feeds.models import FeedKind
from xiqiao.calendar.models import Event
from xiqiao.calendar.reminders.queries import notices_for
from xiqiao.calendar.series.actions import change_following
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.clock import at_hour, now, today
from xiqiao.core.dates import ONE_DAY
from xiqiao.core.db import db
from xiqiao.resources.models import Place

EACH, OWN = "各支部党群服务站", "东一经济社党群服务站"


@pytest.fixture
def party_day(repeat):
    """The first event of 东一 in a series of the town."""
    series = repeat("西樵镇", units=["东一", "东二"], since=soon(2), on=today(), until=soon(50), place_words=EACH)
    return next(event for event in events_of(series) if event.unit.short_name == "东一")


def test_calendar_entry_of_a_single_branch_shows_the_station_of_that_branch(party_day, visitor):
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


def test_calendar_entry_for_several_branches_shows_where_the_users_branch_meets(party_day, visitor):
    assert f"{EACH} 我的 东一，{OWN}" in visitor("hebo").open("/calendar?scope=town").words


def test_feed_and_ics_file_name_the_station_as_the_location(party_day, visitor):
    feed = read(f"/feeds/{subscribed(FeedKind.PERSONAL).code}.ics")
    file = visitor("hebo").open(f"/calendar/events/{party_day.id}/event.ics").response
    for text in (feed.text, file.text):
        assert (f"LOCATION:{OWN}" in text, EACH in text) == (True, False)


def test_the_reminder_of_the_day_before_names_the_station(party_day, person):
    member = person("hebo")
    notices = notices_for(viewer_of(member), member.id, at_hour(party_day.day - ONE_DAY, 12))
    (detail,) = (notice.detail for notice in notices if (notice.event, notice.heading) == (party_day, "明天"))
    assert detail.endswith(f"{OWN}。")


def test_notice_of_a_new_place_for_a_series_names_the_service_station_of_the_branch(party_day, draw_series, person):
    series = db.session.get(Series, party_day.series_id)
    room = one(Place, name="机关党员活动室")
    for place, words, change in ((room, "", f"{OWN} → {room.name}"), (None, EACH, f"{room.name} → {OWN}")):
        drawn = draw_series(
            "西樵镇", units=["东一", "东二"], since=soon(2), until=soon(50), place=place, place_words=words
        )
        series = change_following(series, soon(2), drawn, "调整", by=person("lin"), at=now(), today=today())
        db.session.commit()
        assert f"地点：{change}" in told_of(party_day)[-1]


def test_bulk_change_message_names_a_station_only_if_all_events_are_held_there(party_day):
    events = select(Event).filter_by(series_id=party_day.series_id)
    assert selection_of(events.filter_by(unit_id=party_day.unit_id)).facts["where"] == OWN
    assert selection_of(events).facts["where"] == EACH


def test_setting_a_usual_place_applies_it_to_later_events_that_have_no_place(repeat, visitor):
    db.session.execute(update(Place).values(closed_on=soon(-1), closing_reason="停用", opened_on=None))
    series = repeat("西樵镇", units=["东一", "东二"], since=soon(2), on=today(), until=soon(170), place_words=EACH)
    _, event, _, elsewhere, *_ = events_of(series, "东一")
    edit(elsewhere, place_words="小学")
    path, feng = f"/calendar/events/{event.id}/edit", visitor("feng")

    def places(name):
        return [local_place_text(day) for day in events_of(series, name)[:5]]

    assert "请填写地点" in feng.fill_in(path, status=422, is_usual_place="y")
    feng.fill_in(path, place_words="祠唐", is_usual_place="y")
    assert places("东一") == ["地点待定", "祠唐", "祠唐", "小学", "祠唐"]
    assert set(places("东二")) == {"地点待定"}
    assert event_text(loaded(event.id)).startswith("【活动通知】"), "no place was announced before"
    feng.fill_in(path, place_words="祠堂", is_usual_place="y")
    feng.fill_in(path, place_words="礼堂")
    assert places("东一") == ["地点待定", "礼堂", "祠堂", "小学", "祠堂"]


@pytest.mark.parametrize(("planned", "place"), [("腾讯会议 123", "地点待定，线上"), ("", "线上")])
def test_place_stays_open_after_an_edit_unless_that_moves_the_event_online(repeat, visitor, planned, place):
    db.session.execute(update(Place).values(closed_on=soon(-1), closing_reason="停用", opened_on=None))
    series = repeat(
        "西樵镇", units=["东一"], since=soon(2), on=today(), until=soon(50), place_words=EACH, online=planned
    )
    key = events_of(series, "东一")[0].id
    visitor("feng").fill_in(f"/calendar/events/{key}/edit", own_topic="走访", online="腾讯会议 123")
    assert local_place_text(loaded(key)) == place


def test_online_event_says_so_wherever_the_station_is_named(party_day, visitor):
    party_day.online = "视频会议 123"
    card, path = card_path(), f"/calendar/events/{party_day.id}"
    feng = visitor("feng")
    for url in (card, "/calendar", f"{path}/poster", f"{path}/text", f"{path}/sign-in-sheet", f"{path}/event.ics"):
        assert f"{OWN}，线上" in feng.open(url).response.text, url
    assert as_card_event(loaded(party_day.id)).place == f"{OWN}，线上"


def test_event_at_the_own_station_has_the_address_of_that_station(party_day, visitor):
    one(Place, name=OWN).address = "榕树路8号"
    assert "地址：榕树路8号" in visitor().open(f"{card_path()}/events/{party_day.id}")
