"""Judges with slips on the public server: a phone that two of them share, and refusals that are no lack of network."""

import pytest
from playwright.sync_api import expect
from werkzeug.exceptions import TooManyRequests

from tests.appraisal.rounds.helpers import judge_of, loaded
from tests.journeys.browser_user import PHONE
from tests.journeys.hands import noisy_photograph
from tests.journeys.judging import SHORT, card, line, marks_of, prepare, rate, tap
from tests.rulebook.rules import set_rule
from tests.support.cast import account
from tests.support.visitor import Visitor
from xiqiao.appraisal.panel.slips import issue_slip, slip_url, valid_slip
from xiqiao.appraisal.settings import SCORES_OUTSIDE
from xiqiao.core.clock import now
from xiqiao.core.db import db


def switch(house, is_on):
    with house.app.app_context():
        set_rule(SCORES_OUTSIDE, is_on)
        db.session.commit()


@pytest.fixture
def slips(house):
    """Turn the server into the public one, and return the URLs of two judges' slips by login."""
    prepare(house.app, *SHORT)
    house.app.config.update(OUTWARD=True, PUBLIC_URL=house.url)
    switch(house, True)
    with house.app.test_request_context():
        round_, urls = loaded(1), {}
        for login in ("gu", "mai"):
            issue_slip(judge_of(round_, login), by=account(login), at=now())
            urls[login] = slip_url(valid_slip(judge_of(round_, login)))
        db.session.commit()
    return urls


@pytest.fixture
def phone(walker, slips):
    """A phone on which 顾明德 has the first sheet open."""
    user = walker(size=PHONE, has_touch=True, is_mobile=True)
    user.forgiven = ("net::ERR_",)
    scan(user, slips["gu"], "顾明德")
    return user


def without_marks(app, path="/marks/"):
    """Return a gateway that lets no mark through. Playwright's own routing would switch the browser's cache off."""
    return lambda environ, respond: (TooManyRequests() if path in environ["PATH_INFO"] else app)(environ, respond)


def scan(phone, slip, name):
    phone.open(slip).press("开始评分")
    phone.sees("2 站的评分表已下载")
    is_named(phone, name)
    phone.look("stations")
    phone.page.get_by_role("link", name="东一服务站").click()
    phone.arrives("东一服务站")


def is_named(phone, name):
    expect(phone.page.get_by_text(name).locator("visible=true")).to_be_in_viewport(ratio=1)
    expect(phone.page.get_by_role("link", name="退出")).to_be_in_viewport(ratio=1)


def test_shared_phone_keeps_the_unsent_marks_of_two_judges_separate(phone, slips, house):
    tap(phone, "无障碍与适老", "A")
    line(phone, "已保存")
    house.server.app = without_marks(house.app)
    tap(phone, "站点标识", "不扣")
    line(phone, "待上传 1")
    first_tab, phone.page = phone.page, phone.context.new_page()
    scan(phone, slips["mai"], "麦小苗")
    house.server.app = house.app
    tap(phone, "无障碍与适老", "C")
    line(phone, "已保存")
    expect(first_tab.locator("#main")).to_be_hidden()
    first_tab.evaluate("xiqiao.queue.send()")
    expect(first_tab.locator("[data-queue-reason]")).to_contain_text("后来扫了别人的评委条")
    first_tab.close()

    phone.open("/sheets/day").sees("2 站的评分表已下载")
    with phone.without_network():
        phone.open("about:blank").open("/sheets/day").sees("没有网络，照样评")
        is_named(phone, "麦小苗")
        phone.page.get_by_role("link", name="东一服务站").click()
        card(phone, "站点标识").scroll_into_view_if_needed()
        is_named(phone, "麦小苗")
        phone.follow("麦小苗 退出")
        phone.sees("有网络才能退出或换人")
        phone.step("offline")
    phone.follow("麦小苗 退出")
    phone.arrives("退出登录")
    phone.press("退出登录")
    phone.arrives("请扫评委条")
    scan(phone, slips["gu"], "顾明德")
    line(phone, "已保存")
    assert marks_of(house.app, "gu") == {"无障碍与适老": "A", "站点标识": "0"}
    assert marks_of(house.app, "mai") == {"无障碍与适老": "C"}


def test_day_page_switches_to_the_judge_whose_slip_was_scanned_last(phone, slips, house):
    scan(phone, slips["gu"], "顾明德")
    phone.open(slips["mai"]).sees("现在是顾明德在用")
    house.server.app = without_marks(house.app, "/day/marks")  # a cached page cannot learn that it is another's
    phone.press("开始评分")
    phone.sees("待评服务站")
    is_named(phone, "麦小苗")


def test_signing_out_keeps_unsent_marks_if_the_device_store_is_unreadable(phone, slips, house):
    house.server.app = without_marks(house.app)
    tap(phone, "站点标识", "不扣")
    line(phone, "待上传 1")
    phone.open("/leave").sees("还有 1 项评分没有上传")
    phone.page.evaluate("() => { xiqiao.submissions.mine = () => Promise.reject(new Error('unreadable')); }")
    phone.press("退出登录")
    phone.arrives("请扫评委条")
    house.server.app = house.app
    scan(phone, slips["gu"], "顾明德")
    line(phone, "已保存")
    assert marks_of(house.app) == {"站点标识": "0"}


def test_marks_stay_queued_while_internet_scoring_is_disabled_or_the_round_is_stopped(phone, house):
    switch(house, False)
    rate(phone.page)
    card(phone, "站点标识").locator("input[type=file]").set_input_files(noisy_photograph(1, (200, 250)))
    line(phone, "待上传 5")
    expect(phone.page.locator("[data-queue-reason]:visible")).to_contain_text("党建办关闭了")
    phone.step("switched-off")
    phone.press("提交")
    outcome = phone.page.locator("[data-outcome]")
    expect(outcome).to_contain_text("还没有交上。党建办关闭了")
    switch(house, True)
    phone.page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")  # sooner than the next retry
    expect(outcome).to_contain_text("✓ 已提交")
    expect(phone.page.locator("[data-missing-photographs]")).to_be_hidden()
    assert len(marks_of(house.app)) == 4

    phone.page.get_by_role("link", name="下一站").click()
    house.app.config["OUTWARD"] = False
    office = Visitor(house.app)
    office.sign_in_as("lin")
    office.fill_in("/rounds/1/stop", reason="改期")
    house.app.config["OUTWARD"] = True
    rate(phone.page, ("站点标识",))
    expect(phone.page.locator("[data-queue-reason]:visible")).to_contain_text("已终止")
    phone.follow("站点")
    expect(phone.page.locator("[data-carried]")).to_contain_text("已终止")
    phone.sees_not("没有网络，照样评")
    phone.look("stopped")
