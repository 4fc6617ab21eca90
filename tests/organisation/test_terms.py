"""Terms of committees, and the elections that are due."""

from datetime import date, timedelta

import pytest

from tests.cast import unit
from tests.organisation.conftest import BASIS, branch
from xiqiao.core.clock import today
from xiqiao.core.dates import later
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.terms import announced_until, begin_term, present_term, terms_due, terms_of


def due(until):
    return [place.short_name for _, place in db.session.execute(terms_due(until))]


def test_villages_have_five_years_and_others_three(office):
    for short, due_on in (("樵东村", date(2031, 3, 2)), ("东一", date(2031, 3, 2)), ("机关一支部", date(2029, 3, 2))):
        place = unit(short)
        begin_term(place, began_on=date(2026, 3, 2), due_on=None, basis=BASIS, by=office)
        assert present_term(place.id, today()).due_on == due_on


def test_a_new_term_ends_the_one_before_the_day_before(office):
    new_branch = branch("机关二支部", "西樵镇", UnitKind.ORGAN_BRANCH)
    begin_term(new_branch, began_on=date(2023, 3, 1), due_on=None, basis=BASIS, by=office)
    begin_term(new_branch, began_on=date(2026, 3, 10), due_on=None, basis=BASIS, by=office)
    assert [(term.ended_on, term.basis) for term in terms_of(new_branch.id)] == [
        (None, BASIS),
        (date(2026, 3, 9), BASIS),
    ]
    assert [present_term(new_branch.id, date(2026, 3, day)).began_on.year for day in (9, 10)] == [2023, 2026]
    for began_on, due_on, sentence in [
        (date(2026, 3, 10), None, "上一届"),
        (date(2026, 4, 1), date(2026, 4, 1), "届满日期"),
        (later(today(), months=3) + timedelta(days=1), None, "最早提前"),
    ]:
        with pytest.raises(RuleBroken, match=sentence):
            begin_term(new_branch, began_on=began_on, due_on=due_on, basis=BASIS, by=office)
    begin_term(new_branch, began_on=later(today(), months=3), due_on=None, basis=BASIS, by=office)
    assert "机关二支部" not in due(date(2029, 3, 10))


def test_an_election_is_announced_half_a_year_before_and_when_overdue(office):
    new_branch = branch("机关二支部", "西樵镇", UnitKind.ORGAN_BRANCH)
    begin_term(new_branch, began_on=date(2023, 3, 1), due_on=date(2026, 9, 1), basis=BASIS, by=office)
    days = date(2026, 2, 28), date(2026, 3, 1), date(2027, 1, 1)
    assert [due(announced_until(day)) for day in days] == [[], ["机关二支部"], ["机关二支部", "机关一支部"]]
    terms_of(new_branch.id)[0].ended_on = date(2026, 1, 1)
    assert present_term(new_branch.id, date(2026, 1, 2)) is None
