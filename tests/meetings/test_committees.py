"""On which days a branch had a committee, and what it owes for them."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st
from sqlalchemy import select, update

from tests.cast import member, unit
from tests.meetings.duties import YEAR, bare, board, counted, enable, grow, sit_on_committee
from tests.members.people import enrol, enter, probationer
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.committees import committee_spans, committees, seated_on
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact, Post, PostKind
from xiqiao.organisation.models import Unit
from xiqiao.organisation.settings import COMMITTEE_FROM
from xiqiao.rulebook.actions import change_rule

DAY = date(YEAR, 6, 30)


@pytest.fixture
def branch(context):
    """东二 has a committee of three from New Year; in 东一 two people hold the three posts."""
    bare()
    enable("东二")
    sit_on_committee("东二")
    sit_on_committee("东一", 2)
    return unit("东二")


def committee_days(first=date(YEAR, 1, 1), last=date(YEAR, 12, 31)):
    (spans,) = committees(select(Unit.id).filter_by(short_name="东二"), (first, last)).values()
    return " ".join(f"{since:%m%d}-{until:%m%d}" for since, until in spans)


def void(fact):
    fact.superseded_at, fact.superseded_reason = now(), "记错了"


def test_a_committee_is_people_and_not_posts_and_on_the_day_of_换届_the_new_one(branch):
    db.session.execute(update(Post).values(until=DAY))
    before, on, after = ((branch.id, DAY + timedelta(later)) for later in (-1, 0, 1))
    assert list(seated_on([on, after, (unit("东一").id, DAY)]).values()) == [3, 0, 2]
    for name, until in (("甲", None), ("乙", DAY)):
        post = {"kind": PostKind.COMMITTEE_MEMBER, "since": DAY, "until": until, "basis": "换届"}
        db.session.add(Post(member=enrol(f"新委{name}", short="东二"), unit=branch, **post))
    assert seated_on([on, after, before]) == {before: 3, on: 2, after: 1}
    assert seated_on([on]) == {on: 2}
    db.session.execute(update(Post).filter_by(member_id=member("东二委员1").id).values(until=None))
    assert seated_on([on]) == {on: 3}, "a term that goes on counts beside the new ones"
    db.session.execute(update(Post).values(kind=PostKind.GROUP_LEADER))
    assert seated_on([on]) == {on: 0}


def test_a_branch_owes_committee_meetings_in_the_months_in_which_it_had_seven_full_members(branch):
    def months_owed():
        db.session.commit()
        return [duty.period.since.month for duty in counted(board("东二"), "committee_meeting", "东二")]

    *_, last = grow("东二", 7, since=f"{YEAR}-03-10")
    death = enter(last, FactKind.DIED, f"{YEAR}-09-20")
    newcomer = probationer("麦小禾", f"{YEAR - 1}-09-01", short="东二")
    assert months_owed() == [4, 5, 6, 7, 8]
    assert len(counted(board("东二"), "members_meeting", "东二")) == 4
    confirmation = enter(newcomer, FactKind.CONFIRMED, f"{YEAR}-09-01", consent_on=date(YEAR, 10, 15))
    assert committee_days() == "0310-0919 1015-1231", "转正 counts from its approval"
    void(confirmation)
    enter(newcomer, FactKind.CONFIRMED, f"{YEAR}-10-01").consent_on = None
    assert committee_days() == "0310-0919 1001-1231"
    affiliation = update(Fact).filter_by(member_id=newcomer.id, kind=FactKind.AFFILIATION)
    db.session.execute(affiliation.values(until=date(YEAR, 10, 1)))
    assert committee_days() == "0310-0919 1001-1001"
    void(death)
    db.session.execute(affiliation.values(until=DAY))
    assert committee_days() == "0310-1231", "who left before 转正 never counted"


@pytest.mark.both_engines
@pytest.mark.parametrize(("name", "size", "has_seat"), [("东二委员1", 8, True), ("东二党员0", 7, False)])
def test_a_committee_ends_with_one_of_its_seats_or_with_the_seventh_member(branch, name, size, has_seat):
    """Nobody entered that the post was left (纪律处分条例: 留党察看 ends it, and it does not come back afterwards)."""
    grow("东二", size)
    for kind, since, until, consent_on, days in (
        (FactKind.DIED, "2026-03-20", None, None, "0101-0319"),
        (FactKind.SUSPENDED, "2026-03-20", "2026-11-20", None, "0101-0319 1121-1231"),
        (FactKind.DISCIPLINARY_PROBATION, "2026-01-01", "2026-06-30", None, ""),
        (FactKind.DISCIPLINARY_PROBATION, "2025-12-31", "2026-10-20", None, "1021-1231"),
        (FactKind.DISCIPLINARY_PROBATION, "2025-12-31", "2026-10-20", DAY, "0101-0629"),
    ):
        fact = enter(member(name), kind, since, until=until)
        fact.consent_on = consent_on
        keeps_size = not has_seat and kind is FactKind.DISCIPLINARY_PROBATION
        assert committee_days() == ("0101-1231" if keeps_size else days), (kind, since)
        void(fact)
    for changes, days in (
        ({"until": DAY}, "0101-0630"),
        ({"since": DAY}, "0630-1231"),
        ({"unit_id": unit("东一").id}, ""),
        ({"kind": FactKind.HOSTED}, ""),
        ({"superseded_at": now(), "superseded_reason": "记错了"}, ""),
    ):
        affiliation = update(Fact).filter_by(member_id=member(name).id, kind=FactKind.AFFILIATION)
        with db.session.begin_nested() as trial:
            db.session.execute(affiliation.values(changes))
            assert (committee_days(), bool(committee_days(DAY, DAY))) == (days, bool(days)), changes
            trial.rollback()


@pytest.mark.both_engines
def test_another_rule_of_the_office_holds_from_the_next_month_on(branch, person):
    grow("东二", 7)
    change_rule(COMMITTEE_FROM, 8, DAY, source="办公室", reason="试", drawn_from=0, by=person("lin"), at=now())
    assert committee_days() == "0101-0630"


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
        held = {who for who, (since, until) in spans if since <= on <= (until or on)}
        assert any(since <= on <= (until or on) for since, until in found) is (len(held) >= 3)
