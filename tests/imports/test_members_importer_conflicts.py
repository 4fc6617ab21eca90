"""What would make the register wrong is a conflict: namesakes, births, dates, groups."""

from datetime import date

import pytest

from tests.cast import unit
from tests.imports.books import table
from tests.imports.conftest import import_all, member, only, outcome_of, undo
from tests.imports.staged import open_questions, reasons, staged_rows
from tests.members.people import enrol, enter
from xiqiao.core.clock import now
from xiqiao.imports.importers import WRITTEN, Action
from xiqiao.members.affiliations import transfer_member
from xiqiao.members.fact_queries import facts_of
from xiqiao.members.facts import FactKind, contradictions
from xiqiao.members.models import Sex

NAMESAKES = table("王明 男 1960-07 1985-7-1 1986-7-1 13811111111|王明 男 1972-03 1999-7-1 2000-7-1 13822222222")


def actions_of_wang(batch):
    return [action for title, action in outcome_of(batch) if title == "王明"]


def test_two_namesakes_of_a_roster_do_not_both_become_one_member(take_in, office):
    known = enrol("王明", short="东二", sex=Sex.MALE, birth=None, joined=None, confirmed=None)
    batch = take_in(only(NAMESAKES))
    assert actions_of_wang(batch) == [Action.UPDATE, Action.CONFLICT]
    assert "前面已有一行对上" in reasons(batch)
    import_all(batch, office)
    assert list(contradictions(facts_of(known.id), None)) == []
    enter(member("王明"), FactKind.AWAY, "2026-03-01")


def test_beside_a_namesake_with_a_birth_one_without_may_be_anybody(take_in, office):
    enrol("王明", short="东二", sex=Sex.MALE, birth="1972-03", joined=None, confirmed=None)
    batch = take_in(only([["王明", "男", None, None, None, "13811111111"], NAMESAKES[1]]))
    assert actions_of_wang(batch) == [Action.CONFLICT, Action.UPDATE]
    assert "还有同名的人" in reasons(batch)


def test_a_roster_completes_a_birth_that_nobody_had_entered_and_gives_it_back(take_in, office):
    enrol("王明", short="东二", birth=None)
    batch = take_in(only(table("王明 女 1960-07")))
    assert [row.changed for row in staged_rows(batch) if row.title == "王明"] == [{"出生年月": ["无", "1960-07"]}]
    import_all(batch, office)
    assert member("王明").birth.iso == "1960-07"
    undo(batch)
    assert member("王明").birth is None


@pytest.mark.parametrize(
    ("known", "given", "action"),
    [
        ("1960-07", "1960-07-15", Action.UPDATE),
        ("1960-07-15", "1960-07", Action.SAME),
        ("1960-07-15", "1960-07-16", Action.UPDATE),
    ],
)
def test_a_day_completes_a_month_and_a_month_does_not_replace_a_day(take_in, known, given, action):
    enrol("王明", short="东二", birth=known)
    batch = take_in(only([["王明", "女", given]]))
    assert actions_of_wang(batch) == [action]


def test_a_birth_that_would_make_a_twin_is_a_conflict(take_in):
    enrol("王明", short="西一", birth="1960-07")
    twin = enrol("王明某", short="东二", birth=None)
    twin.name = "王明"
    assert "有几个同名的人" in reasons(take_in(only([["王明", "女", "1960-07"]])))


def test_dates_that_cannot_be_are_conflicts_for_the_known_and_the_new(take_in):
    for row, sentence in {
        "谭永福 男 1970-03 2024-7-1 2001-7-1": "早于入党日期",
        "谭永福 男 1970-03 1960-7-1": "早于出生年月",
        "张新 男 2090-07 2105-7-1 2106-7-1": "出生年月在今天以后",
        "张新 男 1990-07 2105-7-1": "入党日期在今天以后",
        "谭永福 男 1970-03 _ 2105-7-1": "转正日期在今天以后",
    }.items():
        batch = take_in(only(table(row)))
        assert sentence in reasons(batch)
        assert not {action for _, action in outcome_of(batch)} & set(WRITTEN)


def test_a_list_of_last_year_brings_nobody_back_and_asks_nothing_of_them(take_in):
    rows = table("王一 男 1950-01 1985-7-1 _ _|王二 男 1960-01 1985-7-1 _ _")
    dead, moved = (enrol(name, short="东二", birth=birth) for name, _, birth, *_ in rows)
    enter(dead, FactKind.DIED, "2026-03-01")
    transfer_member(moved, unit("西一"), since=date(2026, 3, 1), basis="介绍信", by=None, at=now())
    batch = take_in(only(rows))
    assert open_questions(batch) == []
    assert [action for title, action in outcome_of(batch) if title in ("王一", "王二")] == [Action.CONFLICT] * 2
    assert "系统里这个人已去世。" in reasons(batch)
    assert "转过来了的，请办理转接" in reasons(batch)
    assert "王一" not in dict(outcome_of(take_in(only(NAMESAKES)))), "the dead are not missing from a list"
