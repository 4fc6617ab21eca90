"""本次主题: where it is shown, and what keeps or drops it."""

import pytest

from tests.calendar.helpers import card_path, edit, events_of, loaded, publish_topic, published, put_off
from tests.support.cast import person, unit
from tests.support.days import soon
from xiqiao.calendar.announcements.texts import event_text
from xiqiao.calendar.bulk.month_copying import copy_month
from xiqiao.calendar.events.topics import title_with_topics, without_label
from xiqiao.calendar.feeds.events import as_card_event, as_feed_event
from xiqiao.core.clock import now
from xiqiao.core.dates import ONE_DAY, later
from xiqiao.core.db import db
from xiqiao.meetings.yearbook.content import Yearbook
from xiqiao.meetings.yearbook.papers import lists_of


@pytest.mark.parametrize(
    ("texts", "line"),
    [
        (("党日", "", ""), "党日"),
        (("党日", "学雷锋", "春耕"), "党日：学雷锋；春耕"),
        (("春耕", "学雷锋", "春耕"), "春耕：学雷锋"),
        (("党日", "学雷锋 暖邻里", "学雷锋，暖邻里"), "党日：学雷锋 暖邻里"),
        (("党日", "学雷锋", "学雷锋 暖邻里"), "党日：学雷锋 暖邻里"),
        (("主题党日", "主题党日：清明祭英烈", ""), "主题党日：清明祭英烈"),
        (("主题党日", "第一课：学党章", ""), "主题党日：第一课：学党章"),
    ],
)
def test_line_says_no_theme_twice(texts, line):
    assert title_with_topics(*texts) == line


def test_typed_theme_reaches_the_branch_and_stays_out_of_the_towns_pages(visitor, repeat):
    event = events_of(repeat("西樵镇", units=["东一", "东二"], since=soon(45), until=soon(100), on=soon(0)), "东一")[0]
    publish_topic(event.day, "学雷锋")
    sequence, clerk = as_feed_event(loaded(event.id)).sequence, visitor("feng")
    clerk.fill_in(f"/calendar/events/{event.id}", f"/calendar/events/{event.id}/topic", own_topic="春耕<b>")
    event = loaded(event.id)
    assert "月主题：学雷锋\n本次主题：春耕<b>\n" in event_text(event)
    for entry in (as_feed_event(event), as_card_event(event)):
        assert (entry.description.count("春耕"), entry.sequence > sequence) == (1, True)
    assert "学雷锋；春耕&lt;b&gt;" in visitor().open(card_path())
    month = f"/calendar/month/{event.day.year}/{event.day.month}"
    for state in ("in a line with 东二", "moved to a line of its own"):
        for path in (month, f"{month}/text", f"/calendar/year/{event.day.year}"):
            pages = [clerk.open(f"{path}?scope={scope}") for scope in ("mine", "branch", "town")]
            assert ["春耕" in page.html for page in pages] == [True, True, False], (path, state)
        put_off(loaded(event.id), event.day + ONE_DAY)
        db.session.commit()


def test_yearbook_of_a_guest_has_the_hosts_theme_beside_the_towns(context):
    day = soon(800)
    edit(published("东一", day, own_topic="春耕"), co_holders=[unit("东二")])
    publish_topic(day, "学雷锋")
    books = [str(lists_of(Yearbook(unit(name), day.year, day))) for name in ("东一", "东二", "西一")]
    assert ["学雷锋；春耕" in book for book in books] == [True, True, False]


def test_theme_survives_a_change_of_its_series(visitor, repeat):
    series, clerk = repeat(since=soon(10), until=soon(100), on=soon(0)), visitor("feng")
    key, path = events_of(series)[1].id, f"/calendar/series/{series.id}/change"
    clerk.fill_in(f"/calendar/events/{key}/edit", own_topic="春耕")
    clerk.submit(clerk.fill_in(path, status=200, title="支部党日", on_day=16, reason="改期"), path, status=303)
    assert (loaded(key).title, loaded(key).own_topic) == ("支部党日", "春耕")


def test_title_that_is_the_theme_follows_it_and_a_copied_month_drops_both(visitor):
    event = published("东一", soon(200), title="学雷锋", own_topic="学雷锋")
    visitor("feng").fill_in(f"/calendar/events/{event.id}/edit", own_topic="春耕")
    assert loaded(event.id).title == "春耕"
    first = event.day.replace(day=1)
    (copy,) = copy_month(unit("东一"), first, later(first, months=1), by=person("feng"), at=now())
    assert (copy.title, copy.own_topic) == ("主题党日", "")


def test_printed_year_names_the_theme_of_a_row(visitor):
    event = published("西樵镇", soon(800), title="义诊")
    assert f"【{event.theme.name}】</span><b>义诊" in visitor("zhou").open(f"/calendar/year/{event.day.year}").html


@pytest.mark.parametrize(
    ("typed", "topic"),
    [
        ("主题党日：春耕", "春耕"),
        ("9月主题党日活动: 春耕", "春耕"),
        ("第一课：党章", "第一课：党章"),
        ("主题党日：", "主题党日："),
    ],
)
def test_only_the_label_of_a_party_day_is_dropped_from_a_theme(typed, topic):
    assert without_label(typed) == topic


def test_refused_theme_stays_in_its_field_on_the_page_of_the_event(visitor):
    event, clerk = published("东一", soon(20), title="学雷锋", own_topic="学雷锋"), visitor("feng")
    path = f"/calendar/events/{event.id}"
    stale = clerk.open(path)
    refused = clerk.submit(stale, f"{path}/topic", status=422, own_topic="长" * 61)
    assert ("最多 60 个字" in refused, refused.form(f"{path}/topic")["fields"]["own_topic"]) == (True, "长" * 61)
    clerk.submit(stale, f"{path}/topic", status=303, own_topic="春耕")
    assert "防汛 春耕" in clerk.submit(stale, f"{path}/topic", status=409, own_topic="防汛").words
    assert (loaded(event.id).title, loaded(event.id).own_topic) == ("春耕", "春耕")
