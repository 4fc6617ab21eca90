"""What stands in each kind of 订阅, and what it says of an event."""

import re

import icalendar
import pytest

from tests.calendar.answers import activity, answer, enter, leave, member
from tests.calendar.feeds.helpers import NAME, read, subscribed
from tests.calendar.helpers import (
    THURSDAYS,
    at,
    drawn_up,
    invited,
    lecturer_named,
    loaded,
    published,
    put_off,
    whole_days,
)
from tests.support.actions import cancel_event, plan_event
from tests.support.cast import one
from tests.support.days import soon
from xiqiao.calendar.feeds.actions import events_in, make_feed
from xiqiao.calendar.feeds.events import as_feed_event
from xiqiao.calendar.feeds.ical import FeedEvent, FeedStatus
from xiqiao.calendar.feeds.models import FeedKind
from xiqiao.calendar.models import Audience
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.resources.models import Route


def titles(of):
    return {event.title for event in events_in(of, today())}


@pytest.fixture
def planned(repeat):
    """One event of each reach."""
    made = [
        published(title="东一的会"),
        published(title="东一支委会", kinds=("committee_meeting",)),
        published("东二", title="东二的会"),
        published("樵东村", title="樵东村的会"),
        published("樵西村", title="樵西村的会"),
        published("西樵镇", title="全镇的会"),
        published("西樵镇", title="全镇书记会", kinds=("committee_meeting",), theme="传红色经典"),
        published("西樵镇", title="全镇研学", audience_kind=Audience.OPEN, theme="传红色经典"),
        published(title="约何炳坤谈话", **invited(NAME)),
        published(title="约别人谈话", **invited("罗耀祥")),
        plan_event(drawn_up("东一", title="草稿")),
        repeat(
            "东一",
            title="每周游园",
            rhythm=THURSDAYS,
            kinds=("activity",),
            audience_kind=Audience.OPEN,
            since=today(),
            on=today(),
            until=soon(60),
        ),
        repeat("东二", title="东二每月", since=today(), on=today(), until=soon(60)),
    ]
    return {event.title for event in made}


def test_each_feed_kind_contains_the_expected_events(planned):
    town = {"全镇的会", "全镇书记会", "全镇研学"}
    for kind, unit, about, expected in [
        (FeedKind.PERSONAL, None, None, {"东一的会", "樵东村的会", "全镇的会", "约何炳坤谈话"}),
        (FeedKind.BRANCH, "东一", None, {"东一的会", "东一支委会", "樵东村的会", *town}),
        (FeedKind.BRANCH, "东二", None, {"东二的会", "东二每月", "樵东村的会", *town}),
        (FeedKind.VILLAGE, "樵东村", None, {"樵东村的会", *town}),
        (FeedKind.TOWN, None, None, town),
        (FeedKind.THEME, None, "传红色经典", town - {"全镇的会"}),
        (FeedKind.THEME, None, "主题党日", {"东一的会", "樵东村的会", "全镇的会", "每周游园"}),
    ]:
        assert titles(subscribed(kind, unit=unit, about=about)) & planned == expected, (kind, unit, about)


def test_event_with_sign_up_is_only_in_the_feeds_of_confirmed_members_and_its_lecturer(context):
    event, other = activity(NAME, title="研学"), activity("麦小苗", NAME, title="义诊")
    mine = subscribed(FeedKind.PERSONAL)
    assert titles(mine) & {"研学", "义诊"} == {"研学"}
    leave(event, NAME)
    leave(other, "麦小苗")
    put_off(other, other.day, "16:00", "17:00")
    assert not titles(mine) & {"研学", "义诊"}
    enter(other, NAME)
    assert "义诊" in titles(mine)
    published("西一", title="讲村史", audience_kind=Audience.OPEN, lecturer=lecturer_named(NAME))
    assert "讲村史" in titles(mine)


def test_personal_feed_changes_when_its_account_is_linked_to_another_member(context):
    mine = subscribed(FeedKind.PERSONAL)
    published(title="约何炳坤谈话", **invited(NAME))
    assert "约何炳坤谈话" in titles(mine)
    mine.account.member = member("罗耀祥")
    db.session.flush()
    assert "约何炳坤谈话" not in titles(mine)


def test_feed_covers_two_months_back_and_400_days_ahead(context):
    for days in (-90, -61, -60, 400, 401):
        published(day=soon(days), title=f"第{days}天", ends="999:00" if days in (-90, 400) else "16:00")
    assert {title for title in titles(subscribed(FeedKind.PERSONAL)) if title.endswith("天")} == {
        "第-90天",
        "第-60天",
        "第400天",
    }


def test_cancelled_event_stays_in_the_feed_with_all_its_details(context):
    route, lecturer = one(Route, id=1), lecturer_named(NAME)
    event = published(route=route, lecturer=lecturer, kinds=("training",), online="直播", contact="冯", content="带笔")
    assert as_feed_event(event).status is FeedStatus.CONFIRMED
    cancel_event(event, "台风")
    assert event in events_in(subscribed(FeedKind.PERSONAL), today())
    assert as_feed_event(event, "/p/1") == FeedEvent(
        event.uid,
        event.title,
        event.created_at,
        event.changed_at,
        at(soon(7)),
        at(soon(7), "16:00"),
        1,
        FeedStatus.CANCELLED,
        "东一党群服务站，线上",
        f"承办：东一\n线路：{route.name}\n讲师：何炳坤\n线上：直播\n带笔\n原因：台风",
        "冯",
        ("主题党日", "学习培训"),
        "/p/1",
    )


def test_undated_event_is_one_feed_entry_on_its_last_possible_day(context):
    event = published(title="灯会", day=soon(1), **whole_days(3))
    assert (as_feed_event(event).starts, as_feed_event(event).ends) == (soon(1), soon(4))
    event.is_provisional = True
    told = as_feed_event(event)
    assert (told.title, told.status, told.starts, told.description) == (
        "灯会（日子待定）",
        FeedStatus.TENTATIVE,
        soon(3),
        "承办：东一\n具体日子还没有定",
    )


def test_single_event_ics_file_matches_its_entry_in_the_feed(feed_path, kept, visitor):
    got = visitor("hebo").open(f"/calendar/events/{kept}/event.ics").response
    assert got.headers["Content-Disposition"].startswith("attachment; filename=event-")
    assert got.headers["Cache-Control"] == "no-store", "of somebody signed in"
    alone, among = (icalendar.Calendar.from_ical(response.data) for response in (got, read(feed_path)))
    (event,) = alone.walk("VEVENT")
    assert event in among.walk("VEVENT")
    assert event["URL"].endswith(f"/p/{event['UID']}")
    assert (alone.get("NAME"), among["NAME"]) == (None, "西樵党建：我的活动")


def test_feed_contains_no_phone_number_and_no_replies(feed_path, kept):
    answer(loaded(kept), "罗耀祥")
    assert not re.search("13800001012|罗耀祥", read(feed_path).text.replace("\r\n ", ""))


def test_large_feed_needs_few_sql_statements(feed_path, statements):
    for _ in range(15):
        published()
    db.session.commit()
    with statements() as seen:
        read(feed_path)
    assert len(seen) <= 12, seen


def test_town_feed_omits_the_events_of_other_branches_in_a_town_wide_series(person):
    feed = make_feed(FeedKind.TOWN, unit=None, theme=None, by=person("hebo"), at=now())
    events = [event for event in events_in(feed, today()) if event.title == "每月5日主题党日"]
    assert {event.unit.short_name for event in events} == {"东一"}
