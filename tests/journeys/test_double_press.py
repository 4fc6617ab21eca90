"""A double press counts once, and presses that are only quick all count."""

from datetime import timedelta

import pytest
import time_machine
from playwright.sync_api import expect
from sqlalchemy import select

from tests.appraisal.results.helpers import announced
from tests.appraisal.rounds.helpers import loaded
from tests.imports.staged import taken_in
from tests.journeys import quick_taps as places
from tests.journeys.judging import begin, line, marks_of, prepare
from tests.journeys.pointer import SETTLING, Pointer
from tests.matters.telling import reported
from tests.support.cast import person
from xiqiao.appraisal.sign_offs.actions import prepare_sign_off
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.attendance.models import Attendance, Presence

TICKED = "#main [type=checkbox][name]:checked + label"
ABSENT = select(Attendance.name).where(Attendance.presence == Presence.ABSENT)
AREA, SIGN = "[data-card]:has-text('场所面积与安全')", "[data-card]:has-text('站点标识')"
only_finger = pytest.mark.parametrize("device", ["finger"])
only_mouse = pytest.mark.parametrize("device", ["mouse"])


@pytest.fixture(params=["finger", "mouse"])
def device(request):
    return request.param


@pytest.fixture
def at(walker, house, device):
    """Return a function that prepares one of the `places`, and opens it on the device."""
    return lambda place: Pointer(walker, device, *place(house))


def label(text):
    return f"#main label:has-text('{text}')"


def button(text):
    return f"#main button:has-text('{text}')"


def sheet(house):
    prepare(house.app)
    begin(house.app)
    return "gu", "/sheets/1"


def saved_marks(gu, house):
    gu.page.clock.resume()
    line(gu.person, "已保存")
    return marks_of(house.app)


@only_finger
def test_name_that_moves_under_a_double_tap_is_not_saved_as_absent(at, house):
    feng = at(places.questions)
    for selector in (label("何炳坤"), ".why label:has-text('因病')"):
        feng.once(selector)
    feng.press(feng.aim(label("李丽华")))
    feng.put_under(label("潘秀珍"))
    feng.again(350)
    feng.rest()
    assert set(house.ask(ABSENT)) == {"何炳坤", "李丽华"}


@only_finger
def test_double_tap_on_the_button_for_reasons_ticks_nobody(at):
    feng = at(places.questions)
    feng.once(label("潘秀珍"))
    feng.press(feng.aim(button("修改缺席原因")))
    feng.put_under(label("周外来"))
    feng.again(350)
    assert feng.page.locator("[name=ticked]:checked").count() == 1


def test_double_press_moves_or_removes_one_attachment_and_a_later_press_counts(at):
    feng = at(places.attachments)
    rows = feng.page.locator("#papers li")
    feng.twice("#down-1")
    expect(rows).to_contain_text(["乙", "甲", "丙"])
    feng.press(feng.aim(button("删除：乙")))
    feng.put_under(button("删除：甲"))
    feng.again(450)
    assert rows.count() == 2
    feng.again(160)
    assert rows.count() == 1


@only_mouse
def test_double_click_on_a_station_changes_no_mark(at, house):
    gu = at(lambda house: (sheet(house)[0], "/sheets/day"))
    gu.press(gu.aim("#station-1"))
    gu.put_under(f"{AREA} .one-tap")
    gu.again(350)
    assert gu.page.locator("[data-entry]:checked").count() == 0


def test_double_press_ticks_a_name_and_a_quick_correction_unticks_it(at):
    feng = at(places.clerks_list)
    for apart, count in ((450, 0), (120, 1), (390, 0)):
        feng.twice(label("李丽华"), apart)
        assert feng.page.locator(TICKED).count() == count, apart


def test_neighbouring_names_count_near_their_common_edge(at):
    feng = at(places.clerks_list)
    first, second = (f".names > label >> nth={number}" for number in (0, 1))
    for apart, count in ((120, 2), (300, 0)):
        feng.press(feng.aim(first, across=0.95))
        feng.press(feng.point(second, across=0.05), apart)
        assert feng.page.locator(TICKED).count() == count, apart


def test_double_press_leaves_a_menu_open(at):
    feng = at(places.own_event)
    feng.twice("summary:has-text('更多操作')")
    assert feng.page.locator(".more[open]").count() == 1


def test_stock_reason_counts_once_and_a_stepper_twice(at, house):
    gu = at(sheet)
    gu.twice(f"{SIGN} button:has-text('再扣')", 120)
    gu.twice(f"{SIGN} .phrases button", 300)
    assert gu.find(f"{SIGN} [data-reason]").input_value() == gu.find(f"{SIGN} .phrases button").inner_text()
    assert saved_marks(gu, house) == {"站点标识": "0.5"}


def test_mark_is_corrected_on_the_neighbouring_button(at, house):
    gu = at(sheet)
    gu.once(f"{AREA} .one-tap >> nth=3")  # a first mark would move the sheet
    gu.press(gu.aim(f"{AREA} .one-tap >> nth=1", across=0.9))
    gu.press(gu.point(f"{AREA} .one-tap >> nth=2", across=0.1), 450)
    assert saved_marks(gu, house) == {"场所面积与安全": "2"}


