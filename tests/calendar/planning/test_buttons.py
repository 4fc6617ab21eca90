"""Buttons on the page of an event, and texts of an event on a card."""

from datetime import timedelta

import pytest
from flask_login import login_user

from tests.calendar.helpers import published
from tests.support.cast import person
from xiqiao.calendar.announcements.card_schedule import CLOSED_TITLE
from xiqiao.calendar.announcements.card_texts import card_entry
from xiqiao.calendar.guides.local_facts import local_facts_of
from xiqiao.calendar.models import Audience, EventChange, EventState
from xiqiao.calendar.planning.buttons import EventButtons
from xiqiao.calendar.replies.views import paper_buttons
from xiqiao.core.db import db
from xiqiao.core.display.formatting import brief_day, moment

#: Reader, state, whether the event is over; the usual buttons, and the rare ones.
BUTTONS = [
    ("feng", "draft", False, "发布 修改", "删除草稿"),
    ("feng", "published", False, "改期", "修改 取消活动 撤回发布"),
    ("feng", "published", True, "开始记录 改期", "修改 登记未举行"),
    ("feng", "cancelled", False, "恢复活动 改期", ""),
    ("feng", "cancelled", True, "登记已举行 改期", ""),
    ("feng", "held", True, "开始记录", "更正名称和地点"),
    ("hebo", "published", False, "", ""),
    ("hebo", "published", True, "", ""),
]


@pytest.fixture
def event(app):
    with app.test_request_context():
        event = published()
        with db.session.no_autoflush:  # the tests change it in memory only
            yield event


def labels(buttons):
    return " ".join(button.label for button in buttons if "指引" not in button.label)


def test_buttons_of_an_event_follow_its_state_its_time_and_the_reader(event):
    for login, state, is_over, *expected in BUTTONS:
        login_user(person(login))
        event.state = EventState(state)
        buttons = EventButtons(event, None, event.ends_at + timedelta(days=2) if is_over else event.published_at)
        shown = [labels(buttons.usual(has_record=False)), labels(buttons.rare(lacks_record=is_over))]
        assert shown == expected, (login, state, is_over)


def test_list_of_replies_links_to_the_door_code_unless_it_shows_it(event):
    login_user(person("feng"))
    shown = [labels(paper_buttons(event, shows_door_code=is_shown)) for is_shown in (False, True)]
    assert shown == ["打印签到表 扫码登记", "打印签到表"]


def test_card_explains_the_latest_change_of_an_event_unless_it_is_closed(event):
    event.reason, event.told_starts_at = "台风", event.starts_at - timedelta(days=2)
    third_day, first_time = event.day - timedelta(days=1), f"原定{moment(event.told_starts_at)}，"
    new_place, second_move = EventChange(has_new_place=True), EventChange(old_day=third_day)
    cases = [
        ("published", [], None, [], None),
        ("published", [new_place], None, ["地点已改"], None),
        ("published", [], "照常举行", ["已恢复"], "照常举行"),
        ("cancelled", [new_place], None, ["已取消"], "台风"),
        ("moved", [EventChange(old_day=event.day - timedelta(days=2))], None, ["已改期"], f"{first_time}台风"),
        (
            "moved",
            [new_place, second_move],
            None,
            ["已改期", "地点已改"],
            f"{first_time}曾改到{brief_day(third_day)}，台风",
        ),
    ]
    facts = local_facts_of(event)
    for state, changes, restoration, badges, note in cases:
        event.state, event.audience = EventState(state), Audience.UNITS
        entry = card_entry(event, facts, changes, restoration)
        assert (entry.badges, entry.note) == (badges, note)
        event.audience = Audience.INVITED
        entry = card_entry(event, facts, changes, restoration)
        assert (entry.title, entry.badges, entry.note) == (CLOSED_TITLE, badges, None)
