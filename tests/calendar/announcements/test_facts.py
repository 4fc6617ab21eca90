"""The facts of an event reach a member on every page where she reads about it or replies."""

from datetime import timedelta

import pytest

from tests.calendar.answers import answer
from tests.calendar.helpers import at, card_path, hush, published, week_without_holiday
from tests.support.actions import cancel_event
from tests.support.cast import member, one, unit
from tests.support.days import soon
from xiqiao.calendar.days.texts import month_day
from xiqiao.calendar.models import Audience
from xiqiao.calendar.replies.own_replies import deadline_text
from xiqiao.core.clock import now
from xiqiao.resources.models import Place


@pytest.fixture
def day(context):
    return week_without_holiday(12)


@pytest.fixture
def card(context):
    return card_path()


@pytest.fixture
def pages_of(visitor, card):
    """Return a function that opens an event by each route, as 何炳坤 and as a stranger. 东一 joins a joint day first."""

    def open_all(event):
        path, link, on_card = f"/calendar/events/{event.id}", f"/p/{event.uid}", f"{card}/events/{event.id}"
        if event.co_holders:
            visitor("feng").fill_in(path, f"{path}/invitation", act="join")
        hebo, phone = visitor("hebo"), visitor()
        phone.fill_in(card, f"{card}/remembrance")
        return {
            "page": hebo.open(path),
            "clerk": visitor("feng").open(path),
            "text": hebo.open(f"{path}/text"),
            "poster": hebo.open(f"{path}/poster"),
            "card": visitor().open(on_card),
            "link": phone.open(link),
            "stranger": visitor().open(link),
        }

    return open_all


def test_texts_of_the_copied_notice_are_on_the_other_routes(day, pages_of):
    texts = {name: f"Mark_{name}" for name in ("title", "own_topic", "place_words", "content", "contact")}
    pages = pages_of(published("东一", day, wants_reply=True, **texts))
    assert [(route, text) for route, page in pages.items() for text in texts.values() if text not in page.words] == []
    assert [route for route, page in pages.items() if "为止" in page.words] == []


@pytest.mark.parametrize("kind", ["reply", "sign-up", "joint"])
def test_deadline_stands_once_on_each_page(day, card, pages_of, visitor, kind):
    holders = {"audience": ["东二", "东一"], "co_holders": [unit("东一")]} if kind == "joint" else {}
    reply_until = at(day - timedelta(days=2), "00:00")
    event = published("东二" if holders else "东一", day, wants_reply=True, reply_until=reply_until, **holders)
    if kind == "sign-up":
        event.audience = Audience.OPEN
    last_day = month_day(day - timedelta(days=3))
    pages = pages_of(event) | {"list": visitor().open(card)}
    assert f"到{last_day}" in pages.pop("text")
    deadline = f"{'报名' if kind == 'sign-up' else '回复'}到{last_day}为止"
    assert {route: page.words.count(deadline) for route, page in pages.items()} == dict.fromkeys(pages, 1)


def test_deadline_stays_beside_the_buttons_after_a_tap(day, card, visitor):
    event = published("东一", day, wants_reply=True, reply_until=at(day, "00:00"))
    assert "为止" in visitor().fill_in(card, f"{card}/events/{event.id}/reply", htmx=True, status=200)


def test_passed_deadline_says_so(day):
    event = published("东一", day, wants_reply=True, reply_until=at(day, "00:00"))
    assert deadline_text(event, event.reply_until) == f"回复已在{month_day(day - timedelta(days=1))}截止"


@pytest.mark.parametrize("has_replied", [False, True])
def test_passed_deadline_explains_the_missing_buttons_once(card, pages_of, visitor, has_replied):
    hush()
    event = published("东一", soon(2), wants_reply=True)
    if has_replied:
        answer(event, "何炳坤")
    event.reply_until = now()
    pages = pages_of(event) | {"list": visitor().open(card), "dashboard": visitor("hebo").open("/")}
    del pages["text"], pages["clerk"]  # both hold the notice to copy
    if has_replied:  # a second line would push the next event's buttons off the screen
        assert "截止" not in pages.pop("list").words
    assert {route: page.words.count("截止") for route, page in pages.items()} == dict.fromkeys(pages, 1)


def test_deadline_on_the_day_itself_names_the_start_and_ends_with_it_or_a_cancellation(day):
    event = published("东一", day, wants_reply=True)
    event.reply_until = event.starts_at
    assert deadline_text(event, now()) == f"回复到{month_day(day)}活动开始为止"
    assert deadline_text(event, event.starts_at) == ""
    cancel_event(event, "停电")
    assert deadline_text(event, now()) == ""


@pytest.fixture
def place(context):
    place = one(Place, name="东一经济社党群服务站")
    place.address, place.directions = "榕树路8号", "过桥左转"
    return place


@pytest.mark.parametrize("has_guest", [False, True])
def test_address_is_for_accounts_and_for_the_cards_of_participants(day, place, pages_of, visitor, has_guest):
    holders = {"audience": ["东二", "东一"], "co_holders": [unit("东一")]} if has_guest else {}
    event = published("东二" if has_guest else "东一", day, place=place, **holders)
    other_card, other_phone = card_path("区文杰"), visitor()
    other_phone.fill_in(other_card, f"{other_card}/remembrance")
    pages = pages_of(event) | {"other branch": other_phone.open(f"/p/{event.uid}")}
    assert [route for route, page in pages.items() if "榕树路8号" in page] == ["page", "clerk", "card", "link"]
    assert [route for route, page in pages.items() if "过桥左转" in page] == []


def test_card_of_an_invited_member_has_deadline_and_address(day, card, place, visitor):
    event = published("东一", day, place=place, wants_reply=True, reply_until=at(day, "00:00"))
    event.invitees, event.audience = [member("何炳坤")], Audience.INVITED
    page = visitor().open(f"{card}/events/{event.id}")
    assert [text in page for text in ("只通知受邀的人", "为止", "榕树路8号")] == [True] * 3
