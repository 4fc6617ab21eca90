"""The shortcuts with which a village's clerk pastes the 接龙 of one branch after another."""

import pytest
from playwright.sync_api import expect
from sqlalchemy import select

from tests.calendar.helpers import published
from tests.clock import install_page_clock
from tests.journeys.browser_user import PHONE
from tests.journeys.hands import type_chinese
from tests.support.cast import account
from tests.support.days import soon
from xiqiao.calendar.models import Reply
from xiqiao.core.clock import now
from xiqiao.core.db import db


@pytest.fixture
def event_id(house):
    with house.app.app_context():
        clerk = account("feng")
        clerk.disabled_at, clerk.disabled_reason = now(), "调走"
        event_ids = [published(name, soon(8), wants_reply=True).id for name in ("东一", "东二")]
        db.session.commit()
    return event_ids[0]


@pytest.fixture
def wen(walker, event_id):
    person = walker("wen", permissions=["clipboard-write"]).open(f"/calendar/events/{event_id}/replies")
    person.page.evaluate("navigator.clipboard.writeText('#接龙\\n1. 何炳坤')")
    return person


def test_pasting_needs_no_click_into_the_field_and_entering_returns_to_the_list_of_the_day(wen, house, event_id):
    wen.page.keyboard.press("Control+V")
    wen.press("核对接龙")
    wen.press("修改接龙")
    expect(wen.field("粘贴接龙")).to_have_value("#接龙\n1. 何炳坤")
    assert house.ask(select(Reply).filter_by(event_id=event_id)) == []
    wen.press("核对接龙")
    wen.press("登记回复")
    wen.sees("东一已登记 1 人的回复。")
    wen.sees("复制东二的通知")


def test_check_waits_for_its_button_and_a_left_line_keeps_the_clerk_at_the_branch(wen):
    install_page_clock(wen.page, now())
    wen.page.keyboard.press("Control+V")
    wen.page.clock.run_for(5000)
    wen.waits_until_idle()
    type_chinese(wen.page, ("qingjia", "请假\n2. 外村人"))
    expect(wen.field("粘贴接龙")).to_have_value("#接龙\n1. 何炳坤请假\n2. 外村人")
    wen.press("核对接龙")
    wen.press("登记回复")
    wen.sees("还有 1 行没有登记")
    wen.arrives("回复和签到")


def test_second_half_of_a_double_click_does_not_store_the_unchecked_replies(wen, house, event_id):
    wen.page.keyboard.press("Control+V")
    wen.press("核对接龙")
    wen.page.get_by_role("button", name="登记回复").hover()
    wen.page.mouse.down(click_count=2)
    wen.page.mouse.up(click_count=2)
    wen.waits_until_idle()
    assert house.ask(select(Reply).filter_by(event_id=event_id)) == []
    wen.press("登记回复")
    wen.sees("东一已登记 1 人的回复。")


def test_fields_for_pasting_do_not_open_the_keyboard_of_a_phone(walker, event_id):
    phone = walker("wen", size=PHONE, has_touch=True, is_mobile=True)
    for path, label in ((f"/calendar/events/{event_id}/replies", "粘贴接龙"), ("/meetings/new?unit=4", "原文")):
        expect(phone.open(path).field(label)).not_to_be_focused()
