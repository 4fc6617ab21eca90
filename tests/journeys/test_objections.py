"""Objections to a star, written on a phone."""

from playwright.sync_api import expect

from tests.appraisal.results.helpers import MINUTE, POINTS, adjusted, announced
from tests.appraisal.rounds.helpers import all_submitted, at_hand, entered, loaded, loaded_station, opened
from tests.journeys.browser_user import PHONE
from tests.support.database import InDatabase
from tests.support.days import soon, stop_clock
from xiqiao.appraisal.results.models import AdjustmentKind
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.core.clock import at_hour
from xiqiao.core.db import db

STAR = "/stations/1/star"


def test_submitted_objection_or_its_validation_error_is_visible_without_scrolling(walker, house):
    with house.app.app_context():
        announced()
        db.session.commit()
    feng = walker("feng", size="360x400").open("/stations/1/star")

    def object_(to, text):
        if (way := feng.page.get_by_role("link", name=to)).count():
            way.click()
        feng.page.get_by_label("哪里和实际不一样").fill(text)
        feng.page.get_by_role("button", name="提交异议").click()

    object_("整个结果", "")
    expect(feng.page.get_by_text("请写明哪里和实际不一样")).to_be_in_viewport()
    for title, text in (("整个结果", "清单修订过"), ("满意度", "答卷不是本人填写")):
        object_(title, text)
        feng.sees(text)
        expect(feng.page.get_by_text(text)).to_be_in_viewport()


def sign(office, verifier):
    office.open("/rounds/1")
    office.fill("会议纪要编号", MINUTE)
    office.page.locator("form[action$='/signing'] button[type=submit]").last.click()
    office.waits_until_idle()
    verifier.open("/rounds/1").page.locator("form[action$='/confirmation'] button").click()
    verifier.waits_until_idle()


def test_round_with_two_objections_of_one_station_goes_from_applications_to_its_final_stars(walker, house, monkeypatch):
    in_db = InDatabase(house.app)
    in_db(lambda: entered(opened(), *POINTS))
    lin = walker("lin", size=PHONE).open("/rounds/1")
    wu = walker("wu")
    lin.press("结束申报")
    lin.press("开始评分")
    lin.sees("还差")
    in_db(lambda: all_submitted(*at_hand(1, [1, 2, 3]), POINTS))
    lin.open("/rounds/1").press("结束评分并计算星级")
    lin.sees("97.50")
    sign(lin, wu)

    feng = walker("feng", size=PHONE)
    for text in ("漏了加分", "获奖没有算"):
        feng.open(STAR).follow("对整个结果提异议")
        feng.page.get_by_label("哪里和实际不一样").fill(text)
        feng.press("提交异议")
        feng.sees("已提交")
        lin.open(STAR).page.get_by_label("答复", exact=True).fill("属实")
        lin.press("成立，请评委重看或更正")
        lin.sees("已答复")
    in_db(lambda: adjusted(loaded_station(1), AdjustmentKind.BONUS, "1"))
    lin.open(STAR).sees("提异议时：97.50 分，五星。现在：98.50 分，五星。")
    lin.step("waiting")
    settle = lin.page.get_by_role("button", name="已办完")
    settle.first.dblclick()
    expect(settle).to_have_count(1)
    lin.open("/rounds/1").sees("有 1 件异议成立，还没有改正")
    lin.open(STAR).press("已办完")
    lin.sees("这件异议已办完")

    stop_clock(monkeypatch, at_hour(soon(21), 10))
    sign(lin.enter("lin"), wu.enter("wu"))
    assert in_db(lambda: loaded(1).stage) is Stage.DECIDED
    lin.open("/").sees_not("待更正")
