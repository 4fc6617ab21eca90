"""星级: thresholds, quotas, caps and ties at the edge."""

from dataclasses import replace
from decimal import Decimal
from itertools import pairwise, product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.appraisal.test_scoring import VECTORS
from xiqiao.appraisal.results.scoring import StationPlace, stars_of
from xiqiao.appraisal.rounds.rules import AtTheEdge, Basis, RoundRules, Star, Tie, TieStep, as_plain, rules_from

THRESHOLDS = RoundRules(stars=(Star(5, Decimal(90)), Star(4, Decimal(80)), Star(3, Decimal(70))), basis=Basis.THRESHOLD)
QUOTAS = RoundRules(stars=(Star(5, None, 1), Star(4, None, 2), Star(3, None, 1)), basis=Basis.QUOTA)
BOTH = RoundRules(stars=(Star(5, Decimal(90), 2), Star(4, Decimal(80), 2), Star(3, Decimal(70), 2)))
#: Many at each line; nobody at the highest; all at the highest.
CROWDS = ([94, 93, 92, 91, 84, 83, 82, 81, 74, 73, 72, 71], [84, 83, 82, 81, 74, 73, 72, 71], range(99, 89, -1))


def ordered(*scores, joint=False):
    """Stations S1, S2 … with these scores, the best first; equal ones told apart unless `joint`."""
    values = [Decimal(str(score)) for score in scores]
    places = [values.index(value) + 1 for value in values] if joint else range(1, len(values) + 1)
    return [StationPlace(f"S{n}", place, value) for n, (place, value) in enumerate(zip(places, values, strict=True), 1)]


def levels(places, rules):
    return [star.level for star in stars_of(places, rules).values()]


class TestThresholds:
    def test_the_published_figure_must_reach_the_line(self):
        assert levels(ordered("90.00", "89.99", "80", "79.99", "70", "69.99"), THRESHOLDS) == [5, 4, 4, 3, 3, 0]

    def test_the_distance_to_the_next_star_is_said(self):
        star = stars_of(ordered("79.63"), THRESHOLDS)["S1"]
        assert (star.level, star.next_level, star.gap) == (3, 4, Decimal("0.37"))

    def test_of_the_highest_there_is_no_next(self):
        star = stars_of(ordered("93"), THRESHOLDS)["S1"]
        assert (star.next_level, star.gap) == (None, None)


class TestQuotas:
    def test_are_filled_from_the_highest_star_down(self):
        assert levels(ordered(95, 94, 93, 92, 91), QUOTAS) == [5, 4, 4, 3, 0]

    def test_what_a_higher_star_leaves_empty_flows_down_or_does_not(self):
        places = ordered(95, 85, 84, 83)
        assert levels(places, BOTH) == [5, 4, 4, 4]
        assert levels(places, replace(BOTH, flows_down=False)) == [5, 4, 4, 3]

    def test_the_cap_of_all_is_a_bound_over_all_stars(self):
        assert levels(ordered(95, 94, 85, 75), replace(THRESHOLDS, most=3)) == [5, 5, 4, 0]


class TestTiesAtTheEdge:
    vector = VECTORS["quota_tie_at_cut"]
    rules = RoundRules(stars=(Star(5, None, 3),), basis=Basis.QUOTA)

    def starred(self, at_the_edge, joint=True):
        places = ordered(*self.vector["scores"].values(), joint=joint)
        starred = stars_of(places, replace(self.rules, at_the_edge=at_the_edge))
        return [name for name, star in starred.items() if star.level], starred

    def test_all_in(self):
        assert self.starred(AtTheEdge.ALL_IN)[0] == self.vector["all_in"]

    def test_all_in_ends_at_the_cap_of_all_stars_where_the_chain_compares(self):
        rules = replace(self.rules, at_the_edge=AtTheEdge.ALL_IN, most=3)
        found = stars_of(ordered(*self.vector["scores"].values()), rules)
        assert [name for name, star in found.items() if star.level] == ["S1", "S2", "S3"]
        found = stars_of(ordered(*self.vector["scores"].values(), joint=True), rules)
        assert [name for name, star in found.items() if star.level] == ["S1", "S2"]
        assert [name for name, star in found.items() if star.is_undecided] == ["S3", "S4"]

    def test_all_out(self):
        assert self.starred(AtTheEdge.ALL_OUT)[0] == self.vector["all_out"]

    def test_all_out_may_leave_nobody_with_a_star_as_the_form_of_the_round_warns(self):
        stars = (Star(5, None, 1), Star(4, None, 1), Star(3, None, 1))
        rules = replace(QUOTAS, stars=stars, flows_down=False, at_the_edge=AtTheEdge.ALL_OUT)
        assert levels(ordered(95, 95, 92), rules) == [0, 0, 0]

    def test_the_chain_fills_the_quota_exactly(self):
        assert self.starred(AtTheEdge.CHAIN, joint=False)[0] == ["S1", "S2", "S3"]

    def test_where_the_chain_leaves_them_equal_the_meeting_has_to_decide(self):
        names, found = self.starred(AtTheEdge.CHAIN)
        assert names == ["S1", "S2"]
        assert [name for name, star in found.items() if star.is_undecided] == ["S3", "S4"]

    def test_equal_stations_that_all_find_a_place_need_no_decision(self):
        starred = stars_of(ordered(95, 92, 92, joint=True), self.rules)
        assert not any(star.is_undecided for star in starred.values())


