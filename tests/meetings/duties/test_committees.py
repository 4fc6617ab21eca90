"""The days on which a branch had a committee, and its size."""

from datetime import date, timedelta

import pytest
from sqlalchemy import delete, select, update

from tests.meetings.duties.helpers import WHOLE, YEAR, bare, rule_changed, sit_on_committee
from tests.members.people import enrol, enter, probationer
from tests.support.cast import member, unit
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.duties.committees import committee_spans, committees, seated_on
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact, Post, PostKind
from xiqiao.members.register.roll_queries import roll
from xiqiao.members.rolls import RollStanding
from xiqiao.organisation.models import Unit
from xiqiao.organisation.settings import COMMITTEE_FROM

DAY = date(YEAR, 6, 30)


@pytest.fixture
def branch(context):
    """东二 has a committee of three from New Year; in 东一 two people hold the three posts."""
    bare()
    sit_on_committee("东二")
    sit_on_committee("东一", 2)
    return unit("东二")


def committee_days(first=WHOLE.since, last=WHOLE.until, short="东二"):
    (spans,) = committees(select(Unit.id).filter_by(short_name=short), (first, last)).values()
    return " ".join(f"{since:%m%d}-{until:%m%d}" for since, until in spans)


def grow(size, **more):
    """Enrol members until 东二 has this number of 正式党员."""
    full = sum(line.standing is RollStanding.FULL for line in roll(unit("东二"), DAY))
    return [enrol(f"东二党员{number}", short="东二", **more) for number in range(size - full)]


def void(fact):
    fact.superseded_at, fact.superseded_reason = now(), "记错了"


def test_committee_needs_two_different_people_in_its_seats():
    year, spring = (WHOLE.since, WHOLE.until), (WHOLE.since, DAY)
    assert committee_spans([(1, year), (2, year), (3, spring)]) == [year]
    assert committee_spans([(1, year), (1, year), (3, spring)]) == [spring]


def test_committee_size_on_election_day_counts_only_the_new_term(branch):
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


def test_a_branch_has_a_committee_while_it_has_seven_full_members(branch):
    *_, last = grow(7, since=f"{YEAR}-03-10")
    death = enter(last, FactKind.DIED, f"{YEAR}-09-20")
    newcomer = probationer("麦小禾", f"{YEAR - 1}-09-01", short="东二")
    assert committee_days() == "0310-0919"
    confirmation = enter(newcomer, FactKind.CONFIRMED, f"{YEAR}-09-01", consent_on=date(YEAR, 10, 15))
    assert committee_days() == "0310-0919 1015-1231", "转正 counts from its approval"
    assert "1015-" in committee_days(last=date(YEAR, 10, 15))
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
def test_branch_has_no_committee_with_fewer_than_two_seats_or_seven_full_members(branch, name, size, has_seat):
    """Nobody entered that the post was left (纪律处分条例: 留党察看 ends it, and it does not come back afterwards)."""
    grow(size)
    db.session.execute(delete(Post).filter_by(member_id=member("东二委员2").id))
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


def test_changed_committee_threshold_applies_from_the_next_month(branch):
    grow(7)
    rule_changed(COMMITTEE_FROM, 8, DAY)
    assert committee_days() == "0101-0630"


def test_branch_with_a_vacancy_is_advised_to_fill_it_not_to_establish_a_committee(visitor, in_db):
    with in_db:
        bare()
        sit_on_committee("东二")
        grow(8)
        enter(member("东二委员1"), FactKind.DIED, f"{YEAR}-01-20")
        url = f"/units/{unit('东二').id}"
    page = visitor("lin").open(url)
    assert ("应及时补选" in page, "应设立支部委员会" in page) == (True, False)
