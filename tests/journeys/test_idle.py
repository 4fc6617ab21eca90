"""Warning before a sign-in expires; activity in other windows counts."""

from playwright.sync_api import expect

from tests.clock import install_page_clock
from tests.journeys.browser_user import PHONE
from xiqiao.core.clock import now
from xiqiao.demo.township import PASSWORD

IDLE = 30 * 60
WARNING = "还有约 2 分钟将自动退出"


def test_browser_uses_the_clock_of_the_test_run(walker):
    page = walker().open("/sign-in").page
    for reading in ("Date.now()", "new Date().getTime()"):
        assert now().timestamp() - 1 < page.evaluate(reading) / 1000 < now().timestamp() + 1


def test_a_page_warns_before_the_sign_in_expires(walker, house):
    def let_pass(seconds):
        """Let this time pass without activity, on the page and on the server."""
        house.leave_idle("feng", seconds)
        feng.page.clock.fast_forward(seconds * 1000)

    feng = walker("feng", size=PHONE)
    install_page_clock(feng.page, now())
    feng.open("/suggestions/new")
    feng.fill("您的意见或建议", "写了一半的话")
    feng.page.clock.fast_forward(60_000)
    let_pass(IDLE - 115)
    feng.sees(WARNING)
    feng.step("warning")
    feng.press("继续使用")
    feng.sees_not(WARNING)

    house.leave_idle("feng", IDLE - 200)
    feng.context.new_page().goto("/suggestions")  # touches the sign-in
    with feng.page.expect_response("**/session/remaining") as asked:
        feng.page.clock.fast_forward((IDLE - 118) * 1000)
    assert asked.value.json()["seconds"] > IDLE - 60
    feng.sees_not(WARNING)

    let_pass(IDLE - 115)
    feng.sees(WARNING)
    let_pass(IDLE + 5)
    expect(feng.page.get_by_role("button", name="重新登录")).to_be_visible()
    feng.step("covered")
    assert ("意见" in feng.page.inner_text("body"), feng.page.title()) == (False, "登录已过期")
    feng.press("重新登录", within=".expired")
    feng.step("dialog")
    feng.page.get_by_label("密码").fill(PASSWORD)
    feng.page.keyboard.press("Enter")
    expect(feng.field("您的意见或建议")).to_be_visible()
    expect(feng.field("您的意见或建议")).to_have_value("写了一半的话")


def test_expired_page_stays_covered_for_the_next_person_and_returns_for_its_own(walker, house):
    def wake():
        feng.page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")

    def sign_in_elsewhere(login):
        tab.goto("/sign-in")
        tab.locator("[name=login]").fill(login)
        tab.locator("[name=password]").fill(PASSWORD)
        with tab.expect_navigation():
            tab.keyboard.press("Enter")

    feng = walker("feng")
    feng.open("/suggestions/new")
    feng.fill("您的意见或建议", "写了一半的话")
    field, tab = feng.page.locator("textarea"), feng.context.new_page()
    house.leave_idle("feng", IDLE + 5)
    feng.page.route("**/session/remaining", lambda route: route.fulfill(body="<p>请先登录无线网</p>"))
    with feng.page.expect_response("**/session/remaining"):
        wake()
    expect(field).to_be_visible()
    feng.page.unroute("**/session/remaining")
    wake()
    expect(field).to_be_hidden()
    feng.step("covered")

    sign_in_elsewhere("jie")
    with feng.page.expect_response("**/session/remaining"):
        wake()
    feng.sees("已经退出或换人")
    expect(field).to_be_hidden()

    house.leave_idle("jie", IDLE + 5)
    sign_in_elsewhere("feng")
    wake()
    expect(field).to_be_visible()
    expect(field).to_have_value("写了一半的话")