@only_finger
def test_reply_is_corrected_on_the_neighbouring_button(at):
    member = at(places.card)
    member.press(member.aim(button("请假"), across=0.03))
    member.press(member.point(button("参加"), across=0.97), 450)
    member.page.reload()
    member.person.sees("已回复参加")


def test_each_press_of_a_run_leads_to_the_next_unscored_item(at):
    gu = at(sheet)
    spot, focused = gu.point("[data-next]"), set()
    for _ in range(3):
        gu.press(spot, 450)
        focused.add(gu.page.evaluate("document.activeElement.dataset.indicator"))
    assert len(focused - {None}) == 3


@only_mouse
def test_click_counts_after_the_wheel_has_brought_the_next_mark(at, house):
    gu = at(sheet)
    gu.press(gu.aim(f"{AREA} .one-tap"))
    distance = round(gu.point("[data-card]:has-text('功能布置') .one-tap")[1] - gu.spot[1])
    goal = gu.page.evaluate("scrollY") + distance
    gu.page.mouse.wheel(0, distance)
    gu.person.comes_true(f"scrollY >= {goal}")
    gu.again(450)
    assert saved_marks(gu, house) == {"场所面积与安全": "0", "功能布置": "0"}


@only_finger
def test_sheet_says_that_it_ignored_the_second_tap(at):
    gu = at(sheet)
    gu.press(gu.aim(f"{AREA} .one-tap"))
    gu.put_under("[data-card]:has-text('功能布置') .one-tap")
    gu.again(450)
    assert gu.page.get_by_text("点得太快，没有记上").count() == 1


def test_each_press_on_a_link_that_is_rendered_anew_counts(at):
    feng = at(lambda house: ("feng", "/calendar/month/2027/1"))
    feng.twice("a.turn-to >> nth=1")
    assert "/2027/3" in feng.page.url


@only_finger
def test_tap_just_after_a_slow_response_does_not_answer_the_next_question(at, house):
    feng = at(places.questions)
    feng.spot = feng.aim("#ask-place .offer")
    with house.silent():
        feng.page.touchscreen.tap(*feng.spot)
        feng.page.clock.run_for(800)
    feng.rest(SETTLING)
    assert feng.page.locator("#ask-place.done").count() == 1
    feng.put_under("#ask-chair .offer")
    feng.again(150)
    assert feng.page.locator("#ask-chair.done").count() == 0


@only_mouse
def test_keys_and_clicks_without_a_pointer_always_count(at):
    feng = at(places.clerks_list)
    feng.press(feng.aim(label("李丽华")))
    feng.page.keyboard.press("Space")
    assert feng.page.locator(TICKED).count() == 0
    feng.find(label("李丽华")).dispatch_event("click", {"detail": 1})
    assert feng.page.locator(TICKED).count() == 1


@only_finger
def test_no_press_is_ignored_without_storage(at):
    feng = at(places.clerks_list)
    feng.page.evaluate("() => { Storage.prototype.setItem = () => { throw new Error('full'); }; }")
    feng.press(feng.aim(label("李丽华")))
    assert feng.page.locator(TICKED).count() == 1
    feng.again(120)
    assert feng.page.locator(TICKED).count() == 0


def assert_posted_once(pointer, selector, next_selector):
    """Press twice, with a button of the response under the second press."""
    posts = []
    pointer.page.on("request", lambda request: request.method == "POST" and posts.append(request.url))
    pointer.press(pointer.aim(selector))
    pointer.put_under(next_selector)
    pointer.again(350)
    pointer.rest()
    assert len(posts) == 1, posts


def test_double_press_enters_one_vote(at):
    feng = at(places.proposals)
    for subject in feng.page.locator(".vote input[name=subject]:visible").all():
        subject.fill("修路")
    assert_posted_once(feng, button("记为党员大会决议"), button("记为党员大会决议"))
    assert feng.page.locator(".vote.entered").count() == 1


def test_double_press_takes_one_step_of_a_matter(at, house):
    with house.app.app_context():
        path = f"/matters/{reported().id}"
        db.session.commit()
    wen = at(lambda house: ("wen", path))
    wen.find("#now [name=title]").fill("路灯不亮")
    assert_posted_once(wen, "#now .primary", "#now .primary")
    assert "受理" not in wen.find("#now .primary").inner_text()


@only_mouse
def test_double_click_confirms_an_import_once(at, house):
    with house.app.app_context():
        roster = "姓名,性别,出生日期,所在支部,入党时间,转正时间\n陈家甲,男,1970-01-01,东一,2001-07-01,2002-07-01"
        batch = taken_in(roster.encode(), "名册.csv", "members")
        path = f"/imports/batches/{batch.id}"
    lin = at(lambda house: ("lin", path))
    assert_posted_once(lin, button("导入 1"), "form[method=post] button")
    lin.person.arrives("导入了 1 人")


@only_mouse
def test_double_click_confirms_the_stars_once(at, house):
    with house.app.app_context():
        announced()
    with time_machine.travel(now() + timedelta(days=21)):
        with house.app.app_context():
            prepare_sign_off(loaded(1), "纪要〔2026〕3号", today(), by=person("lin"), at=now())
            db.session.commit()
        wu = at(lambda house: ("wu", "/rounds/1"))
        assert_posted_once(wu, button("定级"), "form[method=post] button")
        wu.person.sees("已确认，现在是“定级”。")
