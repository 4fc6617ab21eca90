"""From a notice in the group to the answer: at 360 px with 大字, through the public server under a path."""

import pytest
from playwright.sync_api import expect
from sqlalchemy import select

from tests.calendar.helpers import bring_home, hush, publish_topic, published
from tests.journeys.gateway_phone import phone_behind_gateway
from tests.journeys.quick_taps import assert_same_as_reload
from tests.members.people import enrol
from tests.rulebook.rules import set_rule
from tests.support.actions import cancel_event
from tests.support.cast import account, member, unit
from tests.support.days import soon
from xiqiao.accounts.cards.actions import card_holders, issue_card
from xiqiao.calendar.links import notice_url
from xiqiao.calendar.models import Reply
from xiqiao.calendar.settings import REPLIES_BY_CLERK_CARD, REPLIES_SHOWN
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.members.models import Member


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
    phone.sees("已回复请假")
    phone.step("excused")
    assert [url for url in requests if code in url] == []


def share_phone(phone, *names):
    """Let the phone remember these members, with 大字 and the lists switched on. Return the link of a notice."""
    with phone.house.app.test_request_context():
        hush()
        set_rule(REPLIES_SHOWN, True)
        link = notice_url(published(day=soon(9), title="主题党日", wants_reply=True))
        published(day=soon(12), title="志愿服务", wants_reply=True)
        urls = [issue_card(member(name), by=account("lin"), at=now()).url for name in names]
        db.session.commit()
    for name, url in zip(names, urls, strict=True):
        phone.open(url).press(f"我是{name}，记住我")
        phone.sees(f"已记住{name}")
    expect(phone.page.locator(".large")).to_have_count(1)
    return link


