"""A phone that remembers a card answers from the link of a notice, on the intranet and on the public server."""

import re

import pytest
from sqlalchemy import select

from tests.calendar.answers import activity, replies
from tests.calendar.helpers import apart, edit, loaded, published, put_off
from tests.support.actions import cancel_event
from tests.support.cast import account, member
from tests.support.days import soon
from tests.support.visitor import links_on
from xiqiao.accounts.cards.actions import issue_card, revoke_card
from xiqiao.calendar.days.texts import short_day
from xiqiao.calendar.feeds.actions import card_feed_code
from xiqiao.calendar.models import Answer, Reply
from xiqiao.core.clock import now
from xiqiao.core.db import db

HOLDER = "李丽华"


@pytest.fixture(params=["intranet", "public"])
def app(app):
    """Run each test on both servers. The fixture of `conftest.py` gets this parameter too."""
    return app


def new_card(name=HOLDER):
    return issue_card(member(name), by=account("lin"), at=now())


def remember(phone, card, status=303):
    return phone.fill_in(f"/c/{card.code}", f"/c/{card.code}/remembrance", status=status)


def notice(phone, event):
    return phone.open(f"/p/{event.uid}")


def names_on(page):
    return [section["aria-label"] for section in page.document.all("section") if "reader" in section.get("class", "")]


def reply_url(card, event):
    return f"/c/{card.id}/events/{event.id}/reply"


def cookie_name(app):
    return f"{app.config['SESSION_COOKIE_NAME']}_cards"


@pytest.fixture
def card(context):
    return new_card()


@pytest.fixture
def event(context):
    return published(wants_reply=True)


@pytest.fixture
def phone(visitor, card):
    """A browser that remembers the card."""
    phone = visitor()
    phone.open(remember(phone, card).location)
    return phone


def test_one_tap_on_the_notice_stores_the_reply_under_the_name_of_the_card(phone, card, event):
    page = notice(phone, event)
    assert f"{HOLDER} 我的活动 参加 请假" in page.words
    assert "✓ 已回复参加" in phone.submit(page, reply_url(card, event), htmx=True, status=200)
    assert db.session.scalars(select(Reply.by_name).filter_by(event_id=event.id)).all() == [f"{HOLDER}，个人卡"]
    assert phone.submit(page, reply_url(card, event)).location == f"/p/{event.uid}", "without scripts"


def test_leave_is_answered_in_place_and_the_notice_hides_its_reason(phone, card, event):
    url = reply_url(card, event)
    part = phone.submit(notice(phone, event), url, htmx=True, status=200, answer="excused")
    assert ("已回复请假" in part, "<main" in part, "tap-guard" in part) == (True, False, False)
    [link] = links_on(part)
    page = phone.open(link.removesuffix("#reply"))
    assert f"{HOLDER} 改为参加 已回复请假" in page.words
    assert "住院" in phone.open(phone.submit(page, url, answer="excused", reason="住院", in_place=None).location)
    page = notice(phone, event)
    assert ("已回复请假" in page, "住院" in page) == (True, False)


def test_two_people_answer_on_one_phone_without_scripts(phone, card, event):
    remember(phone, relative := new_card("罗耀祥"))
    page = phone.open(phone.submit(notice(phone, event), reply_url(card, event), answer="excused").location)
    assert (names_on(page), "tap-guard" in page) == ([HOLDER, "罗耀祥"], True)
    phone.submit(page, reply_url(relative, event), status=303)
    assert replies(event) == {card.member_id: (Answer.EXCUSED, ""), relative.member_id: (Answer.ATTEND, "")}


def test_sign_up_returns_to_the_notice_which_links_to_its_withdrawal(phone, card):
    walk = activity()
    path = f"/c/{card.id}/events/{walk.id}"
    page = phone.open(phone.submit(notice(phone, walk), f"{path}/sign-up").location)
    assert (names_on(page), "已报名。 更改报名" in page.words) == ([HOLDER], True)
    assert f"{path}#reply" in links_on(page)


