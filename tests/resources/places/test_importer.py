"""Places from a workbook: previewed, entered or corrected, and undone unless something stands on them."""

import pytest
from sqlalchemy import select

from tests.imports.books import book
from tests.imports.staged import read_now, reasons, staged_rows, taken_in
from tests.support.batches import actions, confirmed, rolled_back
from tests.support.cast import unit
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.batches.rereading import read_with_answers
from xiqiao.imports.importers import Action, importers
from xiqiao.organisation.unit_names import UnitFinder
from xiqiao.resources.actions import add_resource, edit_resource
from xiqiao.resources.lecturers.importer import audiences_in, read_topics
from xiqiao.resources.models import Lecturer, Place, PlaceAccess, PlaceKind, Route, Stop
from xiqiao.resources.place_names import PlaceFinder
from xiqiao.resources.places.importer import access_reader
from xiqiao.resources.routes.actions import add_stop

HEAD = ["阵地名称", "类型", "所属村", "地址", "容纳人数", "是否预约", "联系电话", "启用日期"]
NEW = ["东三服务站", "服务站", "东一", "榕树旁", "约60人", "否", "0757-86800001", "2026-3-1"]
KNOWN = ["东一经济社党群服务站", "党群服务站", "中共西樵镇樵东村东一经济社支部委员会", None, 45, None, None, None]


def take_in(*rows):
    return taken_in(book([HEAD, *rows], sheet="阵地"), "阵地.xlsx", "places")


def take_in_lecturers(*rows):
    return taken_in(book(rows), "讲师团.xlsx", "lecturers")


def test_import_adds_new_places_and_updates_known_ones(place):
    batch = take_in(NEW, KNOWN)
    assert actions(batch) == [Action.NEW, Action.UPDATE]
    assert staged_rows(batch)[1].changed == {"容纳人数": ["40", "45"]}
    confirmed(batch)
    new_place, known_place = place("东三服务站"), place("东一经济社党群服务站")
    assert (new_place.kind, new_place.unit.short_name, new_place.capacity) == (PlaceKind.SERVICE_STATION, "东一", 60)
    assert (new_place.access, new_place.phone, new_place.opened_on.isoformat()) == (
        PlaceAccess.OPEN,
        "075786800001",
        "2026-03-01",
    )
    assert (known_place.capacity, known_place.address) == (45, "东一大榕树旁"), "an empty cell erases nothing"
    downloaded = list(importers()["places"].current_records(today(), None))
    assert (new_place in downloaded, place("樵东村旧粮仓活动室") in downloaded) == (True, False), "which is closed"
    rolled_back(batch)
    assert db.session.scalar(select(Place.id).where(Place.name == "东三服务站")) is None
    assert place("东一经济社党群服务站").capacity == 40


def test_import_keeps_the_kind_of_a_known_place_if_the_cell_is_empty_or_ambiguous(place):
    confirmed(
        take_in(["东一会议室", "其他", "东一"], ["东二会议室", None, "东二"], ["东一之家", "党群服务中心", "东一"])
    )
    assert place("东二会议室").kind is PlaceKind.MEETING_ROOM
    batch = take_in(["东一会议室", None, "东一"], ["东一之家", "党群服务", "东一"], ["东二会议室", "其他", "东二"])
    assert actions(batch) == [Action.SAME, Action.SAME, Action.UPDATE]


def test_place_import_reads_yes_as_booking_or_open_depending_on_the_header():
    assert [access_reader(header)("是") for header in ("是否预约", "是否开放")] == ["booking", "open"]


def test_place_with_an_unknown_unit_or_kind_is_a_conflict(context):
    batch = take_in(["甲站", "服务站", "没有这个村"], ["乙站", "不知道", "东一"])
    assert actions(batch) == [Action.CONFLICT, Action.CONFLICT]
    assert "还没有单位“没有这个村”" in reasons(batch)
    read_with_answers(batch, {}, {"“不知道”是哪一类阵地？": "会议室"}, at=now())
    assert staged_rows(read_now(batch))[1].changed == {"所属单位": ["", unit("东一").name], "类别": ["", "会议室"]}


def test_place_import_skips_an_invalid_number_but_reads_the_rest_of_the_row(context):
    (row,) = staged_rows(take_in([*NEW[:4], "0", None, "电话本上有"]))
    assert row.action is Action.NEW
    assert ["这一格没有读入" in finding.sentence for finding in row.row_findings] == [True, True]


