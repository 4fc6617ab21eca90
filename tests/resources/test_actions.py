"""阵地、讲师: a name is given once; closed with a reason, offered up to the last day; and what becomes of a unit's."""

from datetime import timedelta
from io import BytesIO

import pytest
from sqlalchemy import select

from tests.meetings.ready import photograph
from xiqiao.audit.models import Entry
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.exceptions import Outdated, RuleBroken
from xiqiao.organisation.mergers import end_unit
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.units import create_unit
from xiqiao.resources.actions import add_resource, close, edit_resource, reopen
from xiqiao.resources.importer import PlacesImporter
from xiqiao.resources.models import Lecturer, LecturerTopic, Place, PlaceKind, attribute_labels
from xiqiao.resources.place_views import PlaceForm
from xiqiao.resources.queries import lecturers, members_to_link, places, routes_through
from xiqiao.resources.uses import Use

TODAY = today()


def days(count):
    return TODAY + timedelta(days=count)


@pytest.fixture
def facts(unit):
    def make(name="东三活动室", short="东一", **more):
        return {"name": name, "kind": PlaceKind.MEETING_ROOM, "unit": unit(short), **more}

    return make


@pytest.fixture
def speaker(unit):
    def make(name="苏雪梅", short="东二", **more):
        return {"name": name, "unit": unit(short), "topics": (), "audiences": (), **more}

    return make


def shut(resource, on=TODAY):
    close(resource, on=on, reason="维修", drawn_from=resource.version, today=TODAY, by=None)


def test_every_fact_of_a_place_can_be_typed_imported_and_read_in_the_log():
    labels = attribute_labels(Place)
    assert list(labels) == [column.key for column in PlacesImporter.columns]
    assert not [name for name in labels if not {name, f"{name}_id"} & set(dir(PlaceForm))]


def test_everybody_sees_the_photographs_of_a_place_that_its_keepers_add(visitor):
    wen, mai = visitor("wen"), visitor("mai")
    page = wen.open("/places/6")
    added = wen.submit(page, "/places/6/files", file=(BytesIO(photograph()), "门口.png"), status=303)
    assert added.location.endswith("/places/6")
    (small,) = [image["src"] for image in mai.open("/places/6").document.all("img")]
    assert mai.client.get(small).mimetype.startswith("image/")
    address = small.removesuffix("?small=y")
    assert mai.post("/places/6/files", file=(BytesIO(photograph()), "门口.png")).status == 403
    assert mai.post(f"{address}/removal").status == 403
    assert "/files" not in str([form["action"] for form in mai.open("/places/6").document.forms])
    wen.submit(wen.open("/places/6"), f"{address}/removal", status=303)
    assert not mai.open("/places/6").document.all("img")


def test_a_unit_gives_a_name_once_and_a_place_is_found_by_it(facts, new_entries):
    new_place = add_resource(Place(**facts(address="大榕树旁")), by=None)
    assert all(word in new_place.search_key for word in ("东三活动室", "dongsanhuodongshi", "dshds", "大榕树"))
    namesake = add_resource(Place(**facts(short="东二")), by=None)
    with pytest.raises(RuleBroken, match="已有叫这个名字的阵地。") as refusal:
        edit_resource(namesake, facts(), drawn_from=1, by=None)
    assert refusal.value.field == "name"
    shut(new_place)
    with pytest.raises(RuleBroken, match="请恢复使用"):
        add_resource(Place(**facts()), by=None)


def test_a_lecturer_has_topics_in_order_and_may_be_a_member_of_that_name(speaker, new_entries):
    new_lecturer = add_resource(Lecturer(**speaker(topics=("一", "二", "三"))), by=None)
    edit_resource(new_lecturer, speaker(topics=("三", "一"), phone="13900000001"), drawn_from=1, by=None)
    rows = db.session.scalars(select(LecturerTopic.words).where(LecturerTopic.lecturer_id == new_lecturer.id))
    assert [*rows] == ["三", "一"]
    assert new_lecturer.search_key.endswith("三 一"), "the search knows every topic"
    changes = db.session.scalars(select(Entry).order_by(Entry.seq.desc())).first().facts["changes"]
    assert changes["课题"] == ["一、二、三", "三、一"]
    assert changes["手机"][1] == "139****0001", "the log never holds a whole phone"
    (member,) = members_to_link(new_lecturer)
    edit_resource(new_lecturer, {"member": member}, drawn_from=2, by=None)
    db.session.flush()
    assert members_to_link(new_lecturer) == [member]
    assert members_to_link(add_resource(Lecturer(**speaker(short="东一")), by=None)) == [], "one lecturer a member"


