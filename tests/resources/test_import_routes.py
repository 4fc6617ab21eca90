"""Routes stop by stop, and lessons, from workbooks."""

import pytest
from sqlalchemy import select

from tests.batches import actions, rolled_back
from tests.imports.books import book
from tests.imports.conftest import import_all, office, read_again, take_in
from tests.imports.staged import reasons, staged_rows
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.importers import Action
from xiqiao.resources.actions import edit_resource
from xiqiao.resources.import_routes import read_stop_name
from xiqiao.resources.models import Lesson, Place, Route, Stop
from xiqiao.resources.queries import all_routes, all_stops
from xiqiao.resources.stops import add_stop, remove_stop

__all__ = ["office", "read_again", "take_in"]

HEAD = [
    "线路名称",
    "主题",
    "站点",
    "停留（分钟）",
    "路程（公里）",
    "路上（分钟）",
    "故事",
    "教学内容",
    "备注",
    "线路介绍",
]
ROWS = [
    ["东村半日线", "乡村振兴", "东一经济社党群服务站", 40, 200, "10分钟", "榕树下的第一次会", "教", "注", "半日"],
    ["东村半日线", None, "听音湖码头", "约30", 201],
]


def route(name):
    return db.session.scalars(all_routes().where(Route.name == name)).unique().one_or_none()


def test_a_route_comes_in_with_its_stops_in_order_and_goes_again(take_in, office):
    batch = take_in(book([HEAD, *ROWS], sheet="线路"), "routes")
    assert actions(batch) == [Action.NEW, Action.NEW]
    import_all(batch, office)
    stops = route("东村半日线").stops
    assert [(stop.title, stop.place is not None, stop.stay_minutes, stop.next_metres) for stop in stops] == [
        ("东一经济社党群服务站", True, 40, 200_000),
        ("听音湖码头", False, 30, None),
    ]
    assert (stops[0].story, stops[0].next_minutes, route("东村半日线").theme) == ("榕树下的第一次会", 10, "乡村振兴")
    assert (stops[0].notes, route("东村半日线").description) == ("注", "半日")
    assert (stops[0].name, stops[0].next_stop_text) == ("", "200 公里，10 分钟")
    assert route("东村半日线").teaching == "东一经济社党群服务站：教"
    repeated_batch = take_in(book([HEAD, *ROWS], sheet="线路"), "routes")
    assert set(actions(repeated_batch)) == {Action.SAME}
    rolled_back(batch)
    assert route("东村半日线") is None


def test_the_preview_says_that_several_places_have_the_name_of_a_stop(take_in):
    for place in db.session.scalars(select(Place).limit(2)).all():
        place.name = "书屋"
    batch = take_in(book([HEAD, ["甲线", "乡村振兴", "书屋→码头"]]), "routes")
    assert [row.changed["阵地"][1] for row in staged_rows(batch)] == ["有 2 处同名，请导入后选定", "不在名录里"]


def test_the_rows_of_a_route_may_differ_in_spelling_and_in_what_they_say(take_in, office):
    rows = [["甲线（东）", "乡村振兴", "码头→书屋", 40], ["甲线(东)", "红色岁月", "祠堂", *[None] * 6, "半日"]]
    batch = take_in(book([HEAD, *rows]), "routes")
    assert ["请核对" in row.changed for row in staged_rows(batch)] == [False, True, False]
    assert staged_rows(batch)[2].changed["线路"][1] == "甲线（东）（乡村振兴），第 3 站", "the first theme counts"
    import_all(batch, office)
    assert (route("甲线（东）").search_words, route("甲线（东）").description) == ("码头 书屋 祠堂", "半日")


def test_a_route_that_was_worked_on_since_is_not_taken_back(take_in, office):
    batch = take_in(book([HEAD, *ROWS], sheet="线路"), "routes")
    import_all(batch, office)
    added = add_stop(route("东村半日线"), Stop(name="后加的", place=None), by=office())
    db.session.commit()
    with pytest.raises(RuleBroken, match="1 处"):
        rolled_back(batch)
    remove_stop(added, drawn_from=1, by=office())
    stop_id = route("东村半日线").stops[1].id
    remove_stop(db.session.scalars(all_stops().where(Stop.id == stop_id)).unique().one(), drawn_from=1, by=office())
    edit_resource(route("东村半日线"), {"description": "后来写的"}, drawn_from=1, by=office())
    db.session.commit()
    with pytest.raises(RuleBroken, match="2 处"):
        rolled_back(batch)


def test_a_time_behind_a_stop_is_left_out_and_said():
    assert (read_stop_name("①官山书屋"), read_stop_name("2.官山书屋（40分钟）").remark) == (
        "官山书屋",
        "表里是 官山书屋（40分钟），停留时间请补上",
    )


@pytest.mark.parametrize(("cell", "name"), [("12.4宪法广场", "12.4宪法广场"), ("（40分钟）", None)])
def test_the_name_of_a_stop_is_neither_cut_nor_made_up(cell, name):
    assert read_stop_name(cell) == name


def test_a_theme_that_the_office_does_not_have_is_a_question(take_in, read_again):
    batch = take_in(book([HEAD, ["东村线", "红色旅游", "码头→" * 31]], sheet="线路"), "routes")
    assert batch.questions["“红色旅游”是哪个主题？"][:2] == ["红色岁月", "乡村振兴"]
    assert actions(read_again(batch, units={"“红色旅游”是哪个主题？": "红色岁月"})) == [
        *[Action.NEW] * 30,
        Action.CONFLICT,
    ]


def test_lessons_come_in_with_the_address_of_their_video(take_in, office):
    head = ["课题", "主讲人", "时长", "视频链接"]
    rows = [["西樵往事", "何炳坤", "15分钟", "www.xuexi.cn/1"], ["没有视频", "何炳坤"], ["西樵往事", "何炳坤"]]
    batch = take_in(book([head, *rows, ["坏链接", "何炳坤", None, "见群里"]], sheet="慕课"), "lessons")
    assert actions(batch) == [Action.NEW, Action.CONFLICT, Action.SAME, Action.ERROR]
    assert "请在党史大课堂登记" in reasons(batch)
    assert "这不是网址" in staged_rows(batch)[3].row_findings[0].sentence
    import_all(batch, office)
    lesson = db.session.scalars(select(Lesson).where(Lesson.title == "西樵往事")).one()
    assert (lesson.speaker, lesson.minutes, lesson.address) == ("何炳坤", 15, "http://www.xuexi.cn/1")
    rolled_back(batch)
    assert db.session.scalars(select(Lesson).where(Lesson.title == "西樵往事")).all() == []
