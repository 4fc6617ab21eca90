"""What stands in each kind of 订阅, and what it says of an event."""

from datetime import timedelta

import icalendar
import pytest

from tests.actions import cancel_event, move_event, plan_event
from tests.calendar.answers import answer, enter, leave, member
from tests.calendar.conftest import at, drawn_up, loaded, published
from tests.calendar.subscriptions.conftest import NAME, feed, read
from tests.cast import one
from xiqiao.calendar.feed_check import check_feed
from xiqiao.calendar.feeds import FeedKind, events_in
from xiqiao.calendar.models import Audience
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.resources.models import Lecturer


def titles(of):
    return {event.title for event in events_in(of, today())}


@pytest.fixture
def planned(context):
    """One event of each reach."""
    made = [
        published("东一", title="东一的会"),
        published("东一", title="东一支委会", kinds=("committee_meeting",)),
        published("东二", title="东二的会"),
        published("樵东村", title="樵东村的会"),
        published("樵西村", title="樵西村的会"),
        published("西樵镇", title="全镇的会"),
        published("西樵镇", title="全镇书记会", kinds=("committee_meeting",), theme="传红色经典"),
        published("西樵镇", title="全镇研学", audience_kind=Audience.OPEN, theme="传红色经典"),
        published("东一", title="约何炳坤谈话", audience=(), audience_kind=Audience.INVITED, invitees=[member(NAME)]),
        published("东一", title="约别人谈话", audience=(), audience_kind=Audience.INVITED, invitees=[member("罗耀祥")]),
        plan_event(drawn_up("东一", title="草稿")),
    ]
    return {event.title for event in made}


def test_each_kind_holds_what_it_says(planned):
    town = {"全镇的会", "全镇书记会", "全镇研学"}
    for kind, unit, about, expected in [
        (FeedKind.PERSONAL, None, None, {"东一的会", "樵东村的会", "全镇的会", "约何炳坤谈话"}),
        (FeedKind.BRANCH, "东一", None, {"东一的会", "东一支委会", "樵东村的会", *town}),
        (FeedKind.VILLAGE, "樵东村", None, {"樵东村的会", *town}),
        (FeedKind.TOWN, None, None, town),
        (FeedKind.THEME, None, "传红色经典", town - {"全镇的会"}),
        (FeedKind.THEME, None, "主题党日", {"东一的会", "樵东村的会", "全镇的会"}),
    ]:
        assert titles(feed(kind, unit=unit, about=about)) & planned == expected, (kind, unit, about)


def test_an_open_activity_is_in_ones_own_feed_with_a_place_for_its_day_or_as_its_lecturer(context):
    event, other = (published("西樵镇", title=title, audience_kind=Audience.OPEN) for title in ("研学", "义诊"))
    mine = feed(FeedKind.PERSONAL)
    enter(event, NAME)
    assert titles(mine) & {"研学", "义诊"} == {"研学"}
    leave(event, NAME)
    enter(other, NAME)
    move_event(other, other.ends_at, other.ends_at + timedelta(hours=1), "下雨")
    assert not titles(mine) & {"研学", "义诊"}
    enter(other, NAME)
    assert "义诊" in titles(mine)
    event.lecturer = one(Lecturer, name=NAME)
    assert "研学" in titles(mine)


def test_a_feed_follows_its_account_to_another_member(context):
    mine = feed(FeedKind.PERSONAL)
    published(title="约何炳坤谈话", audience=(), audience_kind=Audience.INVITED, invitees=[member(NAME)])
    assert "约何炳坤谈话" in titles(mine)
    mine.account.member = member("罗耀祥")
    db.session.flush()
    assert "约何炳坤谈话" not in titles(mine)


@pytest.mark.parametrize(("days", "is_there"), [(-61, False), (-60, True), (0, True), (400, True), (401, False)])
def test_two_months_back_and_a_year_ahead(context, days, is_there):
    event = published(day=today() + timedelta(days=days))
    assert (event.id in {each.id for each in events_in(feed(FeedKind.PERSONAL), today())}) is is_there


