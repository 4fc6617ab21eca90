"""The figures of a roll by the units below are those of the rolls themselves."""

from datetime import timedelta
from itertools import product

from tests.cast import unit
from tests.members.people import enrol, enter
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.members.fact_queries import facts_of
from xiqiao.members.facts import FactKind as K
from xiqiao.members.roll_queries import counts_below, distinguish_namesakes, roll
from xiqiao.members.rolls import totals
from xiqiao.organisation.models import Unit
from xiqiao.organisation.units import move_unit


def counts(place, on):
    return {state.unit_id: figures for state, figures in counts_below(place, on, roll(place, on))}


def test_each_row_is_the_roll_of_that_unit(context):
    enter(enrol("莫流动"), K.HOSTED, "2026-03-01", place=unit("东一"))
    enter(enrol("莫去世"), K.DIED, "2026-04-01")
    for short, days in product(("西樵镇", "樵东村", "樵西村"), (0, 59, 250, 3000)):
        on = today() - timedelta(days=days)
        rows = counts(unit(short), on)
        assert rows, "units are shown though nobody was there yet"
        assert rows == {key: totals(roll(db.session.get_one(Unit, key), on)) for key in rows}, (short, days)


def test_who_left_stays_named_for_a_year(context):
    last_day = today() - timedelta(days=365)
    facts_of(enrol("莫转出").id)[-1].until = last_day
    assert "莫转出" in {line.name for line in roll(unit("西一"), today())}


def test_a_branch_is_counted_where_it_stood_that_day(context, person):
    earlier_day = today() - timedelta(days=9)
    old_ids = {*counts(unit("樵东村"), earlier_day)}
    move_unit(unit("东二"), unit("樵西村"), since=today() - timedelta(days=5), basis="x", by=person("lin"))
    assert {*counts(unit("樵东村"), earlier_day)} == old_ids
    assert unit("东二").id not in counts(unit("樵东村"), today())


def test_the_page_of_a_large_unit_shows_figures_and_no_names(visitor, monkeypatch):
    small = visitor("lin").open("/units/3/roll")
    assert "何炳坤" in small
    monkeypatch.setattr("xiqiao.members.list_views.LONG_PAGE", 3)
    large = visitor("lin").open("/units/3/roll?on=2026-6-15")
    assert "何炳坤" not in large
    assert "名单和每个人的说明请到各单位的名册里看" in large
    assert "/units/4/roll?on=2026-06-15" in [link.get("href") for link in large.document.all("a")]


def test_namesakes_on_a_roll_get_their_month_of_birth(context):
    enrol("何炳坤", short="东一")
    assert {"何炳坤（1980-05生）", "冯月好"} <= {
        line.name for line in distinguish_namesakes(roll(unit("东一"), today()))
    }
