"""登记到会: the sheet of the roll, marked by the recorder; nothing is preset and nothing typed is lost."""

from datetime import timedelta

import pytest

from tests.cast import one
from tests.meetings.conftest import loaded, unit_named
from xiqiao.core.clock import today
from xiqiao.core.text import day
from xiqiao.meetings.attendance import Presence
from xiqiao.meetings.attendance_actions import mark_of
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact


@pytest.fixture
def sheet(begin, visitor):
    """feng before the sheet of a record of 东一: (feng, page, address, record id)."""
    key = begin("东一")
    feng = visitor("feng")
    return feng, feng.open(f"/meetings/{key}/attendance"), f"/meetings/{key}/attendance", key


@pytest.fixture
def roll(sheet, in_db):
    return in_db(lambda: [line.member_id for line in loaded(sheet[3]).attendance])


def lines_of(in_db, key):
    return in_db(lambda: {line.member_id: mark_of(line) for line in loaded(key).attendance})


def test_presence_reasons_times_and_making_up_are_stored_as_marked(sheet, roll, in_db):
    feng, page, address, key = sheet
    first, second, third = roll[:3]
    answer = feng.submit(
        page,
        address,
        status=303,
        act="save",
        **{
            f"m{first}-presence": "absent",
            f"m{first}-absence": "work_away",
            f"m{first}-note": "在深圳打工",
            f"m{first}-made_up_on": str(today() - timedelta(days=3)),
            f"m{first}-made_up_how": "看录像",
            f"m{second}-presence": "online",
            f"m{second}-arrived_minute": "晚上7点50",
            f"m{third}-presence": "present",
            f"m{third}-arrived_minute": "20:29",
            f"m{third}-left_minute": "20:30",
        },
    )
    lines = lines_of(in_db, key)
    assert (lines[second].presence, lines[second].arrived_minute) == (Presence.ONLINE, 19 * 60 + 50)
    assert (lines[third].arrived_minute, lines[third].left_minute) == (20 * 60 + 29, 20 * 60 + 30)
    assert {line.presence for who, line in lines.items() if who not in (first, second, third)} == {None}
    assert answer.location.endswith("/minutes#attendance")
    shown = feng.open(f"/meetings/{key}")
    assert "外出务工，在深圳打工" in shown
    assert in_db(lambda: loaded(key).version) == 2
    feng.fill_in(f"/meetings/{key}/minutes", f"/meetings/{key}/absences", **{f"m{first}-note": "在佛山"})
    printed = feng.open(f"/meetings/{key}/documents/print")
    for words in (f"外出务工，在佛山；{day(today() - timedelta(days=3))}补课：看录像", "（线上，19:50"):
        assert words in printed
    feng.fill_in(address, act="save", status=303, **{f"m{first}-made_up_on": str(today())})


def test_what_cannot_be_is_said_beside_the_person_and_nothing_is_lost(sheet, roll, in_db):
    feng, page, address, key = sheet
    for fields, words in [
        ({"presence": "absent", "arrived_minute": "19:40"}, "请去掉到场时间"),
        ({"presence": None, "left_minute": "19:40"}, "请去掉离开时间"),
        ({"presence": "present", "arrived_minute": "20:00", "left_minute": "20:00"}, "离开的时间要在到场以后"),
        ({"presence": "present", "arrived_minute": "很晚"}, "读不出时间"),
        ({"presence": "absent", "note": "因" * 101}, "说明最多 100 个字"),
        ({"presence": "present", "made_up_on": str(today())}, "不用补课"),
        ({"presence": "absent", "made_up_on": str(today() + timedelta(days=1))}, "今天以前"),
        ({"presence": "absent", "made_up_on": str(today() - timedelta(days=4))}, "会议以后"),
        ({"presence": "absent", "made_up_how": "自学"}, "补课的日期"),
        ({"presence": "somewhere", "note": "记下来了"}, "选择"),
    ]:
        posted = {f"m{roll[0]}-{name}": value for name, value in fields.items()}
        posted[f"m{roll[1]}-note"] = "😀有事"
        assert words in feng.submit(page, address, status=422, htmx=True, act="save", **posted), fields
        answer = feng.submit(page, address, status=422, act="save", **posted)
        assert (words in answer, "😀有事" in answer) == (True, True), fields
        assert {line.presence for line in lines_of(in_db, key).values()} == {None}, fields


def test_a_second_recorder_sees_both_versions_and_decides(sheet, roll, visitor, in_db):
    feng, page, address, key = sheet
    wen = visitor("wen")
    wen.fill_in(address, act="save", **{f"m{roll[0]}-presence": "absent", f"m{roll[0]}-note": "住院"})
    mine = {f"m{roll[0]}-presence": "present"}
    for _ in range(2):  # saving by itself again does not overwrite either
        answer = feng.submit(page, address, htmx=True, status=409, **mine)
        assert "缺席，住院" in answer
        assert "保存我的内容" in answer
    feng.submit(page, address, status=303, act="save", **{f"m{roll[1]}-presence": "online"})
    assert lines_of(in_db, key)[roll[0]].presence is Presence.ABSENT, "marks of other people disturb nobody"
    stored = in_db(lambda: loaded(key).version)
    feng.submit(page, address, htmx=True, status=200, **mine, **{"version-decided": stored})
    assert lines_of(in_db, key)[roll[0]].presence is Presence.PRESENT


