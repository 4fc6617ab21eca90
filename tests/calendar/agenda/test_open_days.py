"""An open day (日子待定) counts by the end of its period in lists of coming events."""

import re
from datetime import date

import pytest
from sqlalchemy import delete

from tests.calendar.answers import excuse
from tests.calendar.helpers import at, open_day, published
from tests.support.actions import cancel_event
from tests.support.cast import person
from tests.support.days import stop_clock
from xiqiao.calendar.agenda.criteria import AgendaCriteria, Scope
from xiqiao.calendar.agenda.queries import lines_up_to, next_lines
from xiqiao.calendar.models import Event
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.clock import now
from xiqiao.core.db import db


def day(month, number):
    return date(2031, month, number)


@pytest.fixture(autouse=True)
def october(context, monkeypatch):
    db.session.execute(delete(Event).where(Event.day >= day(1, 1)))
    stop_clock(monkeypatch, at(day(10, 25), "10:00"))


def criteria(scope=Scope.MINE):
    return AgendaCriteria(viewer_of(person("mai")), scope, day(10, 25), day(12, 24))


def on_dashboard(scope=Scope.MINE, count=5):
    return [line.title for line in next_lines(criteria(scope), now(), count)]


@pytest.mark.both_engines
def test_dashboard_month_and_list_sort_open_days_by_the_end_of_their_periods(visitor):
    for _ in range(5):
        open_day("东一", day(7, 1), day(12, 31), title="〈下半年〉")
    open_day("东一", day(11, 1), day(11, 30), title="〈11月〉")
    open_day("东一", day(10, 21), day(10, 31), title="〈10月下旬〉")
    for month, number in ((11, 6), (11, 20), (12, 4), (12, 11), (12, 18)):
        published("东一", day(month, number), title=f"〈{month}月{number}日〉")
    mai = visitor("mai")

    def titles(path, after=""):
        return re.findall("〈(.*?)〉", mai.open(path).words.rpartition(after or "\n")[2])

    assert titles("/")[-5:] == ["11月6日", "10月下旬", "11月20日", "11月", "12月4日"]
    assert titles("/calendar/month", "近期活动") == ["11月6日", "10月下旬", "11月", *["下半年"] * 4]
    fixed_in_december = ["12月4日", "12月11日", "12月18日"]
    assert titles("/calendar") == ["10月下旬", "11月6日", "11月20日", "11月", *fixed_in_december, *["下半年"] * 5]


def test_dashboard_labels_an_open_day_with_the_last_month_of_its_period(visitor):
    open_day("东一", day(7, 1), day(12, 31), title="下半年")
    assert "12月 待定 下半年 7月至12月，日子待定" in visitor("mai").open("/").words


@pytest.mark.parametrize(("reason", "link"), [("住院", "原因已保存"), ("", "写请假原因")])
def test_dashboard_says_whether_a_reason_is_saved_without_its_words(reason, link, visitor):
    event = published("东一", day(11, 6), wants_reply=True)
    excuse(event, "麦小苗", reason)
    db.session.commit()
    mai = visitor("mai")
    dashboard = mai.open("/")
    part = mai.submit(dashboard, f"/calendar/events/{event.id}/reply", htmx=True, status=200, answer="excused")
    assert [re.findall("原因已保存|写请假原因|住院", page.html) for page in (dashboard, part)] == [[link], [link]]


@pytest.mark.parametrize("scope", [Scope.MINE, Scope.TOWN])
def test_nothing_pushes_the_next_certain_day_off_a_short_list(scope):
    published("西樵镇", day(10, 25), starts="8:00", ends="9:00", title="开过了")
    for number in (26, 27):
        open_day("西樵镇", day(10, 1), day(10, number), title="待定")
    published("西樵镇", day(11, 6), title="党日")
    assert on_dashboard(scope, 2) == ["党日", "待定"]
    for number in (28, 29):
        cancel_event(published("西樵镇", day(10, number), title="取消"), "台风")
    assert on_dashboard(scope, 2) == ["取消", "党日"]
    for _ in range(2):
        published("西樵镇", day(10, 1), ends_at=at(day(12, 1)), title="展览")
    assert on_dashboard(scope, 2) == ["展览", "党日"]


@pytest.mark.both_engines
def test_gathered_open_days_count_by_the_period_that_ends_first():
    for branch, until in (("东一", day(11, 30)), ("东二", day(12, 31))):
        open_day(branch, day(10, 1), until, title="党课")
    for month, number in ((11, 6), (11, 20), (12, 4)):
        published("西樵镇", day(month, number), title=f"{month}月{number}日")
    assert on_dashboard(Scope.TOWN) == ["11月6日", "11月20日", "党课", "12月4日"]


def test_open_days_push_no_certain_day_to_the_next_page():
    for _ in range(2):
        open_day("东一", day(7, 1), day(12, 31), title="待定")
    for number in (6, 20):
        published("东一", day(11, number), title=f"{number}日")
    agenda, until = lines_up_to(criteria(), 1)
    assert ([line.title for line in agenda], until) == (["待定", "待定", "6日"], day(11, 19))