def tap_twice(phone, target, pause):
    """Tap the middle of an element, and the same point again after so many milliseconds."""
    target.tap(trial=True)  # waits until nothing covers it
    box = target.bounding_box()
    for wait in (pause, 500):
        phone.page.touchscreen.tap(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
        phone.page.wait_for_timeout(wait)


def stored_answers(phone):
    with phone.house.app.app_context():
        rows = db.session.execute(select(Member.name, Reply.answer).join(Reply).where(Reply.by_name.contains("个人卡")))
        return sorted(f"{name}{answer.label}" for name, answer in rows)


def test_double_taps_on_a_shared_phone_change_only_the_answer_that_they_aim_at(phone):
    link = share_phone(phone, "罗耀祥", "李丽华")
    phone.open(link).step("shared")
    his, hers = (phone.page.get_by_role("region", name=name) for name in ("罗耀祥", "李丽华"))
    place = hers.bounding_box()
    tap_twice(phone, his.get_by_role("button", name="请假"), 200)
    expect(his).to_contain_text("已回复请假")
    assert hers.bounding_box() == pytest.approx(place, abs=0.5)
    for label, pause in (("参加", 900), ("请假", 450), ("参加", 700)):
        tap_twice(phone, hers.get_by_role("button", name=label), pause)
        expect(hers).to_contain_text(f"已回复{label}")
        assert stored_answers(phone) == [f"李丽华{label}", "罗耀祥请假"]
    expect(phone.page.locator(".branch-list")).to_contain_text("参加 1 李丽华")
    phone.step("both")

    tap_twice(phone, his.get_by_role("link", name="写请假原因"), 700)
    phone.sees("保存原因")
    phone.sees_not("已回复：请假")
    phone.step("reason")
    assert stored_answers(phone) == ["李丽华参加", "罗耀祥请假"]
    tap_twice(phone, phone.page.get_by_role("button", name="改为参加"), 700)
    phone.sees("已回复参加")
    assert stored_answers(phone) == ["李丽华参加", "罗耀祥参加"]


@pytest.mark.parametrize("phone", [True], indirect=True, ids=["scripts"])
def test_quick_taps_of_two_members_are_stored_in_their_order(phone):
    phone.open(share_phone(phone, "罗耀祥", "李丽华"))
    with phone.house.silent():
        for name, label in (("罗耀祥", "参加"), ("李丽华", "请假"), ("罗耀祥", "请假"), ("李丽华", "参加")):
            phone.page.get_by_role("region", name=name).get_by_role("button", name=label).tap()
    assert_same_as_reload(phone)
    assert stored_answers(phone) == ["李丽华参加", "罗耀祥请假"]


def test_answer_at_the_lower_edge_of_the_screen_does_not_scroll_the_page(phone):
    link = share_phone(phone, "罗耀祥", "李丽华", "冯月好")
    phone.open(link)
    hers = phone.page.get_by_role("region", name="李丽华")
    place = hers.get_by_role("button", name="请假").bounding_box()
    phone.page.set_viewport_size({"width": 360, "height": round(place["y"] + place["height"]) + 10})
    for wait in (700, 500):  # not `tap_twice`, whose trial may scroll
        phone.page.touchscreen.tap(place["x"] + place["width"] / 2, place["y"] + place["height"] / 2)
        phone.page.wait_for_timeout(wait)
    confirmation = hers.get_by_text("已回复请假")
    assert confirmation.bounding_box()["y"] == pytest.approx(place["y"], abs=1)
    assert stored_answers(phone) == ["李丽华请假"]
    if phone.has_scripts:
        expect(confirmation).to_be_focused()


def test_message_above_the_buttons_of_a_card_does_not_move_a_second_tap(phone):
    share_phone(phone, "李丽华")
    button = phone.page.get_by_role("button", name="请假").first
    button.tap(trial=True)  # scrolls while the new page still ignores taps
    phone.page.evaluate("scrollTo(0, 0)")
    place = button.bounding_box()
    phone.step("remembered")
    tap_twice(phone, button, 450)
    phone.sees("已回复请假")
    assert stored_answers(phone) == ["李丽华请假"]
    if phone.has_scripts:
        assert phone.page.get_by_text("已回复请假").bounding_box()["y"] == pytest.approx(place["y"], abs=1)


def test_clerk_sees_who_is_missing_and_copies_the_reminder_from_the_notice(phone):
    link = share_phone(phone, "冯月好")
    phone.open(link).press("参加")
    phone.sees("参加 1")
    if phone.has_scripts:
        phone.context.grant_permissions(["clipboard-read", "clipboard-write"])
        phone.press("复制提醒到微信")
        phone.sees("已复制")
        text = phone.page.evaluate("navigator.clipboard.readText()")
    else:
        phone.page.locator("summary", has_text="提醒的文字").click()
        text = phone.page.locator(".branch-list details p").inner_text()
    phone.step("reminder")
    assert ("李丽华" in text, "冯月好" in text, text.endswith(f"\n{link}")) == (True, False, True)


def test_branch_of_twenty_with_six_users_of_the_link_gets_a_complete_list_on_the_clerks_phone(phone):
    with phone.house.app.test_request_context():
        bring_home()
        set_rule(REPLIES_BY_CLERK_CARD, True)
        for given_name in ["志强", "美琼", "伟雄", "彩霞", "振邦", "雪", "淑芬", "国华", "少芳", "锦添", "杏", "炳"]:
            if len(card_holders(unit("东一"))) < 20:
                enrol(f"陈{given_name}", short="东一")
        names = [holder.name for holder in card_holders(unit("东一")) if holder.name != "冯月好"]
        cards = {name: issue_card(member(name), by=account("lin"), at=now()).url for name in names[:5]}
        db.session.commit()
    link = share_phone(phone, "冯月好")
    phone.open(link).press("参加")
    phone.sees("未回复 19")
    clerks_cookies = phone.context.cookies()
    for name, url in cards.items():
        phone.waits_until_idle()
        phone.context.clear_cookies()
        phone.open(url).press(f"我是{name}，记住我")
        phone.sees(f"已记住{name}")
        phone.open(link).press("参加")
        phone.sees("✓ 已回复参加")
    phone.waits_until_idle()
    phone.context.clear_cookies()
    phone.context.add_cookies(clerks_cookies)
    phone.open(link).sees("未回复 14")
    expect(phone.page.locator(".large")).to_have_count(1)

    def enter(chosen, button, confirmation):
        phone.page.locator("summary", has_text="代为回复").click()
        for name in chosen:
            phone.page.locator(".names label", has_text=name).click()
        phone.step(button)
        phone.press(button)
        phone.sees(confirmation)

    enter(names[5:9], "记为请假", "请假 4")
    enter(names[8:9], "改回未回复", "请假 3")
    enter(names[8:], "记为参加", "参加 17")
    phone.sees("未回复 0")
    phone.step("complete")


def test_long_themes_leave_the_reply_on_the_first_screen(phone):
    town_topic = "深入学习贯彻全会精神，凝心聚力推动百县千镇万村高质量发展工程实现新突破"
    own_topic = "传承红色基因践行初心使命，走访慰问困难党员群众，共建和美乡村迎新春"
    with phone.house.app.test_request_context():
        hush()
        publish_topic(soon(9), town_topic)
        link = notice_url(published(day=soon(9), title="主题党日", wants_reply=True, own_topic=own_topic))
        card_url = issue_card(member("李丽华"), by=account("lin"), at=now()).url
        db.session.commit()

    def bottom_of_button(url):
        text = phone.open(url).page.locator("main").inner_text()
        assert (text.count(town_topic), text.count(own_topic)) == (1, 1)
        box = phone.page.get_by_role("button", name="参加").bounding_box()
        return box["y"] + box["height"]

    assert bottom_of_button(card_url) < 600
    phone.press("我是李丽华，记住我")
    phone.sees("已记住李丽华")
    assert bottom_of_button(link) < 600


@pytest.mark.parametrize(("name", "online"), [("李丽华", ""), ("黄国权", "腾讯会议")])
def test_card_has_the_next_meeting_and_the_button_to_remember_on_its_first_screen(phone, name, online):
    with phone.house.app.test_request_context():
        hush()
        publish_topic(soon(9), "走访慰问老党员")
        published(day=soon(-9), title="主题党日", content="重温入党誓词，学习党章第一章。")
        published(day=soon(9), title="主题党日", wants_reply=True, place_words="东一经济社党群服务站", online=online)
        url = issue_card(member(name), by=account("lin"), at=now()).url
        db.session.commit()
    phone.page.set_viewport_size({"width": 360, "height": 640})
    phone.open(url).step("card")
    expect(phone.page.locator(".large")).to_have_count(1)
    box = phone.page.get_by_role("button", name="记住我").bounding_box()
    assert box["y"] + box["height"] <= 640