def test_attending_is_the_only_main_button_of_a_card(visitor, card, event):
    def main_buttons():
        return set(re.findall('class="button primary"[^>]*>(.*?)<', phone.open(f"/c/{card.code}").html))

    phone = visitor()
    assert main_buttons() == {"参加"}
    remember(phone, card)
    assert "参加" in main_buttons()


def test_card_promises_a_link_only_in_wechat_and_where_notices_have_one(visitor, card, app, monkeypatch):
    promises = []
    for url, agent in (
        ("", "MicroMessenger"),
        ("https://a.example", "Safari"),
        ("https://a.example", "MicroMessenger"),
    ):
        monkeypatch.setitem(app.config, "PUBLIC_URL", url)
        phone = visitor()
        phone.client.environ_base["HTTP_USER_AGENT"] = agent
        offer = phone.open(f"/c/{card.code}")
        promises.append(("点通知" in offer, "点群里通知的链接" in phone.open(remember(phone, card).location)))
    assert promises == [(False, False), (True, False), (True, True)]


def test_cookie_outlives_the_session_and_is_renewed_by_each_notice(phone, event, app):
    phone.client.delete_cookie(app.config["SESSION_COOKIE_NAME"])
    page = notice(phone, event)
    [cookie] = [line for line in page.response.headers.getlist("Set-Cookie") if line.startswith(cookie_name(app))]
    assert names_on(page) == [HOLDER]
    assert {"Max-Age=31536000", "HttpOnly", "SameSite=Lax"} <= set(cookie.split("; "))


def test_second_tap_sets_the_cookie_if_the_first_response_was_lost(visitor, card, event, app):
    phone = visitor()
    page = phone.open(f"/c/{card.code}")
    for _ in range(2):
        phone.client.delete_cookie(cookie_name(app))
        phone.submit(page, f"/c/{card.code}/remembrance", form_key="0123456789abcdef")
    assert names_on(notice(phone, event)) == [HOLDER]


def test_shared_phone_remembers_three_cards_and_can_forget_one(phone, card, event):
    for name in ("罗耀祥", "何炳坤"):
        remember(phone, new_card(name))
    assert "最多记住 3 个人" in remember(phone, new_card("黄国权"), status=None)
    page = notice(phone, event)
    assert names_on(page) == [HOLDER, "罗耀祥", "何炳坤"]
    assert names_on(phone.open(phone.submit(page, f"/c/{card.id}/remembrance").location)) == ["罗耀祥", "何炳坤"]


def test_opening_a_card_remembers_nobody(visitor, card, event):
    clerk = visitor()
    clerk.open(f"/c/{card.code}")
    assert names_on(notice(clerk, event)) == []


def test_signed_in_account_turns_cards_off_on_the_intranet_only(phone, card, event, app):
    phone.sign_in_as("feng")
    page = notice(phone, event)
    is_offered = "记住我" in phone.open(f"/c/{card.code}")
    expected = ([HOLDER], [], True) if app.config["OUTWARD"] else ([], [f"/calendar/events/{event.id}"], False)
    assert (names_on(page), links_on(page, "/calendar/events"), is_offered) == expected


def test_forwarded_urls_give_no_name_and_no_right(phone, visitor, card, event):
    page = notice(visitor(), event)
    assert (HOLDER in page, "扫一次自己的个人卡" in page) == (False, True)
    for browser, target in ((visitor(), card), (phone, new_card("罗耀祥"))):
        browser.open(f"/c/{target.id}", status=404)
        browser.open(f"/c/{target.id}/events/{event.id}", status=404)
        browser.post(reply_url(target, event), answer="attend", status=404)
        browser.post(f"/c/{target.id}/remembrance", is_wanted="y", status=404)
    assert replies(event) == {}


