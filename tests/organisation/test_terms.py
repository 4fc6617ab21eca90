"""Terms of committees, and the elections that are due."""

from datetime import date, timedelta

import pytest

from tests.members.people import assert_refused
from tests.organisation.helpers import BASIS, branch, elect, names
from tests.rulebook.rules import set_rule
from tests.support.cast import unit
from tests.support.log import logged
from xiqiao.core.clock import today
from xiqiao.core.dates import later
from xiqiao.core.db import db
from xiqiao.organisation.models import Ending, UnitKind
from xiqiao.organisation.settings import TERM_YEARS
from xiqiao.organisation.terms import announced_until, delete_term, present_term, terms_due, terms_of

pytestmark = pytest.mark.usefixtures("context")
MARCH = date(2026, 3, 10)


def due(until):
    return names(place for _, place in db.session.execute(terms_due(until)))


def test_committee_term_length_follows_the_rule_for_the_unit_on_election_day(office):
    set_rule(TERM_YEARS, 4, date(2026, 3, 11))
    places = ["樵东村", "樵园社区", "东一", "樵园花园", "机关一支部"]
    assert [elect(unit(short), MARCH).due_on for short in places] == [date(2031, 3, 10)] * 4 + [date(2029, 3, 10)]
    assert logged("unit.term_began")[-1] == (
        f"{office.name}登记了 中共西樵镇机关第一支部委员会 新一届，2026年3月10日 至 2029年3月10日：{BASIS}"
    )


def test_previous_term_ends_the_day_before_the_new_term_begins():
    place = branch("西二")
    first, second = elect(place, date(2023, 3, 1)), elect(place, MARCH)
    assert (first.ended_on, second.ended_on, second.basis) == (date(2026, 3, 9), None, BASIS)
    assert [present_term(place.id, day) for day in (first.ended_on, MARCH)] == [first, second]
    assert_refused("上一届（2026年3月10日）", elect, place, MARCH)
    assert_refused("届满日期", elect, place, today(), today())
    last_day = later(today(), months=3)
    assert_refused("最早提前 3 个月", elect, place, last_day + timedelta(days=1))
    third = elect(place, last_day)
    assert "西二" not in due(second.due_on)
    other = elect(unit("西一"), MARCH)
    delete_term(place.id, MARCH)
    assert (terms_of(place.id), present_term(place.id, MARCH)) == ([third, first], None)
    assert other in terms_of(other.unit_id)


def test_election_reminder_starts_six_months_ahead_and_stays_while_overdue():
    for short in ("机关二支部", "已撤销"):
        elect(place := branch(short, "西樵镇", UnitKind.ORGAN_BRANCH), date(2023, 3, 1), date(2026, 9, 1))
    place.ended_on, place.ending = MARCH, Ending.DISSOLVED
    days = date(2026, 2, 28), date(2026, 3, 1), date(2027, 1, 1)
    assert [due(announced_until(day)) for day in days] == ["", "机关二支部", "机关二支部 机关一支部"]
