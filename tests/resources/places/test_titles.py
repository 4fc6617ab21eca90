"""红色示范小区, 红色商圈 and 党员示范商铺: places with a plaque, which are neither venues nor stations."""

import pytest
from sqlalchemy import select

from tests.appraisal.rounds.helpers import opened
from tests.calendar.helpers import published
from tests.imports.books import book
from tests.imports.staged import open_questions, reasons, taken_in
from tests.support.batches import actions, confirmed, outcomes, rolled_back
from tests.support.cast import one, unit
from tests.support.days import ago, soon
from xiqiao.calendar.models import Event
from xiqiao.calendar.venues import place_called
from xiqiao.core.db import db
from xiqiao.imports.importers import Action
from xiqiao.resources.actions import add_resource
from xiqiao.resources.models import Place, PlaceKind

ESTATE, STATION = "碧桂苑小区", "碧桂苑小区党群服务站"


def add(name=ESTATE, kind=PlaceKind.MODEL_ESTATE, **values):
    place = add_resource(Place(name=name, kind=kind, unit=unit("樵园社区"), **values), by=None)
    db.session.commit()
    return place


def take_in(*rows):
    rows = [[name, kind, "樵园社区"] for name, kind in rows]
    return taken_in(book([["名称", "类别", "所属单位"], *rows], sheet="阵地"), "阵地.xlsx", "places")


def test_each_title_has_plaques_of_its_own_places_in_use(visitor, context):
    office = visitor("zhou")
    office.fill_in("/places/new?kind=model_shop", "/places/new", name="桥头饼家", unit_id=unit("樵园社区").id)
    add()
    add("摘了牌的店", PlaceKind.MODEL_SHOP, closed_on=ago(1), closing_reason="摘牌")
    second = add("顺意五金店", PlaceKind.MODEL_SHOP)
    names = ("桥头饼家", "顺意五金店", "摘了牌的店", ESTATE)
    for query, expected in (("", names[:2]), (f"?card={second.id}", names[1:2])):
        page = office.open(f"/brands/plaques/model_shop{query}")
        assert tuple(name for name in names if name in page) == expected
    office.open("/brands/plaques/service_station", status=404)


def test_title_is_neither_offered_nor_matched_as_a_venue(visitor, context):
    office = visitor("zhou")
    add("锦绣苑")
    add(STATION, PlaceKind.SERVICE_STATION)
    event_id = published().id
    for path in (f"/calendar/events/{event_id}/edit", f"/calendar/acts/new/place?chosen={event_id}"):
        page = office.open(path)
        assert (STATION in page, "锦绣苑" in page) == (True, False), path
    assert place_called("锦绣苑，东门") == (None, "锦绣苑，东门")
    plan = book([["日期", "活动名称", "地点"], [soon().isoformat(), "邻里节", "锦绣苑"]])
    confirmed(taken_in(plan, "计划.xlsx", "events"))
    event = one(Event, title="邻里节")
    assert (event.place_id, event.place_words) == (None, "锦绣苑")


def test_application_import_finds_the_station_beside_its_estate(context):
    add()
    add(STATION, PlaceKind.SERVICE_STATION)
    opened()
    batch = taken_in(book([["站点名称", "自评总分"], [ESTATE, 90]], sheet="申报"), "申报.xlsx", "stations")
    assert outcomes(batch) == [(STATION, Action.NEW)]


@pytest.mark.parametrize(("name", "kind"), [(ESTATE, "小区"), ("桥头饼家", "示范商铺"), ("樵园红色商圈", None)])
def test_import_asks_instead_of_making_a_title_from_part_of_a_word(context, name, kind):
    batch = take_in((name, kind))
    assert (actions(batch), "哪一类" in str(open_questions(batch))) == ([Action.CONFLICT], True)


def test_import_asks_for_a_separate_name_instead_of_changing_a_kind(context):
    add()
    add("桥头饼家", PlaceKind.MODEL_SHOP)
    batch = take_in(
        ("樵园社区党群服务中心", "红色商圈"),
        ("樵园党建主题园区", "红色示范小区"),
        ("樵园花园小区议事亭", "红色示范小区"),
        (STATION, "红色示范小区"),
        (f"{STATION}（东门）", "红色示范小区"),
        (ESTATE, "党群服务站"),
        ("桥头饼家", "红色商圈"),
        ("锦绣苑", "党群服务站"),
        ("锦绣苑", "红色示范小区"),
    )
    assert actions(batch) == [Action.CONFLICT] * 7 + [Action.NEW, Action.CONFLICT]
    assert reasons(batch).count("请另写一个名称") == 8


def test_import_enters_titles_by_their_whole_label_and_can_be_undone(context):
    add("桥头饼家", PlaceKind.OTHER)
    kinds = select(Place.kind).where(Place.name.in_(["桥头饼家", ESTATE, "旧址"])).order_by(Place.id)
    batch = confirmed(take_in(("桥头饼家", "党员示范商铺"), (ESTATE, "红色示范小区"), ("旧址", "红色")))
    assert db.session.scalars(kinds).all() == [PlaceKind.MODEL_SHOP, PlaceKind.MODEL_ESTATE, PlaceKind.RED_SITE]
    rolled_back(batch)
    assert db.session.scalars(kinds).all() == [PlaceKind.OTHER]
