"""Pages of the lists, their links to the next step, and their lines on the desk."""

import re
from datetime import timedelta

import pytest

from tests.cast import account, member
from tests.members.people import enrol, enter, probationer
from xiqiao.core.clock import now, today
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Sex
from xiqiao.rulebook.actions import change_rule
from xiqiao.rulebook.settings import NAME_ORDER


@pytest.fixture
def crowd(in_db):
    """Someone for every list, in 西一, whose recorder nobody is, below the secretary jie."""

    def enrol_all():
        on = today()
        probationer("莫预备", str(on - timedelta(days=360)))
        enrol("莫光荣", sex=Sex.MALE, birth="1940-02", joined=f"{on.year - 50}-02", confirmed=f"{on.year - 50}-03")
        enrol("莫生日", birth="1970-01", joined=f"1999-{on.month:02}-15", confirmed="2001-01-01")

    in_db(enrol_all)


def test_each_list_names_its_people_to_those_who_may_see_them_only(crowd, visitor, statements):
    lin, jie, feng, hebo = (visitor(login) for login in ("lin", "jie", "feng", "hebo"))
    for path, name, words in [
        ("/lists/probation", "莫预备", "还有"),
        ("/lists/fifty-years", "莫光荣", "候选"),
        ("/lists/party-birthdays", "莫生日", "周年"),
        ("/lists/to-visit", "莫光荣", "没有记录"),
    ]:
        for person in (lin, jie):
            page = person.open(path)
            assert (name in page, words in page) == (True, True), path
        with statements() as queries:
            jie.open(path)
        assert len([query for query in queries if query.startswith(("SELECT", "WITH"))]) <= 6, (path, queries)
        assert name not in feng.open(path), path
        hebo.open(path, status=403)
    assert ["莫光荣" in lin.open(f"/lists/fifty-years?unit={key}") for key in (3, 6)] == [False, True]
    assert "/lists/probation?unit=6" in lin.open("/lists?unit=6").html
    (confirm,) = re.findall(r'href="(/members/\d+/facts/new/confirmed)"', jie.open("/lists/probation").html)
    assert "转为正式党员" in jie.open(confirm)
    assert re.search(r"约 \d+ 岁", lin.open("/lists/to-visit").html), "of a rough date"


def test_last_and_next_year_can_be_chosen_and_earlier_ones_asked_for(crowd, visitor):
    lin, year = visitor("lin"), today().year
    page = lin.open("/lists/fifty-years")
    assert f"约 {year}年" in page
    assert "莫光荣" not in lin.open(f"/lists/fifty-years?year={year - 1}")
    assert "莫光荣" not in lin.open(f"/lists/fifty-years?year={year + 1}")
    assert "莫光荣" in lin.open(f"/lists/fifty-years?year={year + 1}&with_earlier=y")
    assert f"{year} 年 7 月 1 日" in lin.open("/lists/fifty-years?year=1900")


def test_an_empty_list_says_so_and_nonsense_falls_back_to_the_whole_list(visitor):
    jie, lin = visitor("jie"), visitor("lin")
    assert "天以内没有预备期满的预备党员" in jie.open("/lists/probation")
    assert "没有新满五十年党龄的党员" in jie.open("/lists/fifty-years")
    assert "没有党员过政治生日" in jie.open("/lists/party-birthdays?month=2")
    assert "没有这样的党员" in jie.open("/lists/to-visit?which=high")
    lin.open("/lists/probation?unit=-99999999999999999999")
    lin.open("/lists/party-birthdays?unit=99999999999999999999&month=13")


def test_who_keeps_a_branch_is_told_of_ending_probations(crowd, visitor, in_db):
    in_db(lambda: probationer("莫满", str(today() - timedelta(days=400)), short="东一"))
    title = "名预备党员预备期将满或已满"
    logins = ["jie", "feng", "wen", "liang", "lin", "hebo", "chen"]
    assert [login for login in logins if title in visitor(login).open("/")] == logins[:3]
    undated = {"short": "东一", "joined": "", "confirmed": ""}
    in_db(lambda: enter(enrol("莫延", **undated), FactKind.PROBATION_EXTENDED, "2026-01-01", "2026-12-01"))
    page = visitor("liang").open("/lists/probation")
    assert "莫满" in page
    assert "facts/new/confirmed" not in page, "a reviewer reads it"


def test_who_keeps_a_branch_is_told_of_a_post_whose_holder_died(visitor, in_db):
    in_db(lambda: enter(member("李丽华"), FactKind.DIED, str(today())))
    assert ["还登记着宣传委员" in visitor(login).open("/") for login in ("feng", "jie")] == [True, False]


def test_members_are_sorted_as_the_office_chose_just_now(visitor, in_db):
    lin = visitor("lin")

    def names():
        return re.findall(r'<a href="/members/\d+">(\w+)</a>', lin.open("/members").html)

    by_strokes = names()
    in_db(
        lambda: change_rule(
            NAME_ORDER, "pinyin", today(), source="办公室", reason="试", drawn_from=0, by=account("lin"), at=now()
        )
    )
    assert names() != by_strokes
    assert sorted(names()) == sorted(by_strokes)