def test_place_is_matched_by_common_spellings_of_its_name(context):
    for name, short in (
        ("东一党群服务站", "樵东村"),
        ("樵东村东一经济社党群服务站", "樵东"),
        ("党群服务站", "东一经济社党支部"),
        ("东一 经济社党群服务站", "东一"),
    ):
        assert actions(take_in([name, "服务站", short])) == [Action.SAME], name


def test_place_name_that_is_ambiguous_within_a_village_is_a_conflict(context):
    confirmed(take_in(["活动室", "其他", "东一"], ["活动室", "其他", "东二"]))
    batch = take_in(["活动室", "其他", "樵东村"])
    assert actions(batch) == [Action.CONFLICT]
    assert "有 2 处阵地叫“活动室”（东一、东二）" in reasons(batch)
    add_resource(Place(name="活动室", kind=PlaceKind.OTHER, unit=unit("樵东村")), by=None)
    assert actions(take_in(["活动室", "其他", "樵东村"])) == [Action.SAME], "the village's own comes first"


def test_place_listed_twice_in_a_workbook_is_imported_only_once(context):
    assert actions(take_in(NEW, NEW)) == [Action.NEW, Action.CONFLICT]
    assert actions(take_in(KNOWN, [*KNOWN[:2], "樵东村", *KNOWN[3:]])) == [Action.UPDATE, Action.CONFLICT]


def test_roll_back_is_refused_for_a_place_that_was_edited_or_is_on_a_route(place):
    passed, changed = (confirmed(take_in([name, *NEW[1:]])) for name in ("甲站", "乙站"))
    corrected = confirmed(take_in(KNOWN))
    edit_resource(place(KNOWN[0]), {"capacity": 50}, version=2, by=None)
    add_stop(add_resource(Route(name="新线", theme="乡村振兴", stops=[]), by=None), Stop(place=place("甲站")), by=None)
    edit_resource(place("乙站"), {"name": "丙站"}, version=1, by=None)
    db.session.commit()
    for batch, why in ((changed, "1 处"), (corrected, "1 处"), (passed, "别的记录用到了")):
        with pytest.raises(RuleBroken, match=why):
            rolled_back(batch)


@pytest.mark.parametrize(
    ("cell", "titles"),
    [
        ("12.4国家宪法日宣讲；十九、二十大精神", "12.4国家宪法日宣讲\n十九、二十大精神"),
        ("1.2026年两会精神\n\n二、读懂党章", "2026年两会精神\n读懂党章"),
        ("1.5万亩桑基鱼塘；2.5G和党建", "1.5万亩桑基鱼塘\n5G和党建"),
        (None, None),
        ("长" * 60, "长" * 60),
    ],
)
def test_topic_import_strips_only_the_leading_list_number(cell, titles):
    assert read_topics(cell) == titles


def test_a_topic_that_is_too_long_is_refused():
    with pytest.raises(ValueError, match="最多 60 个字"):
        read_topics("长" * 61)


def test_short_name_finds_a_place_only_within_its_unit(place):
    station = place("东一经济社党群服务站")
    finder = PlaceFinder([station], UnitFinder([station.unit]))
    assert [finder.find_similar("东一经济社", unit(name)) for name in ("樵东村", "樵西村")] == [[station], []]
    assert finder.find_similar("党群服务站（新）", station.unit) == [station]


def test_lecturer_import_does_not_read_a_lone_preposition_as_an_audience(context):
    assert audiences_in("进 企业") == (["企业"], [])


LECTURERS = ["讲师", "工作单位", "职务", "宣讲题目", "宣讲对象", "联系电话"]


