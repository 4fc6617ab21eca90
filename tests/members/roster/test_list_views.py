"""Pages of the lists and of the roll of a day, and their lines on the dashboard."""

import re
from datetime import timedelta

import pytest

from tests.members.helpers import BRANCH, HEBO
from tests.members.people import enrol, enter, probationer
from tests.support.cast import member
from tests.support.days import ago
from tests.support.visitor import links_on
from xiqiao.core.clock import today
from xiqiao.core.display.formatting import day
from xiqiao.members.facts import FactKind
from xiqiao.members.register.fact_queries import facts_of


@pytest.fixture
def crowd(in_db):
    """Someone for every list, in 西一, below the secretary jie."""
    on = today()
    with in_db:
        probationer("莫预备", str(ago(360)))
        enrol("莫光荣", birth="1940-02", joined=f"{on.year - 50}-02", confirmed=f"{on.year - 50}-03")
        enrol("莫生日", birth="1970-01", joined=f"1999-{on.month:02}-15", confirmed="2001-01-01")


def test_member_lists_show_only_people_whom_the_user_may_see(crowd, visitor, statements):
    lin, jie, feng = map(visitor, ("lin", "jie", "feng"))
    for path, name, words in [
        ("/lists/probation", "莫预备", "还有"),
        ("/lists/fifty-years", "莫光荣", "候选"),
        ("/lists/party-birthdays", "莫生日", "周年"),
        ("/lists/to-visit", "莫光荣", "没有记录"),
    ]:
        page = jie.open(path)
        assert (name in page, words in page) == (True, True), path
        with statements() as queries:
            jie.open(path)
        assert len([query for query in queries if query.startswith(("SELECT", "WITH"))]) <= 7, (path, queries)
        assert name not in feng.open(path), path
    assert ["莫光荣" in lin.open(f"/lists/fifty-years?unit={key}") for key in (3, 6)] == [False, True]
    assert "/lists/probation?unit=6" in lin.open("/lists?unit=6").html
    assert "/facts/new/confirmed" in jie.open("/lists/probation")
    assert re.search(r"约 \d+ 岁", lin.open("/lists/to-visit").html), "of a rough date"


def test_medal_list_for_next_year_includes_earlier_candidates_only_on_request(crowd, visitor, in_db):
    lin, year = visitor("lin"), today().year
    assert f"约 {year}年" in lin.open("/lists/fifty-years")
    assert "莫光荣" not in lin.open(f"/lists/fifty-years?year={year + 1}")
    assert "莫光荣" in lin.open(f"/lists/fifty-years?year={year + 1}&with_earlier=y")
    assert f"{year} 年 7 月 1 日" in lin.open("/lists/fifty-years?year=1900")
    in_db(lambda: enter(member("关树根"), FactKind.DIED, str(today())))
    page = lin.open(f"/lists/fifty-years?year={year - 1}&with_earlier=y")
    assert re.search("关树根 已去世.*依据：八大党章", page.words), "he was alive on that day"


def test_long_member_lists_are_paginated(crowd, lin, in_db, monkeypatch):
    monkeypatch.setattr("xiqiao.members.roster.list_views.LONG_PAGE", 1)
    in_db(lambda: probationer("莫满", str(ago(400))))
    for query in ("probation?", "fifty-years?with_earlier=y", "party-birthdays?month=7"):
        first, second = (links_on(lin.open(f"/lists/{query}&number={number}"), "/members/") for number in (1, 2))
        assert first != second, query


def test_member_lists_show_a_notice_when_empty_and_tolerate_invalid_filters(visitor):
    jie, lin = visitor("jie"), visitor("lin")
    assert "天以内没有预备期满的预备党员" in jie.open("/lists/probation")
    assert "没有新满五十年党龄的党员" in jie.open("/lists/fifty-years")
    assert "没有党员过政治生日" in jie.open("/lists/party-birthdays?month=2")
    assert "没有这样的党员" in jie.open("/lists/to-visit?which=high")
    lin.open("/lists/probation?unit=-99999999999999999999")
    lin.open("/lists/party-birthdays?unit=99999999999999999999&month=13")


def test_branch_staff_are_reminded_of_probations_that_are_due_to_end(crowd, visitor, in_db):
    in_db(lambda: probationer("莫满", str(ago(400)), short="东一"))
    title = "名预备党员预备期将满或已满"
    logins = ["jie", "feng", "wen", "liang", "lin"]
    assert [login for login in logins if title in visitor(login).open("/")] == logins[:3]
    undated = {"short": "东一", "joined": "", "confirmed": ""}
    in_db(lambda: enter(enrol("莫延", **undated), FactKind.PROBATION_EXTENDED, "2026-01-01", "2026-12-01"))
    page = visitor("liang").open("/lists/probation")
    assert "莫满" in page
    assert "facts/new/confirmed" not in page, "a reviewer reads it"


def test_branch_staff_are_reminded_of_a_post_whose_holder_died(visitor, in_db):
    in_db(lambda: enter(member("李丽华"), FactKind.DIED, str(today())))
    assert ["还登记着宣传委员" in visitor(login).open("/") for login in ("feng", "jie")] == [True, False]


def test_roll_page_shows_the_roll_of_a_chosen_date(visitor):
    counted = "应到 10 人（正式 9 人、预备 1 人），应到会有表决权 9 人，应到会有选举权 8 人。"
    assert counted in visitor("feng").open(f"/units/{BRANCH}/roll?on=2026-6-15")
    for on, sentence in (("2100-1-1", "这一天还没到"), ("1900-1-1", "还没有登记党员"), ("nonsense", day(today()))):
        assert sentence in visitor("feng").open(f"/units/{BRANCH}/roll?on={on}"), on


def test_backdated_fact_marks_an_earlier_roll_as_corrected(in_db, visitor):
    with in_db:
        for fact in facts_of(HEBO):
            fact.entered_at -= timedelta(days=60)
    feng = visitor("feng")
    feng.fill_in(f"/members/{HEBO}/facts/new/died", since=str(ago(20)), basis="补登")
    assert "有更正" in feng.open(f"/units/{BRANCH}/roll?on={ago(10)}")
