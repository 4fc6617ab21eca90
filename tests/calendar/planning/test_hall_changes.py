"""Opening or closing a station is announced for the events whose hall it changes."""

import pytest
import time_machine
from sqlalchemy import update

from tests.calendar.helpers import at, card_path, edit, events_of, hush, loaded, told_of
from tests.imports.staged import taken_in
from tests.support.batches import confirmed, rolled_back
from tests.support.cast import unit
from tests.support.days import soon
from xiqiao.calendar.announcements.texts import event_text
from xiqiao.calendar.days.texts import month_day, short_day
from xiqiao.calendar.feeds.events import as_card_event
from xiqiao.core.clock import today
from xiqiao.core.dates import eve
from xiqiao.core.db import db
from xiqiao.resources.actions import add_resource, close, edit_resource, reopen
from xiqiao.resources.models import Place, PlaceKind
from xiqiao.resources.queries import all_places


def add_hall(name, owner):
    return add_resource(Place(name=name, kind=PlaceKind.SERVICE_STATION, unit=unit(owner)), by=None)


def close_today(hall):
    close(hall, on=today(), reason="装修", version=hall.version, today=today(), by=None)


@pytest.fixture
def series(repeat):
    """Party days of 东一 and 东二, which both meet in the only hall of their village."""
    hush()
    db.session.execute(update(Place).values(closed_on=soon(-1), closing_reason="停用", opened_on=None))
    add_hall("村服务站", "樵东村")
    return repeat(
        "西樵镇", units=["东一", "东二"], since=soon(2), on=today(), until=soon(170), place_words="各支部党群服务站"
    )


@pytest.fixture
def hall(series):
    return db.session.scalar(all_places().where(Place.name == "村服务站"))


@pytest.mark.both_engines
def test_closing_a_station_names_its_party_days_and_tells_members_and_clerk(series, hall, visitor):
    event, office, path = events_of(series, "东一")[0], visitor("lin"), f"/places/{hall.id}"
    for page in map(office.open, (path, f"{path}/close")):
        assert (short_day(event.day) in page, event.title in page) == (True, True)
    page = office.open(office.fill_in(f"{path}/close", reason="装修").location)
    assert f"东一{month_day(event.day)}的每月主题党日（地点待定）" in page
    assert "村服务站 → 地点待定" in event_text(loaded(event.id))
    assert "地点已改：每月主题党日" in visitor("feng").open("/")
    on_card = sum(day.day <= soon(90) for day in events_of(series, "东一"))
    assert visitor().open(card_path()).words.count("地点待定 地点已改") == on_card


def test_first_station_of_a_branch_is_announced_to_that_branch_within_the_days_of_a_card(series):
    add_hall("一社服务站", "东一")
    for event in events_of(series):
        is_own = event.unit.short_name == "东一"
        assert ("村服务站 → 一社服务站" in str(told_of(event))) == (is_own and event.day <= soon(90))
        assert as_card_event(event).sequence == int(is_own)


def test_renamed_station_changes_feeds_without_an_announcement(series, hall):
    edit_resource(hall, {"name": "樵东服务站"}, version=hall.version, by=None)
    assert {(event.sequence, as_card_event(event).sequence) for event in events_of(series)} == {(0, 1)}


def test_import_of_stations_and_its_undo_each_announce_only_their_result(series):
    rows = "名称,类别,所属单位\n村北服务站,党群服务站,樵东村\n一社服务站,党群服务站,东一"
    key = events_of(series, "东一")[1].id
    rolled_back(confirmed(taken_in(rows.encode(), "阵地.csv", "places")))
    changes = [sentence.partition("地点：")[2] for sentence in told_of(loaded(key))]
    assert changes == ["村服务站 → 一社服务站。", "一社服务站 → 村服务站。"]


def test_place_that_follows_a_closing_replaces_its_notice(series, hall):
    close_today(hall)
    first, second, *_ = events_of(series)
    edit(first, place_words="祠堂")
    reopen(hall, version=hall.version, by=None)
    assert ("地点待定 → 祠堂" in event_text(first), "地点待定 → 村服务站" in event_text(second)) == (True, True)


def test_dashboard_asks_for_the_place_of_a_near_event_that_has_none(series, hall, todo):
    event = events_of(series, "东一")[0]
    with time_machine.travel(at(eve(event.day))):
        assert todo("feng", "地点待定") == []
        close_today(hall)
        assert [line[2] for line in todo("feng", "地点待定：每月主题党日")] == [
            f"/calendar/events/{event.id}/edit?place=y#place_words"
        ]


def test_home_page_marks_the_new_hall_for_as_long_as_the_card(series, visitor):
    add_hall("一社服务站", "东一")
    with time_machine.travel(at(soon(5))):
        assert "下一次活动 5 周二 每月主题党日 地点已改" in visitor("hebo").open("/").words
