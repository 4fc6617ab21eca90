"""The print dialog and the signature on the page of a sheet."""

import pytest
from playwright.sync_api import expect
from sqlalchemy import select

from tests.meetings.editor.helpers import answered, begun
from tests.support.visitor import Visitor
from xiqiao.meetings.models import MeetingVersion


@pytest.fixture
def feng(walker, house):
    """Return the clerk before her last answer. Her browser counts the print dialogs."""
    visitor = Visitor(house.app)
    visitor.sign_in_as("feng")
    answered(begun(lambda _login: visitor))
    feng = walker("feng")
    feng.context.add_init_script("window.print = () => { localStorage.prints = Number(localStorage.prints || 0) + 1; }")
    return feng.open("/meetings/1/minutes")


def test_print_dialog_opens_once_and_double_presses_store_one_version(feng, house):
    red_buttons = feng.page.locator("#main .primary")
    feng.step("last-question")
    feng.on_a_slow_line().page.get_by_role("button", name="都没有，打印送签").dblclick()
    feng.arrives("打印会议记录")
    feng.comes_true("localStorage.prints === '1'")
    expect(red_buttons).to_have_text(["登记签字并定稿"])
    feng.step("sheet")
    feng.page.go_back()
    feng.page.go_forward()
    feng.page.reload()
    expect(red_buttons).to_have_text(["打印"])
    assert feng.page.evaluate("localStorage.prints") == "1"
    feng.page.get_by_role("button", name="登记签字并定稿").dblclick()
    feng.sees("已定稿")
    assert house.ask(select(MeetingVersion.number)) == [1]


def test_criticism_typed_just_before_the_last_answer_is_asked_about(feng):
    feng.forgiven = ("422", "409")
    feng.page.get_by_text("修改原文").click()
    feng.page.locator("#item1-text").fill("李丽华批评罗耀祥：三次没有来。")
    feng.press("都没有，打印送签")
    feng.sees("有不宜让支部以外看到的批评意见吗")
    assert feng.page.evaluate("localStorage.prints") is None


def test_sheet_warns_after_back_and_forward_and_after_a_reload(feng):
    feng.press("都没有，打印送签")
    feng.arrives("打印会议记录")
    feng.comes_true("localStorage.prints === '1'")
    feng.page.reload()
    feng.sees_not("已经过时")
    feng.page.go_back()
    feng.page.get_by_text("修改原文").click()
    with feng.page.expect_response(lambda response: "item" in response.url and response.request.method == "POST"):
        feng.page.locator("#item1-text").fill("修路预算40万元。")
        feng.page.locator("#item1-text").blur()
    feng.page.go_forward()
    feng.sees("已经过时")
    feng.page.reload()
    feng.sees("已经过时")
    feng.step("outdated")
    feng.press("登记签字并定稿")
    feng.sees("已定稿")
