"""A judge compares her own marks in the list of stations, and corrects them."""

from datetime import timedelta

import pytest
from playwright.sync_api import expect
from sqlalchemy import select, update

from tests.journeys.browser_user import PHONE
from tests.journeys.judging import SHORT, calm, card, hands_in, line, marks_of, prepare, rate, tap
from xiqiao.appraisal.sheets.models import Mark, ScoreSheet
from xiqiao.core.clock import now
from xiqiao.core.db import db

ROOMS = "场所面积与安全"


@pytest.fixture
def judge(walker, house):
    """顾明德 has taken 10 points off at 东一, with a reason."""
    prepare(house.app, *SHORT)
    judge = walker("gu", size=PHONE, has_touch=True, is_mobile=True)
    calm(judge)
    judge.open("/sheets/day#s1").waits_until_idle()
    rate(judge.page)
    tap(judge, ROOMS, "−10")
    card(judge, ROOMS).locator("[data-reason]").fill("电线外露")
    card(judge, ROOMS).locator("[data-reason]").blur()
    line(judge, "已保存")
    return judge


def test_list_has_own_totals_in_the_order_of_the_route_and_marks_by_item_offline(judge):
    hands_in(judge)
    with judge.without_network():
        judge.page.get_by_role("link", name="下一站").click()
        rooms = judge.page.locator("fieldset.score-card:visible", has_text=ROOMS)
        rooms.locator("[data-why] > summary").click()
        rooms.get_by_text("我在别的站的评分").click()
        expect(rooms.locator("[data-elsewhere] li")).to_have_text(["东一服务站 20 分，电线外露"])
        judge.look("elsewhere")
        rate(judge.page)
        judge.press("提交")
        judge.page.locator("[data-handed-in] a.back").click()
        expect(judge.page.locator("[data-list] [data-total]")).to_have_text(["90 分", "100 分"])
        judge.page.get_by_text("按指标看各站").click()
        judge.page.locator("[data-by-item] summary", has_text=ROOMS).click()
        expect(judge.page.locator("[data-by-item] li")).to_have_text(["东一服务站 20 分，电线外露", "西一服务站 30 分"])
        judge.look("list")


def test_sheet_of_yesterday_can_be_corrected(judge, house):
    hands_in(judge)
    with house.app.app_context():
        db.session.execute(update(ScoreSheet).values(submitted_at=now() - timedelta(days=1)))
        db.session.commit()
    judge.open("/sheets/day").waits_until_idle()
    judge.page.get_by_role("link", name="东一服务站").click()
    judge.press("修改评分")
    tap(judge, ROOMS, "−20")
    hands_in(judge)
    assert marks_of(house.app)[ROOMS] == "20"


@pytest.mark.parametrize("button", ["不扣", "清除"])
def test_reason_leaves_with_its_deduction_and_can_be_restored(judge, house, button):
    def stored_reason():
        line(judge, "已保存")
        return house.ask(select(Mark.reason).where(Mark.indicator_id == 1).order_by(Mark.number))[-1]

    tap(judge, ROOMS, button)
    expect(card(judge, ROOMS).locator("[data-aside]")).to_contain_text("原因已去掉：电线外露")
    assert stored_reason() == ""
    judge.look("reason-aside")
    tap(judge, ROOMS, "−20")
    tap(judge, ROOMS, "恢复原因")
    assert stored_reason() == "电线外露"
