"""Warning before a sign-in expires; activity in other windows counts."""

from playwright.sync_api import expect

from tests.clock import install_page_clock
from tests.journeys.browser_user import PHONE
from xiqiao.core.clock import now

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
    feng.sees("登录已过期")
    expect(feng.field("您的意见或建议")).to_have_value("写了一半的话")
