"""The 教学内容 of tours and series follows their route."""

import pytest

from tests.calendar.helpers import card_path, events_of, loaded, published
from tests.support.cast import one, unit
from tests.support.days import ago, soon
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.events.teaching import teaching_for
from xiqiao.calendar.models import LONGEST_TEACHING, PARTY_DAY
from xiqiao.calendar.themes.queries import kind_of
from xiqiao.core.db import db
from xiqiao.resources.actions import add_resource, edit_resource
from xiqiao.resources.models import Place, Route, Stop
from xiqiao.resources.queries import all_places, all_routes, all_stops
from xiqiao.resources.routes.actions import add_stop, edit_stop, move_stop, remove_stop

FIRST = "农会：找陈伯138****2222"
SECOND = "西樵镇委党校：敬献花篮"
COPY = f"{FIRST}\n{SECOND}"


@pytest.fixture(autouse=True)
def _route(context):
    new = add_resource(Route(name="新线", theme="红色岁月", stops=[]), by=None)
    add_stop(new, Stop(name="农会", teaching="找陈伯13800002222"), by=None)
    add_stop(new, Stop(place=one(Place, name="西樵镇委党校"), teaching="敬献花篮"), by=None)
    db.session.commit()


def route(name="新线"):
    return db.session.scalars(all_routes().where(Route.name == name)).one()


def stop(position):
    return db.session.scalars(all_stops().filter_by(route_id=route().id, position=position)).one()


def tour(teaching=COPY, **more):
    return published(route=route(), teaching=teaching, **more).id


def remove_first_stop():
    remove_stop(stop(1), version=1, by=None)


def rename_place():
    place = db.session.scalars(all_places().where(Place.id == stop(2).place_id)).one()
    edit_resource(place, {"name": "新党校"}, version=place.version, by=None)


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        (remove_first_stop, SECOND),
        (rename_place, f"{FIRST}\n新党校：敬献花篮"),
        (lambda: move_stop(stop(2), up=True, by=None), f"{SECOND}\n{FIRST}"),
        (lambda: add_stop(route(), Stop(name="水闸", teaching="治水"), by=None), f"{COPY}\n水闸：治水"),
        (lambda: edit_stop(stop(2), {"name": "碑", "place": None}, version=1, by=None), f"{FIRST}\n碑：敬献花篮"),
    ],
)
def test_coming_tour_follows_its_route_and_outdates_its_open_forms(change, expected):
    tour_id = tour()
    version = loaded(tour_id).version
    change()
    assert (loaded(tour_id).teaching, loaded(tour_id).version) == (expected, version + 1)


@pytest.mark.both_engines
def test_unmasked_copy_follows_but_edited_past_and_unrelated_texts_stay():
    ids = [tour(route().teaching), tour(f"{COPY}，默哀"), tour(day=ago(3)), published(teaching=COPY).id]
    remove_first_stop()
    assert [loaded(event_id).teaching for event_id in ids] == [SECOND, f"{COPY}，默哀", COPY, COPY]


def test_copy_keeps_following_through_an_empty_and_an_overlong_text():
    tour_id = tour()
    for _ in range(2):
        remove_first_stop()
    assert loaded(tour_id).teaching == ""
    add_stop(route(), Stop(name="水闸", teaching="水" * LONGEST_TEACHING), by=None)
    assert len(loaded(tour_id).teaching) == LONGEST_TEACHING
    remove_first_stop()
    assert loaded(tour_id).teaching == ""


def test_chosen_route_replaces_an_empty_text_or_another_routes_but_no_typed_one():
    other_text = route("初心如磐·红色岁月线").teaching
    own_text = "自己写的，打13800003333"
    assert [teaching_for(route(), typed) for typed in ("", other_text, own_text)] == [COPY, COPY, own_text]
    assert teaching_for(None, COPY) == COPY


def test_series_and_its_tours_follow_and_a_card_shows_no_phone(visitor):
    feng, lin, guest = visitor("feng"), visitor("lin"), visitor()
    path = f"/calendar/series/new?unit={unit('东一').id}"
    values = {"title": "每月研学", "kinds": kind_of(PARTY_DAY).id, "route_id": route().id, "starts": "9:00"}
    preview = feng.fill_in(path, status=200, since=soon(1), until=soon(90), **values)
    feng.submit(preview, path, status=303)
    lin.fill_in(f"/stops/{stop(2).id}/remove")
    series = one(Series, title="每月研学")
    tours = events_of(series)
    assert [planned.teaching for planned in (series, *tours)] == [FIRST] * 4
    page = guest.open(f"{card_path()}/events/{tours[0].id}")
    assert (FIRST in page, "13800002222" in page, "敬献花篮" in page) == (True, False, False)


def test_choosing_another_route_in_the_form_replaces_the_copy(visitor):
    tour_id, other = tour(), "初心如磐·红色岁月线"
    visitor("feng").fill_in(f"/calendar/events/{tour_id}/edit", route_id=route(other).id)
    assert loaded(tour_id).teaching == route(other).teaching
