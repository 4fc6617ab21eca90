"""A whole round from plain values, worked out by hand from docs/rules.md#scores."""

import json
from dataclasses import replace
from decimal import Decimal

import pytest

from tests.appraisal.by_hand import ONE, PLAIN
from xiqiao.appraisal.results.ledger import Case, CaseStation, Extra, ledger_of, outcomes_of, stars_without


def station(key, *totals, **extras):
    sheets = {letter: {"1": Decimal(total)} for letter, total in zip("ABC", totals, strict=False)}
    return CaseStation(key, key, "", sheets, extras=[Extra(kind, Decimal(n), "", "") for kind, n in extras.items()])


@pytest.fixture
def case():
    return Case(
        PLAIN,
        ONE,
        [
            station("adjusted", 99, 84, 84, bonus=3, malus=1),
            station("tied", 80, 80, 80),
            station("also tied", 80, 80, 80),
            station("vetoed", 95, 95, 95, veto=0),
            station("too few", 95, 95),
        ],
    )


def test_ledger_gives_each_station_its_score_place_and_star(case):
    lines = map(json.loads, ledger_of(case, outcomes_of(case), {}).splitlines())
    keys = ("station", "mean", "bonus", "published", "place", "joint", "compared", "star")
    assert [tuple(line[key] for key in keys) for line in lines if line["line"] == "result"] == [
        ("adjusted", "89", "3", "91.00", 1, False, [], 5),
        ("also tied", "80", "0", "80.00", 2, True, [[1, "80.00"]], 4),
        ("tied", "80", "0", "80.00", 2, True, [[1, "80.00"]], 4),
        ("vetoed", "95", "0", "95.00", None, False, [], 0),
        ("too few", None, "0", None, None, False, [], 0),
    ]


def test_stars_without_a_judge_come_from_the_others_and_give_no_new_score(case):
    stars = stars_without("A", case, outcomes_of(case))
    assert stars == {"adjusted": 4, "tied": 4, "also tied": 4, "vetoed": 0, "too few": 0}


def test_stars_without_a_judge_need_one_other_judge():
    case = Case(replace(PLAIN, smallest_panel=1), ONE, [station("alone", 95), station("two", 99, 85)])
    assert stars_without("A", case, outcomes_of(case)) == {"alone": 5, "two": 4}


def test_station_that_a_ballot_has_placed_is_not_compared_in_a_later_one():
    stations = [station(key, 80, 80, 80) for key in "xyz"]
    case = Case(PLAIN, ONE, stations, ballots=[{"x": 3, "y": 2, "z": 1}, {"x": 0, "y": 6}])
    assert outcomes_of(case)[0].place.compared == ((1, 80), (2, 3))
