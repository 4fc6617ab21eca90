"""Phones on mobile data reach the public server through a gateway, under a name of its own or under a path."""

import pytest
from playwright.sync_api import expect
from sqlalchemy import select

from tests.appraisal.rounds.helpers import judge_of, loaded
from tests.calendar.helpers import published
from tests.journeys.gateway_phone import phone_behind_gateway
from tests.journeys.hands import noisy_photograph
from tests.journeys.judging import SHORT, calm, card, marks_of, prepare, rate
from tests.rulebook.rules import set_rule
from tests.support.cast import account, member
from xiqiao.accounts.cards.actions import issue_card
from xiqiao.appraisal.panel.slips import issue_slip, slip_url, valid_slip
from xiqiao.appraisal.settings import SCORES_OUTSIDE
from xiqiao.appraisal.sheets.models import Photograph, ScoreSheet, SheetState
from xiqiao.core.clock import now
from xiqiao.core.db import db


@pytest.fixture(params=["", "/xqdj"], ids=["name", "prefix"])
def prefix(request):
    return request.param


@pytest.fixture
def phone(prefix, browser, tmp_path, request):
    with phone_behind_gateway(browser, tmp_path, request.node.name, prefix) as user:
        yield user


def test_member_reply_and_offline_scoring_work_behind_a_gateway(phone, prefix):
    server = phone.house
    prepare(server.app, *SHORT)
    with server.app.test_request_context():
        published(wants_reply=True)
        set_rule(SCORES_OUTSIDE, True)
        round_ = loaded(1)
        judge = judge_of(round_, "gu")
        issue_slip(judge, by=account("gu"), at=now())
        card_url = issue_card(member("罗耀祥"), by=account("lin"), at=now()).url
        judge_url = slip_url(valid_slip(judge))
        db.session.commit()

    phone.open(card_url)
    phone.page.get_by_role("button", name="参加").first.click()
    phone.sees("✓ 已回复参加")
    phone.press("标准字号", within="footer")
    phone.sees("大字")
    phone.step("replied")

    phone.open(judge_url).press("开始评分")
    phone.sees("2 站的评分表已下载")
    phone.page.go_back()
    phone.page.wait_for_url("**/sheets/day")  # and not the slip
    phone.page.go_forward()
    phone.sees("2 站的评分表已下载")
    phone.step("stations")
    phone.page.get_by_role("link", name="东一服务站").click()
    rate(phone.page, ("场所面积与安全", "无障碍与适老"))
    with phone.without_network():
        rate(phone.page, ("值班在岗", "站点标识"))
        card(phone, "站点标识").locator("input[type=file]").set_input_files(noisy_photograph(1, (200, 250)))
        phone.look("offline")
        phone.press("提交")
        expect(phone.page.locator("[data-outcome]:visible")).not_to_be_empty()
        assert server.ask(select(ScoreSheet.id).where(ScoreSheet.state == SheetState.SUBMITTED)) == []
        calm(phone)
    expect(phone.page.locator("[data-outcome]:visible")).to_contain_text("✓ 已提交")
    phone.step("handed-in")
    assert (len(marks_of(server.app)), len(server.ask(select(Photograph.id)))) == (4, 1)
    phone.follow("查看评分")
    phone.sees("改好以后要再提交")
    phone.step("sheet")
    assert {(cookie["secure"], cookie["path"]) for cookie in phone.context.cookies()} == {(True, prefix or "/")}
