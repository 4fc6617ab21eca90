"""每半年 as a period of duties, and the period of a waiver."""

from datetime import date

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import select

from tests.meetings.duties.helpers import bare, begin, board, enable, final, unit_id
from tests.meetings.helpers import loaded
from tests.rulebook.rules import set_rule
from tests.support.cast import account
from tests.support.days import stop_clock
from xiqiao.core.clock import at_minute, now
from xiqiao.core.db import db
from xiqiao.meetings.duties.actions import unwaive_duty, waive_duties
from xiqiao.meetings.duties.models import Waiver
from xiqiao.meetings.duties.periods import Period
from xiqiao.meetings.settings import FREQUENCIES
from xiqiao.operations.schema import MIGRATIONS
from xiqiao.rulebook.queries import timeline

LAST_YEAR, NEW_YEAR = date(2026, 1, 1), date(2027, 1, 1)


def table(rhythm, kind="party_lecture"):
    return [[kind, rhythm, 1, "branches", "镇"]]


def duties(since, kind="party_lecture"):
    return [duty for duty in board(shown=Period(since, 12)).duties if duty.rule.kind_key == kind]


def states(since, today, kind="party_lecture"):
    return [f"{duty.period.label} {duty.state(today).name} {duty.deadline(today)}" for duty in duties(since, kind)]


@pytest.fixture(autouse=True)
def branch(in_db):
    with in_db:
        bare()
        begin(LAST_YEAR)
        enable("东一")


def test_first_half_is_overdue_on_1_july_and_earlier_periods_keep_their_result(visitor, in_db, monkeypatch):
    july = date(2027, 7, 1)
    with in_db:
        final("东一", date(2026, 5, 6), "party_lecture")
        before = states(LAST_YEAR, july)
        set_rule(FREQUENCIES, table("half_year"), NEW_YEAR)
    assert in_db(lambda: states(LAST_YEAR, july)) == before
    assert in_db(lambda: states(NEW_YEAR, july)) == ["2027年上半年 LATE 2027-06-30", "2027年下半年 OPEN 2027-12-31"]
    stop_clock(monkeypatch, at_minute(july, 600))
    key = unit_id(in_db, "东一")
    for login, path in [
        ("zhou", f"/duties/{key}?year=2027"),
        ("zhou", f"/duties/{key}?year=2027&quarter=2"),
        ("zhou", "/duties/1?year=2027"),
        ("feng", f"/meetings/books/{key}?year=2027"),
    ]:
        assert "上半年" in visitor(login).open(path).words, path


def test_only_the_life_meeting_of_the_second_half_has_grace(context):
    set_rule(FREQUENCIES, table("half_year", "life_meeting"), LAST_YEAR)
    assert [states(LAST_YEAR, today, "life_meeting") for today in (date(2027, 3, 31), date(2027, 4, 1))] == [
        ["2026年上半年 LATE 2026-06-30", f"2026年下半年 {state} 2027-03-31"] for state in ("OPEN", "LATE")
    ]
    loaded(final("东一", date(2027, 1, 15), "life_meeting").id).sitting.year = 2026
    db.session.commit()
    assert [duty.is_met for duty in duties(LAST_YEAR, "life_meeting")] == [False, True]


def test_change_to_half_years_in_april_is_refused_with_the_two_days_that_work(context):
    refusal = FREQUENCIES.kind.why_not_from(date(2027, 4, 1), table("half_year"), timeline(FREQUENCIES))
    assert refusal.endswith("请写2027年1月1日；下一期再改的，请写2027年7月1日。")


def waive(duty):
    waive_duties([duty], "防汛", by=account("zhou"), at=now())
    db.session.commit()


def waived_after(rhythm):
    set_rule(FREQUENCIES, table(rhythm), LAST_YEAR)
    db.session.commit()
    return [duty.period.label for duty in duties(LAST_YEAR) if duty.is_waived]


def test_waiver_holds_only_for_its_own_period(context):
    waive(duties(LAST_YEAR)[0])
    assert waived_after("half_year") == []
    waive(duties(LAST_YEAR)[0])
    assert (waived_after("year"), waived_after("half_year")) == ([], ["2026年上半年"])
    unwaive_duty(duties(LAST_YEAR)[0], by=account("zhou"))
    assert not duties(LAST_YEAR)[0].is_waived
    assert waived_after("quarter") == ["2026年第1季度"]


@pytest.mark.long
@pytest.mark.both_engines
def test_migration_gives_each_waiver_the_period_for_which_it_was_given(context):
    for kind in ("party_lecture", "party_day", "talk"):
        waive(duties(LAST_YEAR, kind)[0])
    waived_after("month")
    waive(duties(LAST_YEAR)[1])
    for step, revision in ((downgrade, "0162"), (upgrade, "head")):
        db.session.remove()
        step(str(MIGRATIONS), revision)
    assert db.session.scalars(select(Waiver.period_months).order_by(Waiver.id)).all() == [3, 1, 12, 1]
