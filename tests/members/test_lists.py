"""预备期将满, 光荣在党50年候选, 政治生日, 高龄和需走访: the members on each list, and their order."""

from datetime import date

import pytest
from sqlalchemy import select

from tests.cast import unit
from tests.members.people import enrol, enter, partial, probationer
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.members.affiliations import transfer_member
from xiqiao.members.dated_conditions import is_full, is_in_party
from xiqiao.members.fact_queries import facts_of
from xiqiao.members.facts import FactKind as K
from xiqiao.members.lists import (
    filtered_members,
    medal_candidates,
    on_probation,
    party_birthdays,
    probations_ending,
    units_to_choose,
)
from xiqiao.members.models import Member
from xiqiao.members.party_age import how_counted
from xiqiao.members.visit_queries import members_to_visit, visit_days_of
from xiqiao.members.visits import make_visit, plan_visit

EVERYBODY = select(Member).order_by(Member.id)
D = date.fromisoformat


def names(rows):
    return [member.name for member in db.session.scalars(rows).unique() if member.name.startswith("莫")]


def ending(on):
    """Who is on the list of that day, and when the 预备期 ends."""
    probations = probations_ending(on_probation(EVERYBODY), D(on))
    return {probation.member.name: probation.ends for probation in probations if probation.member.name.startswith("莫")}


@pytest.mark.both_engines
def test_probation_is_announced_thirty_days_before_it_ends_and_until_it_is_settled(context):
    for joined, on, ends in [
        ("2025-07-31", "2026-07-01", "2026-07-31"),  # 30 days before
        ("2025-08-01", "2026-07-01", None),  # 31 days before
        ("2025-07", "2026-06-01", "2026-07-01"),  # counted from the first of the month
        ("2024-02-29", "2025-02-28", "2025-02-28"),
    ]:
        probationer(f"莫{joined}", joined)
        assert ending(on).get(f"莫{joined}") == (ends and D(ends)), joined


def test_the_longest_overdue_come_first_and_who_is_settled_is_gone(context):
    enrol("莫无日", joined="", confirmed="", birth="1999-01")
    probationer("莫乙", "2025-07-10")
    probationer("莫甲", "2025-05-01")
    enter(probationer("莫丙", "2025-05-02"), K.CONFIRMED, "2026-05-02")
    enter(probationer("莫丁", "2025-05-03"), K.DIED, "2026-05-02")
    enter(probationer("莫延", "2025-06-01"), K.PROBATION_EXTENDED, "2026-06-01", until="2026-12-01")
    assert list(ending("2026-07-01")) == ["莫甲", "莫乙", "莫无日"]
    assert "莫延" not in ending("2026-10-31")
    assert ending("2026-11-01")["莫延"] == D("2026-12-01")


def test_queries_count_joining_and_confirmation_from_their_days(context):
    for name, since, decision in [
        ("莫甲", "14", {}),
        ("莫乙", "15", {"consent_on": 14}),
        ("莫丙", "15", {"approval_on": 14}),
        ("莫丁", "15", {}),
        ("莫戊", "10", {"consent_on": 14, "approval_on": 15}),
        ("莫己", "16", {"consent_on": 1}),
    ]:
        confirmation = facts_of(enrol(name, confirmed=f"2026-06-{since}").id)[-1]
        for column, day in decision.items():
            setattr(confirmation, column, date(2026, 6, day))
    for at_meeting, count in ((False, 5), (True, 3)):
        full = names(EVERYBODY.where(is_full(D("2026-06-15"), at_meeting=at_meeting)))
        assert full == names(EVERYBODY)[:count]
    assert [len(names(EVERYBODY.where(is_in_party(D(on))))) for on in ("2010-06-30", "2010-07-01")] == [0, 6]


