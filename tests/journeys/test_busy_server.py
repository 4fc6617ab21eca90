"""A judge's phone while the server is overloaded."""

from tests.journeys.browser_user import PHONE
from tests.journeys.judging import SHORT, line, marks_of, prepare, tap


def test_mark_is_resent_automatically_after_a_503_response(walker, house):
    prepare(house.app, *SHORT)
    gu = walker("gu", size=PHONE).open("/sheets/day#s1")
    gu.forgiven = ("503",)
    line(gu, "已保存")
    gu.page.route("**/marks/*", lambda route: route.fulfill(status=503, body="系统正忙"), times=1)
    with gu.page.expect_response(lambda response: "/marks/" in response.url and response.ok):
        with gu.page.expect_response(lambda response: response.status == 503):
            tap(gu, "站点标识", "不扣")
        assert marks_of(house.app) == {}
    line(gu, "已保存")
    assert marks_of(house.app) == {"站点标识": "0"}
