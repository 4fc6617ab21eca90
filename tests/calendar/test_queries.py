"""Words and kinds of an event that stand for a place or a theme on the list."""

from datetime import timedelta

import pytest
from sqlalchemy import delete

from xiqiao.calendar.catalogue import kind_of, usual_theme
from xiqiao.calendar.models import Event
from xiqiao.calendar.queries import place_called
from xiqiao.calendar.search import events_found
from xiqiao.core.clock import today
from xiqiao.core.db import db


@pytest.mark.parametrize(
    ("key", "name"),
    [("group_meeting", "三会一课"), ("life_meeting", "三会一课"), ("party_day", "主题党日"), ("joint_meeting", None)],
)
def test_the_first_event_of_a_kind_stands_under_the_theme_that_speaks_of_it(context, key, name):
    db.session.execute(delete(Event))
    theme = usual_theme([kind_of(key)], today().year)
    assert (theme and theme.name) == name


def test_the_theme_of_the_last_such_event_is_proposed_while_it_is_in_use(publish):
    theme = publish(theme="做红色达人").theme
    theme.until_year = 2030
    assert [usual_theme([kind_of("party_day")], year).name for year in (2030, 2031)] == ["做红色达人", "主题党日"]


def test_the_search_finds_what_comes_next_first_and_then_what_was_last(app, publish, person):
    keys = {days: publish(day=today() + timedelta(days=days), title="修桥").id for days in (-2, 3, -1, 0)}
    with app.test_request_context():
        urls = [hit.url for hit in events_found(person("hebo"), ["修桥"])]
    assert urls == [f"/calendar/events/{keys[days]}" for days in (0, 3, -1, -2)]


@pytest.mark.parametrize(
    ("words", "place", "room"),
    [
        ("听音湖广场", "听音湖广场", ""),
        ("听音湖广场，东侧舞台", "听音湖广场", "东侧舞台"),
        ("樵东村党群服务中心二楼", "樵东村党群服务中心", "二楼"),
        ("樵东村党群服务中心会议室", "樵东村党群服务中心", "会议室"),
        ("听音湖广场对面的茶楼", None, "听音湖广场对面的茶楼"),  # another place
        ("东一祠堂", None, "东一祠堂"),
        ("", None, ""),
    ],
)
def test_words_that_name_a_place_on_the_list_are_that_place(context, words, place, room):
    found, rest = place_called(words)
    assert (found and found.name, rest) == (place, room)
