"""A phone whose browser ends its storage process never says 已保存 too early, and sends everything later."""

from pathlib import Path

import pytest
from playwright.sync_api import expect
from sqlalchemy import select

from tests.clock import install_page_clock
from tests.journeys.browser_user import PHONE
from tests.journeys.hands import noisy_photograph
from tests.journeys.judging import SHORT, calm, card, line, marks_of, prepare, rate, tap
from xiqiao.appraisal.sheets.models import Photograph, ScoreSheet, SheetState
from xiqiao.core.clock import now

LOSE = "() => { window.isOldPage = true; loseStore(); }"


@pytest.fixture
def judge(walker, house):
    prepare(house.app, *SHORT)
    judge = walker("gu", size=PHONE)
    judge.context.add_init_script(path=Path(__file__).with_name("lose_store.js"))
    install_page_clock(judge.page, now())
    calm(judge.open("/sheets/day#s1"))
    line(judge, "已保存")
    return judge


def take_photograph(judge, title, number):
    card(judge, title).locator("input[type=file]").set_input_files(noisy_photograph(number, (200, 250)))
    expect(card(judge, title).locator("img")).to_have_count(1)
    expect(card(judge, title).locator("[data-why] > summary")).to_contain_text("照片 1 张")


def assert_is_not_reloaded(judge):
    judge.page.clock.run_for(20_000)
    judge.page.evaluate("fetch('/sheets/day').then(() => null, () => null)")  # the page's own request would come first
    assert judge.page.evaluate("window.isOldPage")


def test_marks_photograph_and_submission_of_a_lost_store_arrive_with_the_network(judge, house):
    with judge.without_network():
        rate(judge.page)
        take_photograph(judge, "站点标识", 1)
        judge.press("提交")
        expect(judge.page.locator("[data-outcome]")).to_contain_text("待联网上传")
        judge.page.evaluate(LOSE)
        judge.press("修改评分")
        judge.sees("现在改不了")
        judge.follow("站点")
        line(judge, "待上传 5，分数还在手机里")
        expect(judge.page.locator("#station-1")).to_contain_text("待联网上传")
        assert_is_not_reloaded(judge)
    expect(judge.page.locator("#station-1")).to_contain_text("✓ 已提交")
    line(judge, "已保存")
    assert house.ask(select(ScoreSheet.state)) == [SheetState.SUBMITTED]
    assert len(house.ask(select(Photograph.id))) == 1


def test_work_after_the_loss_is_sent_and_replaces_older_marks_on_disk(judge, house):
    with judge.without_network():
        rate(judge.page, ("场所面积与安全", "无障碍与适老"))
        take_photograph(judge, "站点标识", 1)
        line(judge, "待上传 3")
        judge.page.evaluate(LOSE)
        tap(judge, "无障碍与适老", "B")
        tap(judge, "值班在岗", "是")
        take_photograph(judge, "值班在岗", 2)
        line(judge, "待上传 5")
        judge.look("lost")
    line(judge, "已保存")
    assert marks_of(house.app) == {"场所面积与安全": "0", "无障碍与适老": "B", "值班在岗": "是"}
    assert len(house.ask(select(Photograph.id))) == 2


def test_page_is_not_reloaded_while_a_mark_exists_only_in_memory(judge, house):
    judge.context.route("**/marks/*", lambda route: route.abort())
    with judge.without_network():
        judge.page.evaluate(LOSE)
        tap(judge, "无障碍与适老", "B")
        line(judge, "待上传 1")
    assert_is_not_reloaded(judge)
    judge.context.unroute("**/marks/*")
    judge.page.evaluate("window.dispatchEvent(new Event('online'))")
    line(judge, "已保存")
    assert marks_of(house.app) == {"无障碍与适老": "B"}


def test_page_that_cannot_open_the_store_says_that_marks_wait_in_it(judge, house):
    judge.context.route("**/marks/*", lambda route: route.abort())
    tap(judge, "无障碍与适老", "B")
    line(judge, "待上传 1")
    judge.context.add_init_script(f"if (location.search) ({LOSE})()")
    judge.open("/sheets/day?lost")
    judge.context.unroute("**/marks/*")
    line(judge, "分数还在手机里，现在读不出来")
    assert_is_not_reloaded(judge)
    judge.open("/leave?lost").sees("手机里的评分现在读不出来")
    line(judge.open("/sheets/day"), "已保存")
    assert marks_of(house.app) == {"无障碍与适老": "B"}