scores = st.lists(st.integers(6000, 10_000).map(lambda cents: Decimal(cents) / 100), max_size=15).map(
    lambda values: sorted(values, reverse=True)
)
quotas = st.tuples(*[st.one_of(st.none(), st.integers(0, 6))] * 3)


@given(scores, quotas, st.booleans(), st.one_of(st.none(), st.integers(0, 10)), st.sampled_from(AtTheEdge))
def test_never_a_lower_place_with_a_higher_star_nor_more_than_the_quota(values, given_quotas, flows, most, edge):
    stars = tuple(replace(star, quota=quota) for star, quota in zip(BOTH.stars, given_quotas, strict=True))
    rules = replace(BOTH, stars=stars, flows_down=flows, most=most, at_the_edge=edge)
    star_levels = levels(ordered(*values), rules)
    assert star_levels == sorted(star_levels, reverse=True)
    for value, level in zip(values, star_levels, strict=True):
        assert level == 0 or value >= next(star.threshold for star in stars if star.level == level)
    assert most is None or sum(level > 0 for level in star_levels) <= most
    if edge is not AtTheEdge.ALL_IN and not flows:
        for star in stars:
            assert star.quota is None or star_levels.count(star.level) <= star.quota
    joint = stars_of(ordered(*values, joint=True), rules).values()
    for value, told_apart, star in zip(values, star_levels, joint, strict=True):
        possible = {level for other, level in zip(values, star_levels, strict=True) if other == value}
        assert (star.level, star.highest) == (min(possible), max(possible))
        assert star.is_undecided or star.level == told_apart


@pytest.mark.parametrize("given_quotas", list(product((None, 0, 1, 3), repeat=3)), ids=str)
def test_no_more_stations_have_a_star_than_the_quotas_make_room_for(given_quotas):
    """Whatever flows down. 并列的都入围 alone may go beyond."""
    stars = tuple(replace(star, quota=quota) for star, quota in zip(BOTH.stars, given_quotas, strict=True))
    bounded = [star for star in stars if star.quota is not None]
    for crowd, most, flows in product(CROWDS, (None, 0, 2, 5, 100), (True, False)):
        star_levels = levels(ordered(*crowd), replace(BOTH, stars=stars, flows_down=flows, most=most))
        assert most is None or sum(level > 0 for level in star_levels) <= most
        for count in range(1, len(bounded) + 1):
            highest = bounded[:count]
            assert sum(star_levels.count(star.level) for star in highest) <= sum(star.quota for star in highest)
        for above, star in pairwise(stars):
            if above.quota is None and star.quota is not None:
                assert star_levels.count(star.level) <= star.quota


class TestTheRulesOfARound:
    def test_pass_through_a_ledger_unchanged(self):
        rules = replace(BOTH, most=100, ties=(Tie(TieStep.INDICATORS, ("17", "18")), Tie(TieStep.VOTE)))
        assert rules_from(as_plain(rules)) == rules

    def test_sound_rules_have_nothing_against_them(self):
        assert list(BOTH.why_not(frozenset())) == []
        assert list(QUOTAS.why_not(frozenset())) == []
        assert list(replace(THRESHOLDS, most=100).why_not(frozenset())) == []
        last_by_total = replace(QUOTAS, stars=(*QUOTAS.stars[:2], Star(3, None)), most=9)
        assert list(last_by_total.why_not(frozenset())) == []
        assert [replace(THRESHOLDS, most=3).ranks(count) for count in (3, 4)] == [False, True]

    @pytest.mark.parametrize(
        ("change", "word"),
        [
            ({"stars": ()}, "至少设一个"),
            ({"stars": (Star(3, Decimal(70)), Star(5, Decimal(90)))}, "从高到低"),
            ({"stars": (Star(6, Decimal(95)),)}, "从高到低"),
            ({"stars": (Star(5, None, 3),)}, "都要有分数线"),
            ({"stars": (Star(5, Decimal(80)), Star(4, Decimal(80)))}, "分数线应当越高"),
            ({"stars": (Star(5, None),), "basis": Basis.QUOTA}, "都要写明名额"),
            ({"stars": (Star(5, None), Star(4, None, 2)), "basis": Basis.QUOTA, "most": 2}, "都要写明名额"),
            ({"stars": (Star(5, None, 2), Star(4, None)), "basis": Basis.QUOTA}, "都要写明名额"),
            ({"basis": Basis.THRESHOLD}, "按分数线评定不看名额"),
            ({"trim_from": 2}, "至少要有 3 名"),
            ({"smallest_panel": 7}, "至少要有 3 名"),
            ({"ties": (Tie(TieStep.INDICATORS, ("99",)),)}, "99"),
            ({"ties": (Tie(TieStep.DATA),)}, "写明比较哪几项"),
        ],
    )
    def test_what_cannot_be_counted_is_refused_in_words(self, change, word):
        assert word in "".join(replace(BOTH, **change).why_not(frozenset({"1"})))