#: When somebody joined and was confirmed, and the year in which that is fifty years ago.
CANDIDATES = [
    ("1976-07-01", "", 2026), ("1976-07-02", "", 2027), ("1976-07", "", 2026), ("1976-06", "", 2026),
    ("1975-07-01", "", 2025), ("1975-07-02", "", 2026), ("1975-12-31", "", 2026), ("1977-08-11", "", 2028),
    ("1965-03-01", "1966-03-01", 2016), ("1977-08-12", "1978-08-12", 2029), ("1977-08", "", 2028),
    ("1977-08", "1978-08", 2029),
]  # fmt: skip


@pytest.mark.both_engines
def test_candidates_are_listed_in_their_year_and_not_before_nor_twice(context):
    people = {f"莫{number}": case for number, case in zip("甲乙丙丁戊己庚辛壬癸子丑", CANDIDATES, strict=True)}
    for name, (joined, confirmed, _) in people.items():
        enrol(name, birth="1945-01", joined=joined, confirmed=confirmed)
    new = {each: names(medal_candidates(EVERYBODY, each, with_earlier=False)) for each in range(2015, 2031)}
    with_earlier = {each: names(medal_candidates(EVERYBODY, each, with_earlier=True)) for each in range(2020, 2031)}
    for name, (*case, year) in people.items():
        years = [each for each, names_found in new.items() if name in names_found]
        assert years == ([year] if year >= 2020 else []), case  # before 2020 there is no 组织关系 here
        years = [each for each, names_found in with_earlier.items() if name in names_found]
        assert years == [*range(max(year, 2020), 2031)], case


def test_a_candidate_is_alive_in_the_party_and_here_on_the_first_of_july(context):
    old = {"birth": "1945-01", "joined": "1976-01-01", "confirmed": ""}
    for kind, since, is_listed in [
        (K.DIED, "2026-07-01", False),
        (K.DIED, "2026-07-02", True),
        (K.LEFT_PARTY, "2026-07-01", False),
        (K.SUSPENDED, "2026-06-01", False),
        (K.AWAY, "2026-06-01", True),
    ]:
        name = f"莫{kind.value}{since}"
        enter(enrol(name, **old), kind, since)
        assert (name in names(medal_candidates(EVERYBODY, 2026, with_earlier=False))) is is_listed, name
    gone = enrol("莫走", **old)
    transfer_member(gone, None, since=D("2026-06-01"), destination="顺德", basis="介绍信", by=None, at=now())
    assert "莫走" not in names(medal_candidates(EVERYBODY, 2026, with_earlier=False))


@pytest.mark.parametrize(
    ("joined", "confirmed", "words"),
    [
        ("1971-10-01", "", "1971年10月1日入党（九大、十大党章）"),
        ("1971-10", "1972-10", "约1971年10月入党（九大、十大党章）"),
        ("1971-10-01", "1971-10-01", "1971年10月1日入党（九大、十大党章）"),
        ("1965-01", "1966-01", "约1966年1月转正（八大党章）"),
        ("1965-01", "1965-01", "约1965年1月转正"),
        ("1977-08", "1978-08", "约1978年8月转正"),
        ("", "1970-05-01", "没有入党日期，按1970年5月1日转正算"),
        ("2026-01-01", "", "尚无党龄"),
    ],
)
def test_it_is_said_how_the_date_was_reached(joined, confirmed, words):
    assert how_counted(partial(joined), partial(confirmed)).startswith(words)


@pytest.mark.both_engines
def test_party_birthdays_of_a_month_by_the_day_and_last_those_of_an_unknown_day(context):
    for name, joined in (("莫末", "1999-03-31"), ("莫约", "1998-03"), ("莫初", "2001-03-01"), ("莫别", "2001-04-01")):
        enrol(name, joined=joined, confirmed="", since="2020-01-01", birth="1970-01")
    enter(enrol("莫亡", joined="2001-03-05", confirmed="", birth="1970-01"), K.DIED, "2026-01-01")
    assert names(party_birthdays(EVERYBODY, 3)) == ["莫初", "莫末", "莫约"]


