"""On which days a branch had a committee, and what it owes for them."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st
from sqlalchemy import update

from tests.cast import one
from tests.meetings.conftest import unit_named
from tests.meetings.duties import YEAR, bare, board, counted, enable, grow, sit_on_committee
from tests.members.people import enrol, enter, probationer
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.committees import committee_spans, seated_on
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Member, Post, PostKind
from xiqiao.members.settings import COMMITTEE_LEAST
from xiqiao.organisation.settings import COMMITTEE_FROM
from xiqiao.rulebook.actions import change_rule


@pytest.fixture(autouse=True)
def nothing_enabled(request):
    if "context" in request.fixturenames:
        request.getfixturevalue("context")
        bare()


@pytest.mark.parametrize(("people", "months"), [(1, 0), (2, 0), (3, 12)])
def test_a_committee_is_people_and_not_posts(context, people, months):
    enable("东一")
    sit_on_committee("东一", people)
    assert len(counted(board(), "committee_meeting")) == months
    last_day = date(YEAR, 6, 30)
    db.session.execute(update(Post).values(until=last_day))
    days = [(unit_named("东一").id, last_day + timedelta(later)) for later in (0, 1)]
    assert list(seated_on(days).values()) == [people, 0]
    for name in "甲乙丙":
        post = {"unit": unit_named("东一"), "kind": PostKind.COMMITTEE_MEMBER, "since": last_day, "basis": "换届"}
        db.session.add(Post(member=enrol(f"新委{name}", short="东一"), **post))
    days.append((unit_named("东一").id, last_day - timedelta(1)))
    assert list(seated_on(days).values()) == [3, 3, people], "on the day of 换届 the new one alone"
    assert list(seated_on(days[:1]).values()) == [3]
    db.session.execute(update(Post).values(kind=PostKind.GROUP_LEADER))
    assert set(seated_on(days).values()) == {0}


@pytest.mark.parametrize(("size", "months"), [(6, 0), (7, 12)])
def test_a_branch_owes_committee_meetings_from_as_many_full_members_as_the_rule_says(context, size, months):
    enable("东二")
    sit_on_committee("东二")
    grow("东二", size)
    found = board("东二")
    assert len(counted(found, "committee_meeting", "东二")) == months
    assert len(counted(found, "members_meeting", "东二")) == 4


def months_owed():
    db.session.commit()
    return [duty.period.since.month for duty in counted(board("东二"), "committee_meeting", "东二")]


def test_the_size_of_a_branch_is_that_of_each_month(context):
    enable("东二")
    sit_on_committee("东二")
    *_, last = grow("东二", 7, since=f"{YEAR}-03-10")
    enter(last, FactKind.DIED, f"{YEAR}-09-20")
    assert months_owed() == [4, 5, 6, 7, 8]
    newcomer = probationer("麦小禾", f"{YEAR - 1}-09-01", short="东二")
    enter(newcomer, FactKind.CONFIRMED, f"{YEAR}-09-01", consent_on=date(YEAR, 10, 15))
    assert months_owed() == [4, 5, 6, 7, 8, 11, 12], "转正 counts from its approval"


@pytest.mark.both_engines
def test_a_committee_ends_with_those_who_could_sit_on_it(context):
    """Nobody entered that the post was left (纪律处分条例: 留党察看 ends it, and it does not come back afterwards)."""
    enable("东二")
    sit_on_committee("东二")
    grow("东二", 8)
    member = one(Member, name="东二委员1")
    for kind, since, until, months in (
        (FactKind.DIED, f"{YEAR}-03-20", None, [1, 2]),
        (FactKind.LEFT_PARTY, f"{YEAR}-03-20", None, [1, 2]),
        (FactKind.SUSPENDED, f"{YEAR}-03-20", f"{YEAR}-11-20", [1, 2, 12]),
        (FactKind.DISCIPLINARY_PROBATION, f"{YEAR}-01-01", f"{YEAR}-06-30", []),
        (FactKind.DISCIPLINARY_PROBATION, f"{YEAR - 1}-12-31", f"{YEAR}-10-20", [11, 12]),
    ):
        fact = enter(member, kind, since, until=until)
        assert months_owed() == months, (kind, since)
        db.session.delete(fact)
        db.session.commit()


@pytest.mark.both_engines
def test_another_rule_of_the_office_holds_from_its_day_on(context, person):
    enable("东二")
    sit_on_committee("东二")
    grow("东二", 7)
    db.session.commit()
    change_rule(
        COMMITTEE_FROM, 8, date(YEAR, 5, 1), source="办公室", reason="试", drawn_from=0, by=person("lin"), at=now()
    )
    assert months_owed() == [1, 2, 3, 4]


@given(st.lists(st.tuples(st.integers(1, 5), st.integers(0, 300), st.none() | st.integers(0, 100)), max_size=9))
def test_there_is_a_committee_on_the_days_on_which_as_many_people_held_posts_as_make_one(terms):
    start = date(YEAR, 1, 1)
    spans = [
        (who, (start + timedelta(first), None if length is None else start + timedelta(first + length)))
        for who, first, length in terms
    ]
    found = committee_spans(spans)
    for number in range(420):
        on = start + timedelta(number)
        held = len({who for who, (since, until) in spans if since <= on and (until is None or on <= until)})
        assert any(since <= on and (until is None or on <= until) for since, until in found) is (
            held >= COMMITTEE_LEAST
        )
