"""From a notice in the group to the answer: at 360 px with 大字, through the public server under a path."""

import pytest
from playwright.sync_api import expect

from tests.actions import cancel_event
from tests.calendar.helpers import hush, publish_topic, published
from tests.cast import account, member
from tests.days import soon
from tests.journeys.gateway_phone import phone_behind_gateway
from xiqiao.accounts.cards.actions import issue_card
from xiqiao.calendar.announcements.views import notice_url
from xiqiao.core.clock import now
from xiqiao.core.db import db


@pytest.fixture(params=[True, False], ids=["scripts", "plain"])
def phone(browser, tmp_path, request):
    with phone_behind_gateway(browser, tmp_path, request.node.name, "/xqdj", java_script_enabled=request.param) as user:
        yield user


def test_remembered_member_answers_a_notice_with_one_tap(phone):
    with phone.house.app.test_request_context():
        hush()
        publish_topic(soon(9), "走访慰问老党员")
        cancel_event(published(day=soon(3), title="志愿服务"), "停电")
        link = notice_url(published(day=soon(9), title="主题党日", wants_reply=True))
        card = issue_card(member("李丽华"), by=account("lin"), at=now())
        card_url, code = card.url, card.code
        db.session.commit()

    phone.open(link).sees("扫一次自己的个人卡")
    phone.step("stranger")
    phone.open(card_url).page.get_by_text("全年的主题党日").click()
    phone.step("card")
    phone.press("我是李丽华，记住我")
    phone.sees("已记住李丽华")
    phone.forget_session()
    [cookie] = phone.context.cookies()
    assert (cookie["name"], cookie["secure"], cookie["path"]) == ("__Secure-xiqiao_public_cards", True, "/xqdj")

    requests = []
    phone.page.on("request", lambda request: requests.append(request.url + request.headers.get("referer", "")))
    phone.open(link).sees("李丽华")
    expect(phone.page.locator(".large")).to_have_count(1)
    box = phone.page.get_by_role("button", name="参加").bounding_box()
    assert box["y"] + box["height"] < 600, "it is on the first screen"
    phone.step("notice")
    phone.press("参加")
    phone.sees("✓ 已回复参加")
    phone.step("replied")
    phone.press("改为请假")
    phone.sees("您已回复：请假")
    phone.step("excused")
    assert [address for address in requests if code in address] == []
