"""Search while typing."""

from playwright.sync_api import expect

from tests.journeys.browser_user import PHONE
from tests.journeys.hands import type_chinese
from tests.meetings.helpers import started
from tests.meetings.searching import written
from xiqiao.core.db import db


def test_search_waits_for_ime_composition_and_the_enter_key_opens_the_first_hit(walker):
    lin = walker("lin").open("/")
    asked = []
    lin.page.on("request", lambda request: asked.append(request.url))
    lin.page.keyboard.press("/")
    type_chinese(lin.page, ("wenjia", "温家"), pause=0.5)
    found = lin.page.locator("#found .hit").first
    expect(found).to_contain_text("温家兴")
    type_chinese(lin.page, ("xing", "兴"), pause=0.5)
    expect(lin.page.locator("#found")).to_contain_text("在会议和办事的内容里找“温家兴”")
    assert len(asked) == 2, asked
    lin.step("found")
    lin.page.keyboard.press("Enter")
    lin.arrives("温家兴")
    lin.page.go_back()
    lin.arrives("我的工作台")
    expect(lin.page.locator("#find")).to_have_value("温家兴")
    lin.page.keyboard.press("/")
    expect(found).to_contain_text("温家兴")


def test_pressing_escape_then_enter_opens_the_full_search_page(walker):
    lin = walker("lin").open("/")
    lin.page.keyboard.press("/")
    with lin.without_network():
        type_chinese(lin.page, ("wenjia", "温家"))
        lin.sees("网络不通")
    type_chinese(lin.page, ("xing", "兴"))
    expect(lin.page.locator("#found .hit").first).to_contain_text("温家兴")
    lin.sees_not("网络不通")
    lin.page.keyboard.press("Escape")
    lin.page.keyboard.press("Enter")
    lin.arrives("搜索")


def test_approximate_results_and_a_miss_fit_a_phone(walker, house):
    with house.app.app_context():
        written(started("东一"), "鱼塘的租金")
        db.session.commit()
    feng = walker("feng", size=PHONE).open("/find?words=鱼塘租金")
    expect(feng.page.get_by_role("list", name="可能有关的会议")).to_contain_text("字词相近")
    feng.step("approximate")
    feng.open("/find?words=火星移民").step("miss")
    feng.follow("查看使用说明")
    feng.arrives("使用说明")
