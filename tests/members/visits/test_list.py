"""The list of 走访慰问: its filter by unit, and the cancelling of ticked plans."""

import pytest
from sqlalchemy import select

from tests.support.cast import member, person, unit
from tests.support.undo import assert_undo_restores
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.members.models import Visit
from xiqiao.members.visits.actions import plan_visit, withdraw_visits
from xiqiao.members.visits.queries import open_visits

#: Two members of 樵东村, and one of 樵西村. Their visits have the ids 1 to 3.
NAMES = ("关树根", "潘秀珍", "邓建业")
CANCEL = {"act": "withdraw"}


@pytest.fixture(autouse=True)
def plans(in_db):
    with in_db:
        for name in NAMES[1:]:  # the cast has the first
            plan_visit(member(name), "春节慰问", today(), by=person("lin"))


@pytest.fixture
def of_village(in_db):
    """Return the URL of the list of 樵东村."""
    return in_db(lambda: f"/visits?unit={unit('樵东村').id}")


def names_on(page):
    return [name for name in NAMES if name in page]


def test_filter_lists_one_village_and_stays_after_each_press(visitor, of_village):
    office = visitor("zhou")
    assert (names_on(office.open("/visits")), names_on(office.open(of_village))) == ([*NAMES], ["关树根", "潘秀珍"])
    assert office.fill_in(of_village, of_village, act="made", chosen="1").location == of_village
    assert "已登记走访 1 人" in office.open(of_village)
    assert names_on(office.open(f"{of_village}&open_only=y")) == ["潘秀珍"]
    assert office.fill_in(of_village, of_village, chosen="2", **CANCEL).location == of_village
    assert names_on(office.open(of_village)) == ["关树根"]


def test_filter_shows_no_visit_of_a_village_that_the_reader_may_not_see(visitor, of_village):
    assert names_on(visitor("jie").open(of_village)) == ["邓建业"]


def test_cancelling_needs_no_visitor_and_is_undone_as_a_whole(visitor):
    office = visitor("zhou")
    values = {"chosen": ["1", "3"], "made_on": "", "made_by": "", **CANCEL}
    assert_undo_restores("members.visits.views._withdraw_ticked", office, lambda: office.fill_in("/visits", **values))


def test_cancelling_spares_made_visits_and_those_of_other_units(visitor, stored):
    clerk = visitor("feng")
    clerk.fill_in("/visits/1")
    clerk.post("/visits", status=303, chosen=["1", "2", "3"], **CANCEL)
    assert "已取消 1 项走访安排" in clerk.open("/visits")
    assert "请勾选还没有登记的" in clerk.post("/visits", status=409, chosen=["1", "3"], **CANCEL)
    assert stored(select(Visit.id).order_by(Visit.id)) == [1, 3]


def test_action_cancels_only_the_plans_that_the_person_may_keep(context):
    visits = db.session.scalars(open_visits(person("lin"))).all()
    assert withdraw_visits(visits, by=person("jie")) == 1
    assert sorted(db.session.scalars(select(Visit.id))) == [1, 2]
