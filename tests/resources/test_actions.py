"""阵地、讲师: a name is given once; closed with a reason, offered up to the last day; and what becomes of a unit's."""

import pytest
from flask import current_app
from sqlalchemy import select

from tests.calendar.helpers import published
from tests.matters.telling import refusal
from tests.support.cast import member, unit
from tests.support.days import soon
from tests.support.log import log_entries
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.exceptions import VersionConflict
from xiqiao.members.models import Standing
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.mergers import end_unit
from xiqiao.organisation.models import UnitKind
from xiqiao.resources.actions import add_resource, close, edit_resource, reopen
from xiqiao.resources.models import Lecturer, LecturerTopic, Place, PlaceKind, attribute_labels
from xiqiao.resources.places.importer import PlacesImporter
from xiqiao.resources.places.views import PlaceForm
from xiqiao.resources.queries import lecturers, members_to_link, places, routes_through


def room(short="东一", **more):
    return add_resource(Place(name="东三活动室", kind=PlaceKind.MEETING_ROOM, unit=unit(short), **more), by=None)


def change(resource, **values):
    edit_resource(resource, values, version=resource.version, by=None)


def shut(resource, days=0):
    with current_app.test_request_context():  # planned events are named with their URLs
        close(resource, on=soon(days), reason="维修", version=resource.version, today=today(), by=None)


def opened_again(resource):
    reopen(resource, version=resource.version, by=None)


def test_every_place_attribute_has_a_label_a_form_field_and_an_import_column():
    labels = attribute_labels(Place)
    assert [*labels, "higher", "record_code"] == [column.key for column in PlacesImporter.columns]
    assert not [name for name in labels if not {name, f"{name}_id"} & set(dir(PlaceForm))]


def test_place_names_are_unique_within_a_unit(context):
    first, namesake = room(address="大榕树旁"), room("东二")
    assert "大榕树" in first.search_key
    assert "已有叫这个名字的阵地。" in refusal(change, namesake, unit=first.unit)
    assert "已有" in refusal(change, first, name="东一经济社党群服务站")
    change(first, address="大榕树旁")
    assert first.version == 1, "nothing changed"
    shut(first)
    assert "请恢复使用" in refusal(room)


def test_log_entry_for_an_edited_lecturer_shows_the_topics_and_a_masked_phone(lecturer):
    speaker = lecturer("程晓岚")
    change(speaker, topics=("一", "二", "三"))
    change(speaker, topics=("三", "一"), phone="13900000001")
    assert [*db.session.scalars(select(LecturerTopic.words).filter_by(lecturer_id=speaker.id))] == ["三", "一"]
    assert speaker.search_key.endswith("三 一")
    changes = log_entries()[-1].facts["changes"]
    assert (changes["课题"], changes["手机"][1]) == (["一、二、三", "三、一"], "139****0001")


def test_lecturer_cannot_be_linked_to_a_dead_or_already_linked_member(context):
    assert members_to_link(Lecturer(name="何炳坤")) == []
    member("谭永福").standing = Standing.DIED
    assert members_to_link(Lecturer(name="谭永福")) == []


def test_closing_date_of_a_place_must_lie_between_its_opening_and_a_year_ahead(context):
    hall = room(opened_on=soon(5))
    assert "才启用" in refusal(shut, hall, 4)
    assert "一年以内" in refusal(shut, hall, 367)
    for days in (5, 366):
        shut(hall, days)
        assert "已经停用" in refusal(shut, hall)
        assert "启用日期晚于停用日期。" in refusal(change, hall, opened_on=soon(days + 1))
        change(hall, opened_on=soon(5))
        with pytest.raises(VersionConflict):
            reopen(hall, version=1, by=None)
        opened_again(hall)
    assert "没有停用" in refusal(opened_again, hall)
    assert hall.version == 5


def test_places_and_lecturers_are_offered_only_while_they_are_in_use(lecturer):
    hall, speaker = room(opened_on=soon(5)), lecturer("程晓岚")
    shut(hall, 9)
    for days, is_open in ((4, False), (5, True), (9, True), (10, False)):
        assert (hall in db.session.scalars(places(soon(days)))) == hall.is_in_use(soon(days)) == is_open, days
    shut(speaker)
    assert [speaker in db.session.scalars(lecturers(soon(days))) for days in (0, 1)] == [True, False]


def test_a_place_cannot_be_closed_before_the_last_event_there(place):
    hall = place("机关党员活动室")
    days = (published("西一", place=hall).day - today()).days
    assert "还有 1 处安排要用到" in refusal(shut, hall, days - 1)
    shut(place(hall.name), days)


def test_closed_routes_are_not_listed_among_the_routes_through_a_place(place):
    hall = place("红动西樵主题展馆")
    assert not routes_through(place("机关党员活动室").id, today())
    for route in routes_through(hall.id, today()):
        route.closed_on, route.closing_reason = today(), "改线"
    assert not routes_through(hall.id, soon(1))


def test_active_places_and_lecturers_block_the_dissolution_of_a_unit_but_not_its_merger(person, new_entries):
    old, successor = create_unit(UnitKind.COOPERATIVE_BRANCH, "东四支部", "东四", unit("樵东村")), unit("东二")
    closed = room("东四")
    change(closed, name="旧活动室")
    shut(closed)
    hall, speaker = room("东四"), add_resource(Lecturer(name="程四", unit=old), by=None)
    shut(hall, 1)
    details = {"on": today(), "basis": "批复", "by": person("zhou")}
    assert "1 处阵地、1 名讲师" in refusal(end_unit, old, None, **details)
    new_entries()
    end_unit(old, successor, **details)
    assert (hall.unit, speaker.unit, closed.unit) == (successor, successor, old)
    assert new_entries() == ["resource.handed_on", "resource.handed_on", "unit.ended"]
    assert (hall.version, speaker.version) == (3, 2)
    entry = log_entries(about=hall)[-1]
    assert (entry.unit_path, entry.facts["old"], entry.facts["new"]) == (successor.path, old.name, successor.name)
    assert "换一个所属单位" in refusal(opened_again, closed)
    assert "请选别的单位" in refusal(room, "东四")
