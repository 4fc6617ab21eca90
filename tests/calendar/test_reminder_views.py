"""The bell as a page, the desk's lines, the card's changes."""

import re
from datetime import timedelta

import pytest

from tests.actions import plan_event, publish_event
from tests.calendar.conftest import drawn_up, soon
from tests.calendar.test_reminders import call_off, hush, put_off
from tests.cast import account, member, one
from xiqiao.accounts.cards import issue_card
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.models import Event, NoticeKind
from xiqiao.calendar.reminder_state import reminder_state
from xiqiao.core import clock
from xiqiao.core.clock import now
from xiqiao.core.text import brief_day


@pytest.fixture
def context():
    """None: actions stand in `with actions:`, so that pages read everything anew."""


@pytest.fixture
def actions(in_db):
    in_db(hush)
    return in_db


def test_one_button_marks_as_seen_what_the_page_showed_and_every_page_has_the_last_count(
    actions, hold, visitor, statements
):
    with actions:
        moment = now()
        for days in (8, 9):  # published together, they count as one
            publish_event(plan_event(drawn_up(day=soon(days))), at=moment)
    person = visitor("hebo")
    assert 'class="count"' not in person.open("/me")
    assert '<span class="count">1' in person.open("/calendar")
    page = person.open("/calendar/bell")
    hold()
    hold()
    assert "3 条没看过" in person.open("/calendar/bell")
    person.submit(page, "/calendar/bell/seen", status=303)
    assert '<span class="count">2' in person.open("/")
    with statements() as seen:
        assert '<span class="count">2' in person.open("/me")
    assert not [each for each in seen if "event" in each]
    assert "3 条没看过" in visitor("mai").open("/calendar/bell")


def test_nonsense_for_the_moment_marks_all_up_to_now(hold, visitor):
    person = visitor("hebo")
    for drawn_at in ["", "x", "2026-01-01", "2026-01-01T00:00:00", "9999-12-31T23:59:59+00:00", "0" * 999]:
        hold()
        person.post("/calendar/bell/seen", drawn_at=drawn_at, status=303)
        assert "没看过" not in person.open("/calendar/bell"), drawn_at


def test_kinds_are_turned_off_and_on_again_by_ticks(in_db, visitor):
    person = visitor("hebo")
    person.post("/calendar/bell/kinds", kind=["cancelled", "changed", "nonsense"])
    with in_db:
        assert reminder_state(account("hebo").id)[1] == set(NoticeKind) - {NoticeKind.CANCELLED, NoticeKind.CHANGED}
    assert "已关闭 4 类" in person.open("/calendar/bell")


# -- the desk


def test_a_member_answers_on_the_desk_what_comes_next_and_is_led_to_the_rest(actions, publish, visitor):
    with actions:
        for days, title in ((5, "后答的"), (3, "先答的"), (6, "最后答的"), (4, "不用答的")):
            publish("东一", soon(days), wants_reply=days != 4, title=title)
        call_off(publish("东一", soon(2), title="取消的"))
        key = one(Event, title="先答的").id
    person, url = visitor("hebo"), f"/calendar/events/{key}/reply"
    desk = person.open("/")
    parts = ("下一次活动", "有变动", "要办的事", "以后")
    told = [word for word in desk.words.split() if word in parts or word.endswith("的")]
    coming = ["不用答的", "后答的", "最后答的"]
    assert told == [parts[0], "先答的", parts[1], "取消的", parts[2], "后答的", parts[3], *coming]
    assert f"2 项活动等您回复 后答的 {brief_day(soon(5))}前 去回复" in desk.words
    clerk = visitor("feng").open("/").words
    assert f"已取消：取消的 {short_day(soon(2))} 14:30–16:00，台风 今天 查看活动" in clerk
    assert f"3 项活动等您回复 先答的 {brief_day(soon(3))}前 去回复" in clerk
    assert "您已回复：请假（住院）" in person.open(
        person.submit(desk, url, answer="excused", reason="住院", status=303).location
    )
    desk = person.open("/")
    assert "请假</span>" in desk.html.split("下一次活动")[1].split("</a>")[0]
    assert url not in desk


def test_the_desk_says_what_was_called_off_or_moved_today(actions, publish, visitor, monkeypatch):
    with actions:
        call_off(publish("东一", soon(), title="取消的"))
        twice = publish("东一", soon(), title="改期的")
        put_off(twice, soon(24))
        put_off(twice, soon(25))
    desk = visitor("feng").open("/")
    assert "今天有 2 项活动改期或取消" in desk
    assert "改期的、取消的" in desk
    following, changed = visitor("hebo").open("/").html.split("有变动")
    told = r"<b>(\D+?)</b>.*?>(已\w+)</span>"
    assert re.findall(told, following.split("下一次活动")[1]) == [("改期的", "已改期")]
    assert re.findall(told, changed.split("</ul>")[0]) == [("取消的", "已取消")]
    assert "今天有 2 项" not in visitor("jie").open("/")
    monkeypatch.setattr(clock, "now", lambda: now() + timedelta(days=1))
    assert "今天有" not in visitor("feng").open("/")


def test_of_much_that_was_moved_the_soonest_stands_on_desk_and_card_and_the_rest_behind_a_link(
    actions, publish, visitor, person
):
    with actions:
        code = issue_card(member("何炳坤"), by=person("feng"), at=now()).code
        publish("东一", soon(1), title="照常的")
        call_off(publish("东一", soon(2), title="后天的"))
        twice = publish("东一", soon(3), title="改到很久以后的")
        put_off(twice, soon(80))
        put_off(twice, soon(90))
        for days in (40, 41, 42):
            put_off(publish("东一", soon(days), title=f"{days}天后的"), soon(days + 30))
    hebo, titles = visitor("hebo"), r"后天的|改到很久以后的|\d+天后的"
    desk, card = hebo.open("/").html, visitor().open(f"/c/{code}").html
    changed = desk.split("有变动")[1].split("</ul>")[0]
    assert re.findall(rf"<b>({titles})</b>", changed) == ["后天的", "改到很久以后的", "40天后的"]
    assert re.search(r"/calendar/bell\">还有 \d+ 项</a>", changed)
    assert card.index("照常的") < card.index("最近变更")
    seen = card.split("最近变更")[1].split("<details>")[0]
    assert re.findall(rf">({titles})</a>", seen) == ["后天的", "改到很久以后的", "40天后的"]
