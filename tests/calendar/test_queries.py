"""Themes, kinds, places and units that forms offer, and the search for events."""

from datetime import date

from sqlalchemy import delete

from tests.calendar.helpers import drawn_up, invited, published
from tests.support.actions import cancel_event, plan_event
from tests.support.cast import one, unit
from tests.support.days import soon
from xiqiao.calendar.events.queries import units_to_join, units_to_plan_for
from xiqiao.calendar.models import Event, Theme
from xiqiao.calendar.search import days_found, events_found
from xiqiao.calendar.themes.queries import default_title, kind_finder, kind_of, kinds, usual_theme
from xiqiao.calendar.venues import place_called
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.clock import today
from xiqiao.core.dates import ONE_DAY
from xiqiao.core.db import db
from xiqiao.core.search.registry import Hit
from xiqiao.resources.models import Place


def test_default_theme_for_an_unused_event_kind_is_the_one_that_mentions_it(context):
    db.session.execute(delete(Event))
    one(Theme, name="为群众办实事").until_year = 2029
    for keys, name in {
        "life_meeting talk": "三会一课",
        "party_day party_lecture": "主题党日",
        "outreach": None,
    }.items():
        theme = usual_theme([*map(kind_of, keys.split())], 2030)
        assert (theme and theme.name) == name


def test_usual_theme_is_the_last_one_used_for_the_kind_unless_it_has_expired(context):
    theme = published(theme="做红色达人").theme
    published(theme="三会一课", kinds=("talk",))
    theme.until_year = 2030
    assert [usual_theme([kind_of("party_day")], year).name for year in (2030, 2031)] == ["做红色达人", "主题党日"]


def test_theme_that_needs_teaching_is_never_proposed(context):
    published(theme="做红色达人")
    published(theme="游红色西樵", teaching="重温入党誓词")
    one(Theme, name="游红色西樵").explanation = "群众性活动"
    assert usual_theme([kind_of("party_day")], 2030).name == "做红色达人"
    assert usual_theme([kind_of("activity")], 2030) is None


def test_event_kinds_are_found_in_a_text_by_their_longest_matching_name(context):
    found = kind_finder(kinds()[1:])("民主评议暨支部委员会换届选举，民主评议党员，上党课，支部大会")
    assert default_title(found) == "民主评议党员、换届选举、党课"


def test_office_can_plan_events_for_the_units_directly_below_the_town(person):

    assert unit("樵东村") in units_to_join(unit("西樵镇"))[0]
    assert (
        " ".join(branch.short_name for branch in units_to_plan_for(viewer_of(person("lin"))))
        == "西樵镇 樵东村 樵西村 樵园社区 樵泰社区 樵乐社区 山根社区 东碧社区 机关一支部 西樵社区"
    )


def test_event_search_ranks_title_matches_first_then_upcoming_before_past(app, person):
    for days in (-2, 3, -1, 0):
        published(day=soon(days), title=f"修桥{days}")
    published(day=today(), title="义诊", place_words="修桥工地")
    published("西一", title="修桥工地会", **invited("麦小苗"))
    for login, words, titles in (
        ("hebo", ["修桥"], "修桥0 修桥3 修桥-1 修桥-2"),
        ("mai", ["修桥", "工地"], "修桥工地会 义诊"),
        ("jie", ["修桥", "西一"], "修桥工地会"),
    ):
        with app.test_request_context():
            assert " ".join(hit.title for hit in events_found(person(login), words)) == titles


def test_event_search_matches_place_or_date_and_shows_time_and_unit(app, person):
    one(Theme, name="主题党日").since_year = 2020
    day, place = date(2020, 3, 1), one(Place, name="听音湖广场")
    published(day=day + ONE_DAY, ends="40:00", place=place).is_provisional = True
    cancel_event(published("东二", day, ends="40:00", place=place), "台风")
    plan_event(drawn_up(day=day + ONE_DAY, place=place))
    with app.test_request_context():
        found = list(events_found(person("lin"), ["听音湖", "2020-03-02"]))
        assert (found[0].url, found[0].names) == (
            f"/calendar/events/{one(Event, last_day=date(2020, 3, 3)).id}",
            "2020-03-02",
        )
        assert [hit.note for hit in found] == [
            "3月2日至3日，日子待定，东一",
            "2020年3月2日，东一，草稿",
            "2020年3月1日至2020年3月2日，东二，已取消",
        ]
        hit = Hit("2020年3月2日的日程", "/calendar/month/2020/3?day=2020-03-02#day", "周一", "2020-03-02")
        for words, hits in ((["2020-03-02"], [hit]), (["2020-03-02", "会"], []), (["1999-03-02"], [])):
            assert list(days_found(person("lin"), words)) == hits


def test_place_text_is_split_into_a_known_place_and_a_room(context):
    one(Place, name="西樵镇委党校").name = "听音湖"
    for words, place, room in (
        ("听音湖广场", "听音湖广场", ""),
        ("樵东村党群服务中心二楼", "樵东村党群服务中心", "二楼"),
        ("樵东村党群服务中心会议室", "樵东村党群服务中心", "会议室"),
        ("听音湖广场对面的茶楼", None, "听音湖广场对面的茶楼"),  # another place
        ("", None, ""),
    ):
        found, rest = place_called(words)
        assert (found and found.name, rest) == (place, room)
