"""Use by keyboard, by screen reader and in the reader's own colours."""

import re

from playwright.sync_api import expect

from tests.journeys.browser_user import PHONE, measures
from tests.journeys.judging import card, tap
from tests.journeys.layout import COVERED
from tests.meetings.helpers import started
from tests.meetings.ready import finalised, ready
from xiqiao.core.db import db


def test_first_tab_press_visibly_focuses_the_skip_link(walker):
    hebo = walker("hebo")
    keyboard, page = hebo.page.keyboard, hebo.page
    hebo.open("/suggestions")
    keyboard.press("Tab")
    skip = page.get_by_role("link", name="跳到正文")
    expect(skip).to_be_focused()
    expect(skip).to_be_in_viewport()
    hebo.look("skip-link")
    keyboard.press("Enter")
    expect(page.locator("#main")).to_be_focused()
    keyboard.press("Tab")
    expect(page.get_by_role("link", name="返回")).to_be_focused()
    keyboard.press("Tab")
    expect(page.get_by_role("link", name="提意见建议")).to_be_focused()
    assert page.evaluate("getComputedStyle(document.activeElement).outlineStyle") == "solid"
    hebo.look("focus")


def test_success_notice_gets_the_focus_and_prefixes_the_page_title(walker):
    mai = walker("mai")
    mai.open("/calendar/events/1").press("请假")
    mai.follow("写请假原因")
    expect(mai.page.locator("h1")).to_be_focused()  # or it takes the focus just before Enter is pressed
    mai.page.get_by_role("button", name="保存原因").press("Enter")
    expect(mai.page.locator("#notices .notice")).to_be_focused()
    expect(mai.page).to_have_title(re.compile("^已完成：第四季度党员大会和党课"))


def test_menu_closes_on_escape_or_on_a_click_outside_it(walker, house):
    with house.app.app_context():
        record = finalised("东一").id
    page = walker("feng").open(f"/meetings/{record}").page
    menu, button = page.locator(".more[open]"), page.get_by_text("更多操作", exact=True)
    button.press("Enter")
    menu.get_by_role("link", name="作废").focus()
    page.keyboard.press("Escape")
    expect(menu).to_have_count(0)
    expect(button).to_be_focused()
    button.click()
    expect(menu).to_have_count(1)
    page.get_by_role("heading", level=1).click()
    expect(menu).to_have_count(0)


def test_focus_moves_to_an_opened_vote_form_and_then_to_the_next_step(walker, house):
    with house.app.app_context():
        record = ready("东一").id
        db.session.commit()
    feng = walker("feng")
    feng.open(f"/meetings/{record}/minutes")
    for fold in feng.page.locator("#voting summary").all():
        fold.press("Enter")
    feng.page.get_by_role("link", name="党员大会决议", exact=True).press("Enter")
    expect(feng.page.get_by_role("heading", name="党员大会决议")).to_be_focused()
    feng.fill("表决事项", "修缮党群服务站")
    feng.field("举手").press("Space")
    feng.fill("赞成", "8")
    feng.page.get_by_role("button", name="保存表决").press("Enter")
    expect(feng.page.locator("#next-step")).to_be_focused()


def test_bulk_actions_can_be_reached_by_keyboard_from_a_selected_row(walker):
    feng = walker("feng").open("/calendar/manage")
    assert feng.page.evaluate(COVERED) == []
    feng.page.locator(".do-rows input").nth(2).press("Space")
    feng.page.keyboard.press("Tab")
    expect(feng.page.get_by_role("link", name="到已选的操作")).to_be_focused()
    feng.look("way")
    feng.page.keyboard.press("Enter")
    expect(feng.page.get_by_role("button", name="改期", exact=True)).to_be_focused()


def test_toolbars_do_not_cover_fields_while_the_phone_keyboard_is_open(walker, gu, house):
    with house.app.app_context():
        meeting = started("东一").id
    feng = walker("feng", size=PHONE)
    for person, path in (
        (gu, "/sheets/1"),
        (feng, "/calendar/events/1/replies"),
        (feng, f"/meetings/{meeting}/attendance"),
        (feng, f"/meetings/{meeting}/minutes"),
    ):
        person.open(path).page.set_viewport_size(measures("360x400"))
        person.page.evaluate("for (const fold of document.querySelectorAll('details')) fold.open = true")
        assert person.page.evaluate(COVERED) == [], path
        person.look(f"half-{path.rpartition('/')[2]}")

    feng.page.set_viewport_size(measures(PHONE))
    feng.open(f"/meetings/{meeting}/minutes").press("粘贴整篇记录")
    feng.page.get_by_text("填写发言和决议", exact=True).click()
    field = feng.page.locator("[name$=decision]:visible")
    field.click()
    before = field.bounding_box()
    field.type("同意修缮方案")
    feng.waits_for(feng.page.locator("#items .saved"))
    assert field.bounding_box() == before, "what is saved moves nothing"


def test_chosen_mark_and_current_tab_are_visible_in_forced_colours(gu):
    gu.page.emulate_media(forced_colors="active")
    gu.page.locator("fieldset.score-card label", has_text="不扣").first.click()
    rendered = "label => getComputedStyle(label, '::after').content"
    assert gu.page.locator(".one-tap input:checked + label").first.evaluate(rendered).startswith('"✓"')
    gu.open("/calendar")
    edges = gu.page.locator(".tabs a").evaluate_all(
        "tabs => tabs.map(tab => [tab.hasAttribute('aria-current'), getComputedStyle(tab).borderBottomColor])"
    )
    assert {edge for is_current, edge in edges if is_current}.isdisjoint(
        edge for is_current, edge in edges if not is_current
    )


def test_tab_enters_an_unscored_item_at_its_first_mark_also_after_clearing_it(gu):
    item = card(gu, "无障碍与适老")
    clear = item.locator(".clear-mark label")

    def assert_unscored():
        item.focus()
        gu.page.keyboard.press("Tab")
        expect(item.get_by_role("radio").first).to_be_focused()
        expect(clear).to_be_hidden()

    assert_unscored()
    tap(gu, "无障碍与适老", "B")
    item.locator("details").evaluate("fold => fold.open = true")  # a deduction may have opened 更多 already
    clear.click()
    assert_unscored()


def test_reason_for_a_leave_is_in_sight_with_its_button(walker):
    feng = walker("feng", size=PHONE).open("/calendar/events/1/replies")
    feng.page.locator(".names label").nth(1).click()
    expect(feng.page.get_by_role("button", name="请假", exact=True)).to_be_in_viewport()
    expect(feng.field("请假原因")).to_be_in_viewport()
    feng.step("leave")
