"""计分: cases worked out by hand (vectors.json), and what holds for any marks."""

import json
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction
from pathlib import Path
from typing import ClassVar

import pytest
from hypothesis import given
from hypothesis import strategies as st

from xiqiao.appraisal.results.scoring import Item, StationStanding, half_up, mean_of, score_of, total_of
from xiqiao.appraisal.rounds.rules import Averaging, RoundRules, Star

VECTORS = json.loads((Path(__file__).parent / "vectors.json").read_text("utf-8"))
RULES = RoundRules(stars=(Star(5, Decimal(90)), Star(4, Decimal(80)), Star(3, Decimal(70))))
ONE = (Item("1", Fraction(100), Fraction(100)),)

points = st.integers(0, 10_000).map(lambda cents: Fraction(cents, 100))
panels = st.lists(points, min_size=1, max_size=12)


def judged(values):
    """Judge letters and their totals."""
    return {chr(ord("A") + index): Fraction(str(value)) for index, value in enumerate(values)}


def stood(name, totals, **more):
    return StationStanding(name, {judge: {"1": total} for judge, total in judged(totals).items()}, **more)


class TestTheTotalOfASheet:
    vector = VECTORS["weighted_rubric"]
    items = tuple(
        Item(str(index), Fraction(weight), Fraction(most))
        for index, (weight, most) in enumerate(zip(vector["weights"], vector["max"], strict=True), 1)
    )
    marks: ClassVar = {str(index): Fraction(score) for index, score in enumerate(vector["scores"], 1)}

    def test_is_the_weighted_sum_of_what_was_reached(self):
        assert total_of(self.items, self.marks, frozenset()) == Fraction(self.vector["total"])

    def test_stretches_the_other_weights_when_an_indicator_does_not_apply(self):
        total = total_of(self.items, self.marks, frozenset({"3"}))
        assert total == Fraction(self.vector["indicator3_na_renormalised"])
        assert total != Fraction(self.vector["wrong_if_na_counted_zero"])

    def test_does_not_exist_for_an_unfinished_sheet(self):
        with pytest.raises(KeyError):
            total_of(self.items, {"1": Fraction(3)}, frozenset())

    def test_a_station_to_which_nothing_applies_has_none(self):
        with pytest.raises(ValueError, match="no indicator"):
            total_of(ONE, {}, frozenset({"1"}))


class TestTheMeanOfAPanel:
    @pytest.mark.parametrize("vector", VECTORS["trim_one_high_one_low"], ids=lambda each: str(each["scores"]))
    def test_drops_one_at_each_end_by_position(self, vector):
        panel_mean, _ = mean_of(judged(vector["scores"]), replace(RULES, trim_from=3))
        assert panel_mean == (None if vector["result"] is None else Fraction(vector["result"]))

    def test_trims_totals_and_not_indicators(self):
        vector = VECTORS["trim_totals_vs_per_indicator"]
        panel_mean, _ = mean_of(judged([sum(row) for row in vector["judges_x_indicators"]]), RULES)
        assert panel_mean == Fraction(vector["trim_of_totals"]) != Fraction(vector["sum_of_per_indicator_trims"])

    @pytest.mark.parametrize(
        ("count", "dropped", "has_number"),
        [(0, 0, False), (1, 0, False), (2, 0, False), (3, 0, True), (4, 0, True), (5, 2, True), (6, 2, True)],
    )
    def test_asks_for_three_judges_and_trims_from_five(self, count, dropped, has_number):
        panel_mean, left_out = mean_of(judged(range(80, 80 + count)), RULES)
        assert (panel_mean is not None, len(left_out)) == (has_number, dropped)

    def test_keeps_all_where_the_round_says_so(self):
        totals = judged(VECTORS["trim_one_high_one_low"][0]["scores"])
        panel_mean, dropped_judges = mean_of(totals, replace(RULES, averaging=Averaging.PLAIN))
        assert panel_mean == Fraction(VECTORS["trim_one_high_one_low"][0]["plain_mean"])
        assert dropped_judges == ()

    def test_of_equal_extremes_only_one_goes(self):
        panel_mean, dropped_judges = mean_of(judged([90, 90, 90, 85, 80]), RULES)
        assert panel_mean == Fraction(265, 3)
        assert dropped_judges == ("E", "C")

    @given(panels)
    def test_lies_between_the_extremes_and_ignores_the_order_of_judges(self, values):
        panel_mean, _ = mean_of(judged(values), RULES)
        backwards, _ = mean_of(judged(values[::-1]), RULES)
        assert panel_mean == backwards
        assert (panel_mean is None) == (len(values) < 3)
        assert panel_mean is None or min(values) <= panel_mean <= max(values)


class TestRounding:
    @pytest.mark.parametrize(
        ("exact", "published"),
        [
            (Fraction(VECTORS["rounding"]["exact"]), VECTORS["rounding"]["half_up_2dp"]),
            (Fraction("2.675"), VECTORS["rounding"]["2.675_half_up"]),
            (Fraction(0), "0.00"),
            (Fraction(1, 3), "0.33"),
            (Fraction(2, 3), "0.67"),
            (Fraction("0.005"), "0.01"),
            (Fraction("0.00499"), "0.00"),
            (Fraction("-0.005"), "-0.01"),
            (Fraction(100), "100.00"),
        ],
    )
    def test_is_half_up_to_two_places(self, exact, published):
        assert str(half_up(exact)) == published

    @given(st.fractions(-1000, 1000))
    def test_is_never_more_than_half_a_hundredth_off(self, exact):
        assert abs(Fraction(half_up(exact)) - exact) <= Fraction(1, 200)

    def test_happens_once_so_that_a_threshold_is_reached_as_published(self):
        score = score_of(ONE, stood("S", ["90.01", "89.99", "89.985"]), RULES)
        assert score.mean == Fraction("89.995")
        assert score.published == Decimal("90.00")


class TestTheScoreOfAStation:
    def test_adds_bonus_and_takes_malus_after_the_mean_each_within_its_cap(self):
        score = score_of(ONE, stood("S", [80, 80, 80], bonus=Fraction(7), malus=Fraction("1.5")), RULES)
        assert (score.bonus, score.malus) == (5, Fraction("1.5"))
        assert score.published == Decimal("83.50")

    def test_is_never_below_nothing(self):
        assert score_of(ONE, stood("S", [1, 1, 1], malus=Fraction(4)), RULES).published == Decimal("0.00")