#: Birth, joining, and whether somebody is on the list of all, of the very old, and of those of many years in the Party.
OLD = [
    ("1956-07-01", "2000-01-01", True, False, False), ("1956-07-02", "2000-01-01", False, False, False),
    ("1956-07", "2000-01-01", True, False, False), ("1946-07-01", "2000-01-01", True, True, False),
    ("1957-01-01", "1976-07-01", True, False, True), ("1957-01-01", "1976-07-02", False, False, False),
    ("", "2000-01-01", False, False, False), ("", "1976-07-01", True, False, True),
]  # fmt: skip


@pytest.mark.both_engines
def test_the_old_and_those_of_many_years_in_the_party_are_to_visit(context):
    people = {f"莫{number}": case for number, case in zip("甲乙丙丁戊己庚辛", OLD, strict=True)}
    for name, (birth, joined, *_) in people.items():
        enrol(name, birth=birth, joined=joined, confirmed="" if joined < "1977" else "2001-01-01")
    lists = [names(members_to_visit(EVERYBODY, D("2026-07-01"), which)) for which in ("", "high", "party")]
    for name, (*case, all_, high, party) in people.items():
        assert [name in names_found for names_found in lists] == [all_, high, party], case


@pytest.mark.both_engines
def test_whoever_was_not_visited_this_year_comes_first(context, person):
    office = person("lin")
    people = {
        name: enrol(name, birth="1940-01", joined="1990-01-01", confirmed="1991-01-01")
        for name in ("莫甲", "莫乙", "莫丙")
    }
    enter(enrol("莫亡", birth="1940-01"), K.DIED, "2026-01-01")
    for name, day in (("莫丙", "2026-01-01"), ("莫乙", "2025-12-31")):
        visit = plan_visit(people[name], "慰问", D(day), by=office)
        make_visit(visit, made_on=D(day), made_by="梁", note="腿脚不便", drawn_from=1, by=office)
    plan_visit(people["莫甲"], "慰问", D("2027-01-05"), by=office)
    assert names(members_to_visit(EVERYBODY, D("2026-07-01"))) == ["莫乙", "莫甲", "莫丙"]
    visits = {name: visit_days_of([member]).get(member.id) for name, member in people.items()}
    assert (visits["莫乙"].last, visits["莫乙"].planned) == (D("2025-12-31"), None)
    assert (visits["莫甲"].last, visits["莫甲"].planned) == (None, D("2027-01-05"))


@pytest.mark.both_engines
def test_a_list_holds_only_those_whom_the_person_may_see(context, person):
    enrol("莫东", short="东一")
    enrol("莫西", short="西一")
    for login, short, expected in [
        ("lin", None, {"莫东", "莫西"}),
        ("lin", "樵东村", {"莫东"}),
        ("lin", "西一", {"莫西"}),
        ("liang", None, {"莫东"}),
        ("liang", "樵西村", set()),
        ("feng", None, {"莫东"}),
        ("jie", None, {"莫西"}),
        ("gu", None, set()),
        ("ji", None, set()),
    ]:
        members = filtered_members(person(login), unit(short) if short else None)
        assert {*names(members)} == expected, (login, short)


def test_a_list_can_be_narrowed_to_units_of_ones_own(context, person):
    for login, chosen, offered, not_offered in [
        ("lin", None, {"樵东村", "机关一支部"}, {"东一", "党建办", "西樵镇"}),
        ("lin", "樵东村", {"樵东村", "东一", "东二", "樵西村"}, {"第一小组"}),
        ("lin", "东一", {"东一"}, {"东二"}),
        ("liang", None, {"东一", "东二"}, {"西一"}),
        ("liang", "樵西村", {"东一", "东二"}, {"樵西村", "西一"}),
        ("feng", None, set(), {"东一", "第一小组"}),
        ("gu", "樵东村", set(), {"樵东村"}),
    ]:
        short_names = {
            place.short_name for place in units_to_choose(person(login), unit(chosen).id if chosen else 0).values()
        }
        assert offered <= short_names, (login, chosen)
        assert not short_names & not_offered, (login, chosen)