class TestWhereTheRecordIsWritten:
    """The absent are ticked, and nobody else."""

    @pytest.fixture
    def page(self, sheet):
        feng, _, _, key = sheet
        return feng.open(f"/meetings/{key}/minutes"), f"/meetings/{key}/absences"

    def test_a_tick_and_its_reason_are_saved_by_themselves_and_the_rest_with_one_button(self, sheet, page, roll, in_db):
        feng, (drawn, address), key = sheet[0], page, sheet[3]
        away = {"ticked": roll[:2], f"m{roll[0]}-absence": "illness", f"m{roll[1]}-note": "孙女摆酒"}
        answer = feng.submit(drawn, address, htmx=True, status=200, **away)
        assert "已保存" in answer
        lines = lines_of(in_db, key)
        assert [lines[who].summary_text for who in roll[:3]] == ["缺席，因病", "缺席，孙女摆酒", "未登记"]
        shown = {each["name"]: each["value"] for each in answer.document.all("input") if "name" in each}
        rest = feng.submit(drawn, address, htmx=True, status=200, act="rest", **away, **shown)
        assert rest.response.headers["HX-Retarget"] == "#attendance"
        assert 'data-behaviour="draft-saved"' in rest.response.text, "the draft on the device may go"
        finish = next(each for each in rest.document.all("section") if each.get("id") == "finish")
        assert "hx-swap-oob" in finish
        assert "没有写明到会情况" not in rest, "what is left to do is said anew"
        marks = in_db(lambda: {(line.is_expected, line.presence) for line in loaded(key).attendance[2:]})
        assert marks == {(True, Presence.PRESENT), (False, None)}

    def test_who_is_not_ticked_any_more_came_once_that_was_said_of_the_others(self, sheet, page, roll, in_db):
        feng, (drawn, address), key = sheet[0], page, sheet[3]
        feng.submit(drawn, address, status=303, act="save", ticked=roll[0])
        feng.fill_in(f"/meetings/{key}/minutes", address, act="save", ticked=None)
        assert lines_of(in_db, key)[roll[0]].presence is None
        feng.fill_in(f"/meetings/{key}/minutes", address, act="rest", ticked=roll[0])
        feng.fill_in(f"/meetings/{key}/minutes", address, act="save", ticked=None)
        assert lines_of(in_db, key)[roll[0]].presence is Presence.PRESENT
        feng.fill_in(sheet[2], act="save", **{f"m{roll[0]}-presence": None})
        assert lines_of(in_db, key)[roll[0]].presence is None, "撤销 of the script posts no presence"


def test_of_a_talk_those_who_took_part_are_ticked(visitor, begin, in_db):
    key = begin("东一", kinds=("talk",))
    feng, first = visitor("feng"), in_db(lambda: loaded(key).attendance[0].member_id)
    page = feng.open(f"/meetings/{key}/minutes")
    assert "谁参加了" in page
    assert "其他表决" not in page, "two who talk decide nothing"
    feng.submit(page, f"/meetings/{key}/absences", status=303, act="save", ticked=first)
    page = feng.open(f"/meetings/{key}")
    assert ("参加 1 人" in page, "应到 " in page) == (True, False)
    feng.fill_in(f"/meetings/{key}/attendance", act="save", **{f"m{first}-presence": "online"})
    for ticked, presences in ((first, {Presence.ONLINE, None}), (None, {None})):
        feng.fill_in(f"/meetings/{key}/minutes", f"/meetings/{key}/absences", ticked=ticked)
        assert {line.presence for line in lines_of(in_db, key).values()} == presences


def test_the_roll_is_read_anew_and_marks_of_those_who_stay_are_kept(sheet, roll, in_db):
    feng, page, address, key = sheet
    feng.submit(page, address, status=303, act="save", **{f"m{roll[0]}-presence": "absent", f"m{roll[0]}-note": "住院"})
    address_of_roll = f"/meetings/{key}/roll"
    assert "名册有变化" not in feng.open(f"/meetings/{key}/minutes")
    with in_db:
        one(Fact, member_id=roll[1], kind=FactKind.AFFILIATION).unit_id = unit_named("东二").id
        name = loaded(key).attendance[1].name
    for where in ("minutes", "confirmation/paper"):
        drawn = feng.open(f"/meetings/{key}/{where}")
        assert f"名册有变化：去掉{name}" in drawn, "whoever votes or finalises by the old one is told"
        assert drawn.form(address_of_roll)
    answer = feng.submit(page, f"/meetings/{key}/roll", status=303)
    assert f"名册已重新核对，去掉{name}" in feng.open(answer.location)
    lines = lines_of(in_db, key)
    assert roll[1] not in lines
    assert (lines[roll[0]].presence, lines[roll[0]].note) == (Presence.ABSENT, "住院")
