"""The bell as a page, the desk's lines, the card's changes."""

import re
from contextlib import contextmanager
from datetime import date, timedelta

import pytest

from tests.actions import plan_event
from tests.calendar.test_holidays import enter
from tests.calendar.test_reminders import call_off, hush, put_off, soon
from tests.cast import account, member, one
from xiqiao.accounts.cards import issue_card
from xiqiao.calendar import desk as desk_calendar
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.models import Event, EventState, NoticeKind
from xiqiao.calendar.reminder_state import reminder_state
from xiqiao.core import clock
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.text import brief_day


@pytest.fixture
def context():
    """None: actions stand in `with actions():`, so that pages read everything anew."""


@pytest.fixture
def actions(in_db):
    @contextmanager
    def begin():
        with in_db:
            yield

    with begin():
        hush()
    return begin


def test_opening_it_changes_nothing_and_one_button_marks_all_as_seen(actions, publish, visitor):
    with actions():
        publish("东一", soon())
        publish("东一", soon(), title="又一次")
    person = visitor("hebo")
    for _ in range(2):
        page = person.open("/calendar/bell")
        assert "2 条没看过" in page
    assert '<span class="count">2' in person.open("/")
    person.submit(page, "/calendar/bell/seen", status=303)
    again = person.open("/calendar/bell")
    assert "没看过" not in again
    assert "又一次" in again
    assert "全部看过" not in again
    assert '<span class="count">' not in person.open("/")
    assert "2 条没看过" in visitor("mai").open("/calendar/bell")


def test_what_came_after_the_page_was_drawn_is_still_news(actions, publish, visitor):
    with actions():
        publish("东一", soon(), title="先来的")
    person = visitor("hebo")
    page = person.open("/calendar/bell")
    with actions():
        publish("东一", soon(), title="后来的")
    person.submit(page, "/calendar/bell/seen", status=303)
    assert "1 条没看过" in person.open("/calendar/bell")


def test_nonsense_for_the_moment_fails_no_page(visitor):
    person = visitor("hebo")
    for drawn_at in ["", "x", "2026-01-01", "2026-01-01T00:00:00", "9999-12-31T23:59:59+00:00", "0" * 999]:
        assert person.post("/calendar/bell/seen", drawn_at=drawn_at).status == 303, drawn_at
        person.open("/calendar/bell")


def test_kinds_are_turned_off_and_on_again_by_ticks(in_db, visitor):
    person = visitor("hebo")
    page = person.open("/calendar/bell")
    assert page.document.all("input") != []
    person.post("/calendar/bell/kinds", kind=["cancelled", "changed", "nonsense"])
    with in_db:
        assert reminder_state(account("hebo").id)[1] == set(NoticeKind) - {NoticeKind.CANCELLED, NoticeKind.CHANGED}
    assert "已关闭 4 类" in person.open("/calendar/bell")


def test_every_page_has_the_bell_and_the_number_that_was_counted_last(actions, publish, visitor, statements):
    with actions():
        publish("东一", soon(3), title="新活动")
    person = visitor("hebo")
    assert 'class="count"' not in person.open("/me")
    for path in ("/", "/calendar", "/calendar/bell"):
        assert 'class="reminders"' in person.open(path)
    with statements() as seen:
        page = person.open("/me")
    assert re.search(r'class="reminders"[^>]*>提醒<span class="count">\d', page.html)
    assert not [each for each in seen if "event" in each]


# -- the desk


def test_a_member_answers_on_the_desk_what_comes_next_and_is_led_to_the_rest(actions, publish, visitor):
    with actions():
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
    with actions():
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
    with actions():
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


def test_the_branch_is_asked_to_complete_what_the_village_planned(actions, draw_up, visitor):
    with actions():
        db.session.execute(
            Event.__table__.update().where(Event.window_until.is_not(None)).values(window_since=None, window_until=None)
        )
        event = plan_event(draw_up("东一", soon(), title="书记讲党课"))
        event.window_since, event.window_until = soon(), soon(25)
        assert event.state is EventState.DRAFT
    desk = visitor("feng").open("/")
    assert "请定时间地点：书记讲党课" in desk
    assert f"{brief_day(soon(25))}前" in desk
    for login in ("hebo", "liang", "zhou"):  # a member, the village, the office
        assert "请定时间地点" not in visitor(login).open("/"), login


def test_from_november_on_the_office_is_asked_for_the_days_off_of_next_year(visitor, monkeypatch):
    lin, asked = visitor("lin"), r"(\d{4})年放假安排没有录"
    for day, years in (
        (date(2026, 10, 31), []),
        (date(2026, 11, 1), ["2027"]),
        (date(2025, 12, 20), []),  # that of 2026 came along
        (date(2027, 6, 1), ["2027"]),  # nobody has entered it yet
    ):
        monkeypatch.setattr(desk_calendar, "today", lambda day=day: day)
        assert re.findall(asked, lin.open("/").html) == years, day
    assert not re.findall(asked, visitor("zhou").open("/").html)


def test_a_notice_that_was_entered_in_part_is_asked_after_until_each_festival_is_spoken_of(visitor, in_db, monkeypatch):
    monkeypatch.setattr(desk_calendar, "today", lambda: date(2026, 12, 20))
    lin, some = visitor("lin"), "元旦：1月1日放假。春节：2月5日至11日放假。清明节：4月5日放假。端午节：6月9日放假。"
    in_db(lambda: enter(2027, some, is_whole=False).id)
    desk = lin.open("/")
    assert "2027年放假安排没有录全" in desk
    assert "还缺劳动节、中秋节、国庆节" in desk
    rest = f"{some}中秋节：9月15日放假。国庆节：10月1日至3日放假。2027年5月1日上班。"
    in_db(lambda: enter(2027, rest, is_whole=False).id)
    assert "放假安排没有录" not in lin.open("/"), "that a festival is worked is an answer too"
