"""A roster with an earlier day moves back the start of a branch's first members."""

from datetime import date, datetime

import pytest
from sqlalchemy import select

from tests.imports.books import book
from tests.imports.staged import answered_page, confirmed_page, uploaded
from tests.meetings.helpers import kinds_of
from tests.members.people import appoint, enrol, transfer
from tests.organisation.helpers import branch, change, group_of
from tests.support.cast import account, member, unit
from tests.support.days import stop_clock
from xiqiao.core.clock import SHANGHAI, now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.attendance.rolls import call_roll
from xiqiao.meetings.yearbook.member_figures import member_figures
from xiqiao.members.corrections.actions import correct_fact
from xiqiao.members.facts import FactKind, valid_facts
from xiqiao.members.models import Fact, PostKind
from xiqiao.members.posts.actions import leave_post, withdraw_post
from xiqiao.members.register.fact_actions import copy_of
from xiqiao.members.register.fact_queries import facts_of

NEW_YEAR, LAST_YEAR, MEETING_DAY = date(2027, 1, 1), date(2026, 1, 1), date(2026, 3, 5)
ROWS = {
    "田启明": "男 1960.03 岩门 1985.07.01 1986.07.01 一组",
    "岑国栋": "男 1968.04 岩门 1995.07.01 1996.07.01 一组",
    "莫丽华": "女 1975.09 岩门 2001.07.01 2002.07.01 一组",
    "邓小满": "女 1999.02 岩门 2026.06.30 预备 一组",
    "骆新来": "男 1980.08 岩门 2005.07.01 2006.07.01 一组",
    "祁东来": "男 1981.08 东一 2005.07.01 2006.07.01 第一小组",
}
FIRST = ("田启明", "岑国栋", "莫丽华", "邓小满")


def roster(*names, rows=ROWS):
    lines = (f"{name} {rows[name]}" for name in names)
    return book("|".join(["姓名 性别 出生年月 所在支部 入党时间 转正时间 党小组", *lines]), "Sheet1")


@pytest.fixture
def office(visitor, in_db, monkeypatch):
    """The office on 5 January, after it has imported the first roster of 岩门 with the proposed day."""
    stop_clock(monkeypatch, datetime(2027, 1, 5, 9, tzinfo=SHANGHAI))
    with in_db:
        group_of(branch("岩门"), "一组")
    person = visitor("lin")
    confirmed_page(person, uploaded(person, roster(*FIRST)))
    return person


def imported(office, *names, on=LAST_YEAR):
    """Import these people with this day, and return the URL of the batch and the words of its preview."""
    path = uploaded(office, roster(*names), day=str(on))
    words = office.open(path).words
    confirmed_page(office, path)
    return path, words


def starts(*names, kind=FactKind.AFFILIATION):
    return [min(fact.since for fact in valid_facts(facts_of(member(name).id), kind)) for name in names]


def figures():
    place = unit("岩门")
    by_year = {year: member_figures((place.path,), date(year, 1, 1), date(year, 12, 31)) for year in (2026, 2027)}
    return {year: {name: n for (key, name), n in counts.items() if key == place.id} for year, counts in by_year.items()}


def refusal(short="岩门", kind="party_day", on=MEETING_DAY):
    with pytest.raises(RuleBroken) as error:
        call_roll(unit(short), kinds_of(kind), on)
    return error.value.sentence


@pytest.mark.both_engines
def test_first_members_and_their_groups_move_back_but_not_before_joining(office, in_db):
    assert "名册里的人从2027年1月1日起才在支部，请党建办把“名册日期”" in in_db(refusal)
    assert "名册日期" in in_db(lambda: refusal("一组", "group_meeting"))
    _, preview = imported(office, "田启明", "岑国栋", "邓小满")
    for words in (
        "2 人，在支部的起始日期从2027年1月1日提前到2026年1月1日。",
        "1 人，在支部的起始日期从2027年1月1日提前到入党那天。",
        "岩门的莫丽华没有提前，仍从2027年1月1日起。",
        "包括批评意见",
    ):
        assert words in preview
    with in_db:
        expected = [LAST_YEAR, LAST_YEAR, NEW_YEAR, date(2026, 6, 30)]
        assert starts(*FIRST) == starts(*FIRST, kind=FactKind.GROUP) == expected
        assert {line.name for line in call_roll(unit("岩门"), [], MEETING_DAY)} == {"田启明", "岑国栋"}
        assert figures() == {2026: {"members": 3, "admitted": 1}, 2027: {"members": 4}}
    imported(office, *FIRST)
    assert in_db(lambda: starts("莫丽华")) == [LAST_YEAR], "whoever was left out can follow"


def test_nobody_moves_before_the_establishment_of_the_branch(office, in_db):
    founded_on = date(2026, 5, 1)
    in_db(lambda: change(unit("岩门"), founded_on=founded_on))
    assert "名册日期" not in in_db(refusal)
    imported(office, *FIRST)
    assert in_db(lambda: starts("田启明", "邓小满")) == [founded_on, date(2026, 6, 30)]