def parsed(client, address, title):
    content = read(client, address).get_data()
    assert not list(check_feed(content))
    calendar = icalendar.Calendar.from_ical(content)
    return next(each for each in calendar.walk("VEVENT") if title in each["SUMMARY"])


@pytest.mark.parametrize("days", [-60, 30])
def test_what_was_cancelled_stays_two_months_and_says_so(client, address, in_db, days):
    def make():
        event = published(title="广场晚会", day=today() + timedelta(days=days), online="直播", contact="冯")
        cancel_event(event, "台风橙色预警")

    in_db(make)
    event = parsed(client, address, "广场晚会")
    assert (event["SUMMARY"], event["STATUS"]) == ("【已取消】广场晚会", "CANCELLED")
    assert event["DESCRIPTION"] == "承办：东一\n线上：直播\n原因：台风橙色预警"
    assert (event["LOCATION"], event["CONTACT"]) == ("东一党群服务站，线上", "冯")
    assert event["SEQUENCE"] == 1
    assert event["DTSTART"].dt == at(today() + timedelta(days=days), "14:30")


def test_an_open_day_is_one_entry_on_the_last_day_on_which_it_can_be(client, address, in_db):
    first = today() + timedelta(days=30)
    last = first + timedelta(days=20)
    with in_db:
        whole = {"starts": "0:00", "ends_at": at(last, "24:00"), "is_whole_day": True}
        published(title="新年灯会", day=first, **whole).is_provisional = True
    event = parsed(client, address, "新年灯会（日子待定）")
    assert (event["STATUS"], event["DTSTART"].dt, event["DTEND"].dt) == ("TENTATIVE", last, last + timedelta(days=1))


def test_an_events_own_file_carries_the_same_uid_and_sequence(client, address, kept, visitor):
    got = visitor("hebo").client.get(f"/calendar/events/{kept}/event.ics")
    assert got.headers["Content-Disposition"].startswith("attachment; filename=event-")
    assert got.headers["Cache-Control"] == "no-store", "of somebody signed in"
    (alone,) = icalendar.Calendar.from_ical(got.get_data()).walk("VEVENT")
    among = parsed(client, address, "学习会")
    assert [alone[name] for name in ("UID", "SEQUENCE", "SUMMARY")] == [
        among[name] for name in ("UID", "SEQUENCE", "SUMMARY")
    ]


def test_no_telephone_and_nobody_who_answered_stands_in_it(client, address, kept, in_db):
    with in_db:
        event = loaded(kept)
        event.content = "联系罗主任 13912345678"
        answer(event, NAME)
    text = read(client, address).get_data().decode().replace("\r\n ", "")
    assert "13800001012" not in text
    assert "13912345678" not in text
    assert "139****5678" in text
    assert NAME not in text.replace(f"讲师：{NAME}", ""), "who speaks is no secret"
    for word in ("ATTENDEE", "ORGANIZER", "VALARM", "METHOD"):
        assert word not in text


def test_the_name_on_the_telephone_says_which_it_is(client, in_db):
    path = f"/feeds/{in_db(lambda: feed(FeedKind.BRANCH, unit='东一').code)}.ics"
    calendar = icalendar.Calendar.from_ical(read(client, path).get_data())
    assert (str(calendar["NAME"]), str(calendar["X-WR-CALNAME"])) == ("西樵党建：东一", "西樵党建：东一")


def test_a_large_feed_costs_few_statements(client, address, in_db, statements):
    in_db(lambda: [published(title=f"学习{number}") for number in range(30)])
    with statements() as seen:
        read(client, address)
    assert len(seen) <= 12, seen


def test_a_long_event_stays_until_two_months_after_its_end(client, address, in_db):
    in_db(lambda: published(title="反诈宣传", day=today() - timedelta(days=90), ends_at=at(today())))
    assert parsed(client, address, "反诈宣传")