def test_import_adds_new_lecturers_and_updates_known_ones(lecturer, person):
    phone, old_topics = lecturer("何炳坤").phone, lecturer("何炳坤").topics
    rows = [
        ["陆静怡", "樵东村", "镇委党校教师", "1.读懂党章\n2、新时代的乡村", "学校、进企业、进农村、公园", 13800001999],
        ["何炳坤", "东一", "别的介绍", "别的课题", "校园", None],
        ["何炳坤", "东一"],
        ["关大年", "区委党校", "长" * 300],
        ["关小年", "区委党校", "教师"],
        ["郑小荷", "东一党支部书记"],
        ["关中年", "樵冬村"],  # a typing error, and no outsider
        ["程晓岚", "东二"],
    ]
    batch = take_in_lecturers(LECTURERS, *rows)
    assert " ".join(action.name for action in actions(batch)) == "NEW UPDATE CONFLICT CONFLICT NEW NEW CONFLICT NEW"
    assert "学校、农村、公园" in staged_rows(batch)[0].changed["请核对"][1]
    assert staged_rows(batch)[0].changed["手机"] == ["", "138****1999"]
    assert staged_rows(batch)[1].changed["可以走进"] == ["村（社区）；校园", "校园"]
    confirmed(batch)
    new_lecturer = lecturer("陆静怡")
    assert (new_lecturer.topics, new_lecturer.audiences) == (("读懂党章", "新时代的乡村"), ("企业",))
    downloaded = {row["name"]: row for row in importers()["lecturers"].current_records(today(), person("lin"))}
    assert downloaded["陆静怡"]["phone"] == "13800001999"
    assert not any(row["phone"] for row in importers()["lecturers"].current_records(today(), person("mai")))
    assert [downloaded[name]["unit"].short_name for name in ("关小年", "郑小荷")] == ["西樵镇", "东一"]
    assert [downloaded[name]["introduction"] for name in ("关小年", "郑小荷")] == ["区委党校；教师", "东一党支部书记"]
    known_lecturer = lecturer("何炳坤")
    assert (known_lecturer.introduction, known_lecturer.topics, known_lecturer.phone) == (
        "别的介绍",
        ("别的课题",),
        phone,
    ), "empty cells erase nothing"
    rolled_back(batch)
    assert not db.session.scalars(select(Lecturer).where(Lecturer.name == "陆静怡")).all()
    assert lecturer("何炳坤").topics == old_topics


def test_imported_job_title_does_not_overwrite_the_introduction_of_a_lecturer(context):
    batch = take_in_lecturers(LECTURERS, ["何炳坤", "东一党支部书记"])
    assert actions(batch) == [Action.SAME]
    batch = take_in_lecturers(LECTURERS, ["何炳坤", "东一党支部书记", None, "新课题"])
    assert "是同一个人吗" in staged_rows(batch)[0].changed["请核对"][1]
    confirmed(take_in_lecturers(LECTURERS, ["何炳坤", "东一党支部书记", "老兵"]))
    (row,) = staged_rows(take_in_lecturers(LECTURERS, ["何炳坤", "东一党支部书记", None, "新课题"]))
    assert [*row.changed] == ["课题"], "the introduction now has this post"


def test_unit_chosen_in_the_preview_becomes_the_unit_of_the_lecturer(context):
    batch = take_in_lecturers(LECTURERS, ["关小年", "区委党校"])
    read_with_answers(batch, {}, {"区委党校": "东二"}, at=now())
    assert staged_rows(read_now(batch))[0].changed == {"所在单位": ["", unit("东二").name]}


def test_two_lecturers_in_one_cell_are_two_people(context):
    """One phone beside both is nobody's for sure; names that a narrow column may have broken stay a question."""
    head, first, second = ["姓名", "单位", "职务", "手机"], "13900000041", "13900000042"
    for names, post, phone, expected in [
        ("郑小荷、关大年", "党员", f"{first}/{second}", [("郑小荷", "党员", first), ("关大年", "党员", second)]),
        ("郑小荷\n关大年", "教师\n医生", f"{first}\n{second}", [("郑小荷", "教师", first), ("关大年", "医生", second)]),
        ("郑小荷/关大年", None, first, [("郑小荷", None, None), ("关大年", None, None)]),
        ("郑小荷", None, f"{first}、{second}", [("郑小荷", None, first)]),
    ]:  # fmt: skip
        rows = staged_rows(take_in_lecturers(head, [names, "东一", post, phone]))
        assert [(row.title, row.cells["introduction"], row.cells["phone"]) for row in rows] == expected
        assert {row.action for row in rows} == {Action.NEW}
    (row,) = staged_rows(take_in_lecturers(head, ["郑荷\n关宁", "东一"]))
    assert (row.action, "请给每个人单独一行" in str(row.row_findings)) == (Action.ERROR, True)


@pytest.mark.parametrize("header", ["所属支部", "所在党支部"])
def test_place_import_reads_a_branch_column_as_the_unit_column(place, header):
    rows = [["站点名称", "类型", header], ["东三服务站", "服务站", "东一"]]
    confirmed(taken_in(book(rows), "站点.xlsx", "places"))
    assert place("东三服务站").unit.short_name == "东一"