def test_no_page_reached_from_a_notice_has_a_secret_or_may_be_cached(phone, card, event, app):
    cookie = phone.client.get_cookie(cookie_name(app)).value
    paths = [f"/p/{event.uid}"]
    for path in paths:
        page = phone.open(path)
        assert [code for code in (card.code, card_feed_code(card), cookie) if code in page] == []
        assert (page.response.headers["Cache-Control"], "Cookie" in page.response.vary) == ("no-store", True)
        paths += sorted(set(links_on(page, "/c/")) - set(paths))
    assert f"/c/{card.id}/events/{event.id}" in paths
    for path in (f"/c/{cookie}", f"/c/{card.id}/calendar", f"/c/{card.id}/events/{event.id}/event.ics"):
        phone.open(path, status=404)


def test_replaced_or_revoked_card_is_forgotten_in_open_tabs_too(phone, card, event):
    remember(phone, relative := new_card("罗耀祥"))
    tab = notice(phone, event)
    new_card()
    phone.submit(tab, reply_url(card, event), status=404)
    assert names_on(notice(phone, event)) == ["罗耀祥"]
    db.session.refresh(relative, ["member"])
    revoke_card(relative, "丢了", by=account("lin"), at=now())
    assert (names_on(notice(phone, event)), replies(event)) == ([], {})


def test_notice_has_no_buttons_if_the_event_is_for_others_cancelled_or_past(phone, event):
    cancel_event(event, "台风")
    events = (published("东二", wants_reply=True), event, published(day=soon(-1), wants_reply=True))
    pages = [notice(phone, shown) for shown in events]
    assert [(names_on(page), "/reply" in page) for page in pages] == [([HOLDER], False)] * 3
    assert "我的活动 这次活动没有通知您" in pages[0].words


def test_reply_is_refused_if_the_event_moved_while_the_notice_was_open(phone, card, event):
    tab = notice(phone, event)
    put_off(loaded(event.id), soon(9))
    words = phone.submit(tab, reply_url(card, event), status=422).words
    assert re.search(f"活动改到了{short_day(soon(9))}.* {HOLDER} 参加 请假", words), "it names her above the buttons"
    assert replies(event) == {}


def test_posts_without_the_token_of_this_browser_are_refused(phone, visitor, card, event):
    for token in ("", apart(visitor().token)):
        phone.post(reply_url(card, event), answer="attend", csrf_token=token, status=400)
        phone.post(f"/c/{card.id}/remembrance", csrf_token=token, status=400)
    assert (replies(event), names_on(notice(phone, event))) == ({}, [HOLDER])


def test_damaged_cookie_or_a_code_of_another_purpose_counts_as_a_stranger(visitor, card, event, app):
    phone = visitor()
    for value in ("...", "坏", str(card.id), f"{card.id}-{'0' * 30}", card.code, card_feed_code(card)):
        phone.client.set_cookie(cookie_name(app), value)
        phone.open(f"/c/{card.id}", status=404)
        assert names_on(notice(phone, event)) == [], value


def test_only_a_remembered_participant_reads_the_reason_for_a_new_place(phone, visitor, event):
    edit(loaded(event.id), reason="漏水", place_words="祠堂")
    remember(neighbour := visitor(), new_card("谭永福"))
    assert "地点已改为祠堂。原因：漏水" in notice(phone, event)
    for page in (notice(neighbour, event), notice(visitor(), event)):
        assert [word for word in ("东一党群服务站", "漏水", "以本页为准") if word in page] == ["以本页为准"]


def test_remembered_cards_add_no_query_to_a_card(phone, visitor, card, statements):
    remember(phone, new_card("罗耀祥"))
    counts = set()
    for browser, path in ((visitor(), f"/c/{card.code}"), (phone, f"/c/{card.code}"), (phone, f"/c/{card.id}")):
        browser.open(path)  # fills the caches
        with statements() as seen:
            browser.open(path)
        counts.add(len(seen))
    assert len(counts) == 1