def test_a_thing_is_offered_from_its_first_day_to_its_last_and_again_when_reopened(facts, lecturer):
    new_place = add_resource(Place(**facts(opened_on=days(5))), by=None)
    for on, sentence in ((days(4), "才启用"), (days(367), "一年以内")):
        with pytest.raises(RuleBroken, match=sentence):
            shut(new_place, on)
    for on in (days(5), days(366)):
        shut(new_place, on)
        edit_resource(new_place, {"opened_on": days(5)}, drawn_from=new_place.version, by=None)
        reopen(new_place, drawn_from=new_place.version, by=None)
    edit_resource(new_place, {"opened_on": days(5)}, drawn_from=5, by=None)
    shut(new_place, days(9))
    assert new_place.closing_reason == "维修"
    for on, is_open in ((days(4), False), (days(5), True), (days(9), True), (days(10), False)):
        assert (new_place in db.session.scalars(places(on)).all()) == new_place.is_in_use(on) == is_open, on
    with pytest.raises(Outdated):
        reopen(new_place, drawn_from=1, by=None)
    with pytest.raises(RuleBroken, match="启用日期晚于停用日期。"):
        edit_resource(new_place, facts(opened_on=days(10)), drawn_from=new_place.version, by=None)
    with pytest.raises(RuleBroken, match="已经停用"):
        shut(new_place)
    reopen(new_place, drawn_from=new_place.version, by=None)
    assert new_place in db.session.scalars(places(days(10))).all()
    with pytest.raises(RuleBroken, match="没有停用"):
        reopen(new_place, drawn_from=new_place.version, by=None)
    speaker = lecturer("程晓岚")
    shut(speaker)
    assert [speaker in db.session.scalars(lecturers(days(on))).unique().all() for on in (0, 1)] == [True, False]


def test_a_route_that_passes_keeps_no_place_open_but_what_is_planned_there_does(app, place, monkeypatch):
    hall, requests = place("红动西樵主题展馆"), []
    with app.test_request_context():
        with pytest.raises(RuleBroken, match="还有 1 处安排要用到"):
            shut(place("西樵镇委党校"))
        shut(hall)
    assert routes_through(hall.id, TODAY)
    assert not routes_through(place("机关党员活动室").id, TODAY)
    for route in routes_through(hall.id, TODAY):
        route.closed_on, route.closing_reason = TODAY, "改线"
    assert not routes_through(hall.id, days(1))

    def dinners(resource, since):
        requests.append((resource.kind, since))
        return [Use("7月1日聚餐")]

    monkeypatch.setattr("xiqiao.resources.uses._finders", {dinners: None})
    with pytest.raises(RuleBroken, match="1 处"):
        shut(place("机关党员活动室"))
    assert requests == [("place", days(1))]


def test_what_is_in_use_hinders_the_end_of_its_unit_and_goes_to_a_successor(unit, person, new_entries):
    old, successor = (
        create_unit(UnitKind.COOPERATIVE_BRANCH, f"{short}支部", short, unit("樵东村")) for short in ("东四", "东五")
    )
    station = {"kind": PlaceKind.SERVICE_STATION, "unit": old}
    room, closed = (add_resource(Place(name=name, **station), by=None) for name in ("东四站", "东四旧站"))
    speaker = add_resource(Lecturer(name="程四", unit=old), by=None)
    shut(closed)
    shut(room, days(1))
    details = {"on": TODAY, "basis": "批复", "by": person("zhou")}
    with pytest.raises(RuleBroken, match="1 处阵地、1 名讲师"):
        end_unit(old, None, **details)
    new_entries()
    end_unit(old, successor, **details)
    assert (room.unit, speaker.unit, closed.unit) == (successor, successor, old)
    assert new_entries() == ["resource.handed_on", "resource.handed_on", "unit.ended"]
    with pytest.raises(RuleBroken, match="换一个所属单位"):
        reopen(closed, drawn_from=closed.version, by=None)
    assert (room.version, speaker.version) == (3, 2)
    with pytest.raises(RuleBroken, match="请选别的单位"):
        add_resource(Place(name="新站", **station), by=None)
