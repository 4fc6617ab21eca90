"""计分: cases worked out by hand (vectors.json)."""

from dataclasses import replace
from decimal import Decimal
from fractions import Fraction

import pytest

from tests.appraisal.by_hand import ONE, PLAIN, VECTORS, judged, stood
from xiqiao.appraisal.results.scoring import Item, half_up, mean_of, score_of, total_of
from xiqiao.appraisal.rounds.rules import Averaging


def test_total_is_the_weighted_sum_rescaled_to_the_applicable_indicators():
    vector = VECTORS["weighted_rubric"]
    items = [
        Item(str(index), Fraction(weight), Fraction(most))
        for index, (weight, most) in enumerate(zip(vector["weights"], vector["max"], strict=True), 1)
    ]
    marks = {str(index): Fraction(score) for index, score in enumerate(vector["scores"], 1)}
    assert total_of(items, marks, frozenset()) == Fraction(vector["total"])
    assert total_of(items, marks, frozenset({"3"})) == Fraction(vector["indicator3_na_renormalised"])


def test_computing_a_total_raises_if_marks_are_missing_or_no_indicator_applies():
    with pytest.raises(KeyError):
        total_of(ONE, {}, frozenset())
    with pytest.raises(ValueError, match="no indicator"):
        total_of(ONE, {}, frozenset({"1"}))


class TestTheMeanOfAPanel:
    @pytest.mark.parametrize("vector", VECTORS["trim_one_high_one_low"], ids=lambda each: str(each["scores"]))
    def test_trimmed_mean_drops_one_highest_and_one_lowest_total(self, vector):
        panel_mean, _ = mean_of(judged(vector["scores"]), replace(PLAIN, trim_from=3))
        assert panel_mean == (None if vector["result"] is None else Fraction(vector["result"]))

    @pytest.mark.parametrize(
        ("totals", "mean", "dropped"),
        [
            ([80, 90], None, ()),
            ([80, 80, 86], 82, ()),
            ([80, 80, 80, 88], 82, ()),
            ([90, 90, 90, 84, 80], 88, ("E", "C")),  # of equal extremes only one goes
        ],
    )
    def test_mean_needs_three_judges_and_is_trimmed_with_five_or_more(self, totals, mean, dropped):
        assert mean_of(judged(totals), PLAIN) == (mean, dropped)

    def test_plain_averaging_drops_no_total(self):
        assert mean_of(judged([80, 80, 80, 80, 90]), replace(PLAIN, averaging=Averaging.PLAIN)) == (82, ())


class TestRounding:
    @pytest.mark.parametrize(
        ("exact", "published"),
        [
            ("2.675", "2.68"),
            ("2/3", "0.67"),
            ("0.005", "0.01"),
            ("0.00499", "0.00"),
            ("-0.005", "-0.01"),
            ("100", "100.00"),
        ],
    )
    def test_rounding_is_half_up_to_two_places(self, exact, published):
        assert str(half_up(Fraction(exact))) == published

    def test_score_is_rounded_only_once_at_the_end(self):
        score = score_of(ONE, stood("S", ["90.01", "89.99", "89.985"]), PLAIN)
        assert score.mean == Fraction("89.995")
        assert score.published == Decimal("90.00")


class TestTheScoreOfAStation:
    def test_capped_bonus_and_malus_are_applied_after_the_mean(self):
        score = score_of(ONE, stood("S", [80, 80, 80], bonus=Fraction(7), malus=Fraction("1.5")), PLAIN)
        assert (score.bonus, score.malus) == (5, Fraction("1.5"))
        assert score.published == Decimal("83.50")

    def test_score_is_never_negative(self):
        assert score_of(ONE, stood("S", [1, 1, 1], malus=Fraction(4)), PLAIN).published == Decimal("0.00")
