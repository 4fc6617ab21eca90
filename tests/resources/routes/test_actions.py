"""红色线路: stops in order, each with what it teaches; nothing that was written at one vanishes."""

import pytest
from sqlalchemy import select

from tests.support.log import log_entries
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, VersionConflict
from xiqiao.resources.actions import add_resource, edit_resource
from xiqiao.resources.journeys import distance_text, journey_of, minutes_text
from xiqiao.resources.models import Route, Stop
from xiqiao.resources.queries import all_routes
from xiqiao.resources.routes.actions import add_stop, edit_stop, move_stop, remove_stop


@pytest.fixture
def route(context):
    """A route with the stops 甲, 乙, 丙."""
    route = add_resource(Route(name="新线", theme="乡村振兴", stops=[]), by=None)
    for name in "甲乙丙":
        add_stop(route, Stop(name=name, story=f"{name}的故事"), by=None)
    db.session.flush()
    return route


def order(route):
    db.session.flush()
    stops = db.session.scalars(select(Stop).where(Stop.route_id == route.id).order_by(Stop.position)).all()
    assert [stop.position for stop in stops] == list(range(1, len(stops) + 1))
    return "".join(stop.title for stop in stops)


def test_route_stops_can_be_inserted_and_reordered(route, new_entries):
    add_stop(route, Stop(name="丁"), after=0, by=None)
    assert order(route) == "丁甲乙丙"
    for up, expected in [(True, "甲丁乙丙"), (False, "甲乙丁丙")]:
        move_stop(route.stops[1], up=up, by=None)
        assert order(route) == expected
    assert "甲 乙 丁 丙" in route.search_key
    for position, up, sentence in [(0, True, "第一站"), (-1, False, "最后一站")]:
        with pytest.raises(RuleBroken, match=sentence):
            move_stop(route.stops[position], up=up, by=None)
    assert new_entries() == ["route.stop_added", "route.stop_moved", "route.stop_moved"]


def test_removing_a_stop_is_logged_and_its_id_is_not_reused(route):
    stop = route.stops[2]
    with pytest.raises(VersionConflict):
        remove_stop(stop, version=0, by=None)
    remove_stop(stop, version=1, by=None)
    assert (order(route), "丙" in route.search_key) == ("甲乙", False)
    entry = log_entries()[-1]
    assert entry.facts["stop"] == "丙"
    assert entry.facts["changes"] == {"名称": ["丙", "无"], "故事": ["丙的故事", "无"]}
    added = add_stop(route, Stop(name="丁"), by=None)
    db.session.flush()
    assert added.id > stop.id


@pytest.fixture
def measured(route):
    """The route with 100, 200 and 300 metres after its stops, at a minute for each 100."""
    for stop in route.stops:
        stop.next_minutes, stop.next_metres = stop.position, stop.position * 100
    return route


def legs(route):
    assert all((stop.next_minutes is None) == (stop.next_metres is None) for stop in route.stops)
    return [stop.next_metres for stop in route.stops]


@pytest.mark.parametrize(("index", "expected"), [(0, [200, 300]), (1, [None, 300]), (2, [100, None])])
def test_removing_a_stop_clears_only_the_leg_that_led_to_it(measured, index, expected):
    remove_stop(measured.stops[index], version=1, by=None)
    assert legs(measured) == expected


@pytest.mark.parametrize(
    ("after", "expected"),
    [(0, [900, 100, 200, 300]), (2, [100, None, 900, 300]), (3, [100, 200, 300, 900]), (None, [100, 200, 300, 900])],
)
def test_inserting_a_stop_clears_only_the_leg_that_it_splits(measured, after, expected):
    add_stop(measured, Stop(name="丁", next_minutes=9, next_metres=900), after=after, by=None)
    assert legs(measured) == expected


def test_log_keeps_the_figures_of_a_cleared_leg(measured):
    remove_stop(measured.stops[1], version=1, by=None)
    assert log_entries()[-2].facts["changes"] == {"到下一站（分钟）": ["1", "无"], "到下一站（米）": ["100", "无"]}


def test_moving_a_stop_and_back_keeps_all_figures(measured):
    stop = measured.stops[1]
    for up in (True, False):
        move_stop(stop, up=up, by=None)
    assert legs(measured) == [100, 200, 300]


def test_editing_a_stop_updates_the_search_key_of_its_route(route, place):
    school, stop = place("西樵镇委党校"), route.stops[1]
    edit_stop(stop, {"name": "", "place": school}, version=1, by=None)
    assert "甲 西樵镇委党校 丙" in route.search_key
    edit_resource(school, {"name": "听音湖党校", "unit": school.unit}, version=school.version, by=None)
    assert ("甲 听音湖党校 丙" in route.search_key, "听音湖党校" in school.search_key) == (True, True)
    edit_stop(stop, {"name": "党校书架", "place": school}, version=2, by=None)
    assert stop.title == "党校书架"
    with pytest.raises(RuleBroken, match="写上这一站的名称"):
        edit_stop(stop, {"name": "", "place": None}, version=3, by=None)
    with pytest.raises(VersionConflict):
        edit_stop(stop, {"name": "旧页", "place": None}, version=2, by=None)


def test_routes_are_sorted_by_the_configured_themes_with_unknown_ones_last(route):
    with pytest.raises(RuleBroken, match="已有叫这个名字"):
        add_resource(Route(name="新线", theme="基层治理", stops=[]), by=None)
    add_resource(Route(name="旧题", theme="从前的主题", stops=[]), by=None)
    themes = [route.theme for route in db.session.scalars(all_routes())]
    office_order = ["红色岁月", "乡村振兴", "改革创新", "产业发展", "城乡融合", "基层治理"]
    assert list(dict.fromkeys(themes)) == [*office_order, "从前的主题"]


def timed_stop(*figures):
    """Minutes there, and minutes and metres to the next."""
    return Stop(**dict(zip(("stay_minutes", "next_minutes", "next_metres"), figures, strict=True)))


@pytest.mark.parametrize(
    ("stops", "words"),
    [
        ([(50, 5, 400), (40, 99, 9999)], "约 1 小时 40 分，路程 400 米"),  # nothing leads on from the last stop
        ([(50, 5, 400), (None, None, None)], "至少 55 分钟，路程 400 米"),
        ([(70, 8, 400), (None, None, None)], "至少 1 小时 10 分，路程 400 米"),
        ([(50, 5, None), (40, None, None)], "至少 1 小时 30 分"),
        ([(50, None, None), (20, 8, 500), (40, None, None)], "至少 1 小时 50 分"),
        ([(0, 0, 0), (40, None, None)], "约 40 分钟"),
        ([(None, None, None), (None, None, None)], ""),
        ([], ""),
    ],
)
def test_route_summary_gives_the_known_duration_and_distance(stops, words):
    assert journey_of([timed_stop(*figures) for figures in stops]).text == words


def test_minutes_and_distances_are_formatted_in_natural_units():
    assert [minutes_text(minutes) for minutes in (59, 60, 61)] == ["59 分钟", "1 小时", "1 小时 1 分"]
    assert [distance_text(metres) for metres in (900, 1000, 2460)] == ["900 米", "1 公里", "2.5 公里"]
