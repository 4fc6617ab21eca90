"""The figures of a roll by the units below are those of the rolls themselves."""

import pytest

from tests.members.people import enrol, enter
from tests.organisation.helpers import BASIS, change, move
from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.core.clock import today
from xiqiao.members.facts import FactKind as K
from xiqiao.members.register.fact_queries import facts_of
from xiqiao.members.register.roll_queries import counts_below, distinguish_namesakes, roll
from xiqiao.members.rolls import totals


def counts(place, on):
    return {state.unit_id: figures for state, figures in counts_below(place, on, roll(place, on))}


@pytest.mark.both_engines
def test_roll_counts_are_in_the_order_of_the_units_however_their_states_are_stored(context):
    change(unit("东一"), short_name="榕园", since=ago(5), basis=BASIS)
    assert [*counts(unit("樵东村"), today())] == [unit("榕园").id, unit("东二").id]


def test_roll_counts_use_the_unit_tree_of_the_given_day(context):
    enter(enrol("莫流动"), K.HOSTED, "2026-03-01", place=unit("东一"))
    move(unit("东二"), "樵西村", ago(5))
    for short, on, below in [
        ("樵东村", ago(6), ["东一", "东二"]),
        ("樵东村", ago(5), ["东一"]),
        ("樵园社区", today(), []),  # its only branch is 功能型
    ]:
        assert counts(unit(short), on) == {unit(name).id: totals(roll(unit(name), on)) for name in below}
    rows = counts(unit("西樵镇"), today())
    assert rows[unit("樵西村").id] == totals(roll(unit("樵西村"), today()))
    assert not rows.keys() & {unit("党建办").id, unit("西一").id}


def test_roll_is_sorted_by_name_and_includes_guests(context):
    assert [line.name for line in roll(unit("东一"), today())][:2] == ["冯月好", "关树根"]
    for short, guest in ("东一", ("周外来", "hosted")), ("樵园花园", ("冼婉仪", "participant")):
        assert guest in [(line.name, line.standing.value) for line in roll(unit(short), today())]


def test_member_who_left_stays_on_the_roll_for_a_year(context):
    facts_of(enrol("莫转出").id)[-1].until = ago(365)
    assert "莫转出" in {line.name for line in roll(unit("西一"), today())}


def test_roll_of_a_large_parent_unit_shows_totals_instead_of_names(lin, monkeypatch):
    assert "何炳坤" in lin.open("/units/3/roll")
    monkeypatch.setattr("xiqiao.members.roster.list_views.LONG_PAGE", 3)
    large = lin.open("/units/3/roll?on=2026-6-15")
    assert "何炳坤" not in large
    assert "/units/4/roll?on=2026-06-15" in large
    assert ["何炳坤" in lin.open(f"/units/{key}/roll") for key in (1, 4)] == [False, True]


def test_roll_adds_the_birth_month_to_the_names_of_namesakes(context):
    enrol("何炳坤", short="东一")
    assert {"何炳坤（1980-05生）", "冯月好"} <= {
        line.name for line in distinguish_namesakes(roll(unit("东一"), today()))
    }