def test_later_newcomers_transfers_and_corrected_starts_stay(office, in_db):
    confirmed_page(office, uploaded(office, roster("骆新来", "祁东来")))
    with in_db:
        transfer(member("岑国栋"), "东一", days=1)
        [stay] = valid_facts(facts_of(member("莫丽华").id), FactKind.AFFILIATION)
        correction = copy_of(stay, since=date(2026, 9, 1), until=None, by=None, at=now())
        correct_fact(member("莫丽华"), stay, correction, "九月转来", by=account("lin"), at=now())
    _, preview = imported(office, *ROWS)
    assert "岩门的莫丽华没有提前，仍从2026年9月1日起。岩门的岑国栋没有提前，仍从2027年1月1日起。" in preview
    assert in_db(lambda: starts("田启明", "岑国栋", "莫丽华", "骆新来", "祁东来")) == [
        LAST_YEAR,
        NEW_YEAR,
        date(2026, 9, 1),
        *[date(2027, 1, 5)] * 2,
    ]


def test_leaver_who_was_entered_by_hand_does_not_keep_the_first_members_from_moving(office, in_db):
    in_db(lambda: enrol("顾已走", short="岩门", since="2020-01-01").id)
    imported(office, *FIRST)
    assert in_db(figures) == {2026: {"members": 5, "admitted": 1}, 2027: {"members": 5}}


def test_proposed_day_moves_nobody_until_it_is_changed_in_the_preview(office, in_db, monkeypatch):
    assert "系统里都有了" in office.open(uploaded(office, roster(*FIRST)))
    path = uploaded(office, roster(*FIRST, "骆新来"), day=str(LAST_YEAR), proposed_day=str(LAST_YEAR))
    assert "提前" not in office.open(path), "like a list that has waited since last year"
    assert "提前到2026年2月1日" in answered_page(office, path, day="2026-02-01")


def test_row_that_also_changes_the_group_moves_the_new_group_back(office, in_db):
    group_id = in_db(lambda: group_of(unit("岩门"), "二组").id)
    content = roster("田启明", rows={"田启明": ROWS["田启明"].replace("一组", "二组")})
    confirmed_page(office, uploaded(office, content, day=str(LAST_YEAR)))
    with in_db:
        groups = valid_facts(facts_of(member("田启明").id), FactKind.GROUP)
        assert [(fact.unit_id, fact.since) for fact in groups] == [(group_id, LAST_YEAR)]


@pytest.mark.both_engines
def test_roll_back_restores_starts_and_figures_and_allows_another_import(office, in_db):
    def state():
        facts = select(Fact.member_id, Fact.kind, Fact.unit_id, Fact.since).where(Fact.superseded_at.is_(None))
        return set(db.session.execute(facts)), figures()

    before = in_db(state)
    path, _ = imported(office, *FIRST, "骆新来")
    assert in_db(figures) == {2026: {"members": 5, "admitted": 1}, 2027: {"members": 5}}
    office.fill_in(f"{path}/roll-back")
    assert in_db(state) == before
    imported(office, *FIRST, on=date(2026, 3, 1))
    assert in_db(lambda: starts("田启明")) == [date(2026, 3, 1)]


def test_refusal_names_only_the_dates_that_are_its_cause(office, in_db):
    def causes(**meeting):
        return [label for label in ("名册日期", "任职日期", "登记职务") if label in refusal(**meeting)]

    with in_db:
        assert causes(short="东一", on=date(1930, 1, 1)) == causes(on=date(1980, 1, 1)) == ["登记职务"]
        assert causes(kind="committee_meeting") == ["名册日期", "登记职务"]
        appoint(member("田启明"), PostKind.SECRETARY, since="2026-07-01", short="岩门")
        assert causes(kind="committee_meeting") == ["名册日期", "任职日期"]
        assert causes(kind="committee_meeting", on=date(2026, 7, 1)) == ["名册日期"]
    imported(office, *FIRST)
    with in_db:
        assert causes(kind="committee_meeting") == ["任职日期"]
        assert [line.name for line in call_roll(unit("岩门"), kinds_of("committee_meeting"), date(2026, 7, 1))] == [
            "田启明"
        ]


def test_last_years_secretary_is_registered_after_the_present_post_is_withdrawn(office, in_db):
    imported(office, *FIRST)
    with in_db:
        present = appoint(member("田启明"), PostKind.SECRETARY, since="2026-07-01", short="岩门")
        db.session.flush()
        withdraw_post(present, by=account("lin"))
        former = appoint(member("岑国栋"), PostKind.SECRETARY, since="2021-07-01", short="岩门")
        leave_post(former, until=date(2026, 6, 30), basis="换届", by=None)
        appoint(member("田启明"), PostKind.SECRETARY, since="2026-07-01", short="岩门")
        assert [line.name for line in call_roll(unit("岩门"), kinds_of("committee_meeting"), MEETING_DAY)] == ["岑国栋"]
