"""Visits that are entered after the member has died or left."""

from datetime import date

import pytest
from sqlalchemy import select

from tests.calendar.helpers import at
from tests.members.helpers import HEBO
from tests.members.people import enter, transfer
from tests.support.cast import member
from tests.support.days import stop_clock
from tests.support.visitor import links_on
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Visit

NAME = "何炳坤"
NEW = f"/members/{HEBO}/visits/new"
#: Ways to go, each with the last day of a visit and the first day after it.
ENDS = {
    "death": (lambda: enter(member(NAME), FactKind.DIED, "2027-06-29"), "2027-06-29", "2027-06-30"),
    "death in June": (
        lambda: enter(member(NAME), FactKind.DIED, "2027-06-01", is_rough=True),
        "2027-06-30",
        "2027-07-01",
    ),
    "transfer": (lambda: transfer(member(NAME), None, days=4, destination="南庄镇"), "2027-06-30", "2027-07-01"),
    "leaving": (lambda: enter(member(NAME), FactKind.LEFT_PARTY, "2027-06-29"), "2027-06-29", "2027-06-30"),
}
DIE = ENDS["death"][0]


@pytest.fixture
def feng(visitor, monkeypatch):
    stop_clock(monkeypatch, at(date(2027, 7, 5)))
    return visitor("feng")


def plan(person, on, **options):
    return person.fill_in(NEW, purpose="七一慰问", planned_for=on, **options)


@pytest.mark.both_engines
@pytest.mark.parametrize(("go", "last_day", "too_late"), ENDS.values(), ids=list(ENDS))
def test_unplanned_visit_can_be_entered_up_to_the_members_last_day(go, last_day, too_late, feng, in_db, stored):
    in_db(go)
    assert "补登走访" in feng.open(f"/members/{HEBO}")
    assert "走访日期：何炳坤" in plan(feng, too_late, status=422).words
    path = plan(feng, last_day).location
    assert "走访日期不能在这以后" in feng.fill_in(path, made_on=too_late, status=422)
    feng.fill_in(path, status=303)
    assert stored(select(Visit.made_on).filter_by(member_id=HEBO)) == [date.fromisoformat(last_day)]


def test_no_visit_is_planned_ahead_within_the_month_of_a_death(feng, in_db):
    in_db(lambda: enter(member(NAME), FactKind.DIED, "2027-07-01", is_rough=True))
    assert "走访日期不能在这以后" in plan(feng, "2027-07-06", status=422)


def test_visit_to_the_family_after_a_death_gets_the_same_refusal_on_both_pages(feng, in_db, stored):
    path = plan(feng, "2027-06-25").location
    in_db(DIE)
    refusal = "何炳坤已去世，走访日期不能在这以后。去世以后慰问家属的，不在这里登记。"
    assert refusal in plan(feng, "2027-07-02", status=422)
    assert refusal in feng.fill_in(path, made_on="2027-07-02", status=422)
    assert stored(select(Visit.made_on).filter_by(member_id=HEBO)) == [None]


def test_refusal_of_a_day_after_a_transfer_names_no_death(feng, in_db):
    go, _, too_late = ENDS["transfer"]
    in_db(go)
    assert "何炳坤已转出本镇，不能安排走访" in plan(feng, too_late, status=422)


def test_plan_from_before_a_death_is_listed_for_its_own_page_but_on_no_dashboard(feng, visitor, in_db, stored):
    path, later_path = (plan(feng, on).location for on in ("2027-06-25", "2027-07-01"))
    key = path.rpartition("/")[2]
    assert NAME in feng.open("/")
    stale = feng.open("/visits")
    in_db(DIE)
    assert NAME not in feng.open("/")
    listed = links_on(feng.open("/visits?open_only=y"), "/visits/")
    assert (path in listed, later_path in listed) == (True, False)
    feng.submit(stale, "/visits", chosen=[key], status=422)
    visitor("jie").open(path, status=404)
    feng.fill_in(path, status=303)
    assert stored(select(Visit.made_on).filter_by(id=int(key))) == [date(2027, 6, 25)]


def test_visit_dated_after_a_death_that_was_entered_later_is_pointed_out(feng, visitor, in_db):
    path, shared_path = (plan(feng, "2027-06-25").location for _ in range(2))
    for visit_path in (path, shared_path):
        feng.fill_in(visit_path, made_on="2027-07-05")
    visitor("liang").fill_in(shared_path, note="这次是看望家属")
    in_db(DIE)
    assert links_on(feng.open(f"/members/{HEBO}"), "/visits/") == [path], "an addition makes a visit final"
    feng.fill_in(path, note="只改情况", status=303)
    feng.fill_in(path, made_on="2027-06-25", status=303)
    assert "在去世以后" not in feng.open(f"/members/{HEBO}")


def test_plan_for_a_day_after_the_death_takes_a_visit_that_was_made_earlier(feng, in_db, stored):
    path = plan(feng, "2027-07-01").location
    page = feng.open(path)
    in_db(DIE)
    assert "走访日期不能在这以后" in feng.submit(page, path, status=422)
    feng.submit(page, path, made_on="2027-06-25", status=303)
    assert path in links_on(feng.open("/visits"))
    assert "走访何炳坤" in feng.open(feng.fill_in(path, f"{path}/not-made").location)


def test_outsider_is_offered_no_late_entry_since_every_day_would_be_refused(feng, in_db):
    page = feng.open(f"/members/{in_db(lambda: member('周外来').id)}")
    assert ("组织关系在外" in page, "补登走访" in page) == (True, False)
