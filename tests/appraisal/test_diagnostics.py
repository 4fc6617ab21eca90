"""诊断: the vectors of the reference, and what such figures may never do."""

from dataclasses import astuple, replace
from fractions import Fraction

from tests.appraisal.random_rounds import random_case
from tests.appraisal.test_scoring import VECTORS, judged
from xiqiao.appraisal.results.diagnostics import disagreements, leave_one_out, leniencies
from xiqiao.appraisal.results.ledger import outcomes_of


def table(rows):
    """station → judge → total"""
    return {f"S{n}": judged(row) for n, row in enumerate(rows, 1)}


class TestDisagreement:
    def test_is_what_lies_beyond_the_tolerance_from_the_median(self):
        differing = disagreements(table([VECTORS["mad_outlier"]["scores"]]), Fraction(5))
        assert [(each.judge, each.distance) for each in differing] == [("E", 20)]
        assert disagreements(table([VECTORS["mad_outlier"]["scores"]]), Fraction(20)) == []

    def test_two_judges_have_no_median_to_differ_from(self):
        assert disagreements(table([[10, 90]]), Fraction(5)) == []
        assert [astuple(each) for each in disagreements(table([[70, 80, 95]]), Fraction(5))] == [
            ("S1", "C", 95, 80, 15),
            ("S1", "A", 70, 80, 10),
        ]


class TestLeniency:
    def test_is_what_a_judge_gives_more_than_the_others(self):
        assert [*map(astuple, leniencies(table([[70, 80], [82, 96]])))] == [("A", -12, 2), ("B", 12, 2)]

    def test_counts_only_stations_that_somebody_else_judged(self):
        assert leniencies({"S1": judged([70])}) == []


def counted_again(case):
    """The slow way: station → judge → its star in a round that this judge never entered, where it is another."""
    stars = {outcome.station.key: outcome.starred.level for outcome in outcomes_of(case)}
    changed_stars = {}
    for judge in {judge for station in case.stations for judge in station.sheets}:
        left = [
            replace(station, sheets={other: marks for other, marks in station.sheets.items() if other != judge})
            for station in case.stations
        ]
        for outcome in outcomes_of(replace(case, stations=left)):
            if outcome.starred.level != stars[outcome.station.key]:
                changed_stars.setdefault(outcome.station.key, {})[judge] = outcome.starred.level
    return changed_stars


class TestLeavingOneOut:
    def test_is_the_same_as_counting_every_mark_again(self):
        changed = 0
        for seed in range(40):
            case = random_case(seed)
            stars_without_judge = leave_one_out(case, outcomes_of(case))
            assert stars_without_judge == counted_again(case), f"seed {seed}"
            changed += any(stars_without_judge.values())
        assert changed > 5, "otherwise agreeing would mean little"
