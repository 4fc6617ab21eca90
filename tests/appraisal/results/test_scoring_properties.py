"""Properties of means, rounding, places, stars and quotas."""

from dataclasses import replace
from decimal import Decimal
from fractions import Fraction
from itertools import pairwise, product
from statistics import mean

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.appraisal.by_hand import ONE, PLAIN, judged, star_rules, starred, stood
from xiqiao.appraisal.results.scoring import figures_of, half_up, mean_of, places_of, score_of
from xiqiao.appraisal.rounds.rules import AtTheEdge, Averaging

UNTRIMMED = replace(PLAIN, averaging=Averaging.PLAIN, smallest_panel=1)
CROWDS = ([94, 93, 92, 91, 84, 83, 82, 81, 74, 73, 72, 71], [84, 83, 82, 81, 74, 73, 72, 71], range(99, 89, -1))

points = st.integers(0, 10_000).map(lambda cents: Fraction(cents, 100))
panels = st.lists(points, min_size=1, max_size=12)
#: Thresholds are drawn often, which also makes ties.
any_score = (st.integers(6000, 10_000) | st.sampled_from([7000, 8000, 9000])).map(lambda cents: Decimal(cents) / 100)
rankings = st.lists(any_score, max_size=15).map(lambda scores: sorted(scores, reverse=True))
any_quotas = st.tuples(*[st.none() | st.integers(0, 6)] * 3)


@given(panels)
def test_a_mean_lies_between_the_extremes_and_ignores_the_order_of_judges(totals):
    average, _ = mean_of(judged(totals), PLAIN)
    assert average == mean_of(judged(totals[::-1]), PLAIN)[0]
    assert (average is None) == (len(totals) < 3)
    assert average is None or min(totals) <= average <= max(totals)


@given(st.lists(points, min_size=5, max_size=9), points)
def test_one_outlier_cannot_move_the_mean_outside_the_range_of_the_other_totals(totals, wild):
    average, _ = mean_of(judged([*totals, wild]), PLAIN)
    assert min(totals) <= average <= max(totals)


@given(panels, points)
def test_raising_one_total_raises_the_untrimmed_mean_proportionally(totals, lenient):
    plain, _ = mean_of(judged(totals), UNTRIMMED)
    shifted, _ = mean_of(judged([totals[0] + lenient, *totals[1:]]), UNTRIMMED)
    assert shifted - plain == lenient / len(totals)


@given(panels)
def test_untrimmed_mean_matches_the_standard_library(totals):
    assert mean_of(judged(totals), UNTRIMMED)[0] == mean(totals)


@given(st.fractions(-1000, 1000))
def test_rounding_is_never_more_than_half_a_hundredth_off(exact):
    assert abs(Fraction(half_up(exact)) - exact) <= Fraction(1, 200)


@given(st.lists(panels | st.sampled_from([[80] * 5, [70, 80, 80, 80, 85]]), max_size=12))
def test_a_lower_published_score_never_ranks_above_a_higher(stations):
    standings = [stood(f"S{number}", totals) for number, totals in enumerate(stations)]
    scores = {standing.station: score_of(ONE, standing, PLAIN) for standing in standings}
    figures = {standing.station: figures_of(ONE, standing, scores[standing.station], PLAIN) for standing in standings}
    places = places_of(scores.values(), figures, (), PLAIN)
    assert [place.score for place in places] == sorted((place.score for place in places), reverse=True)
    for place in places:
        others = [other for other in places if other is not place]
        assert place.place == 1 + sum(other.place < place.place for other in others)
        assert place.is_joint == any((other.score, other.compared) == (place.score, place.compared) for other in others)
        assert place.is_joint == any(other.place == place.place for other in others)


@given(rankings, any_quotas, st.booleans(), st.none() | st.integers(0, 10), st.sampled_from(AtTheEdge))
def test_awarded_stars_follow_the_ranking_and_respect_thresholds_and_quotas(scores, quotas, flows_down, most, edge):
    rules = star_rules(*quotas, flows_down=flows_down, most=most, at_the_edge=edge)
    thresholds = {star.level: star.threshold for star in rules.stars}
    levels = [star.level for star in starred(scores, rules)]
    assert levels == sorted(levels, reverse=True)
    assert all(level == 0 or score >= thresholds[level] for score, level in zip(scores, levels, strict=True))
    assert most is None or sum(level > 0 for level in levels) <= most
    if edge is not AtTheEdge.ALL_IN and not flows_down:
        assert all(star.quota is None or levels.count(star.level) <= star.quota for star in rules.stars)


@given(rankings, any_quotas, st.booleans(), st.none() | st.integers(0, 10), st.sampled_from(AtTheEdge))
def test_tied_stations_get_the_range_of_stars_they_could_reach(scores, quotas, flows_down, most, edge):
    rules = star_rules(*quotas, flows_down=flows_down, most=most, at_the_edge=edge)
    levels = [star.level for star in starred(scores, rules)]
    for score, told_apart, star in zip(scores, levels, starred(scores, rules, joint=True), strict=True):
        possible = {level for other, level in zip(scores, levels, strict=True) if other == score}
        assert (star.level, star.highest) == (min(possible), max(possible))
        assert star.is_undecided or star.level == told_apart


@pytest.mark.parametrize("quotas", list(product((None, 0, 1, 3), repeat=3)), ids=str)
def test_number_of_starred_stations_never_exceeds_the_quotas_or_the_cap(quotas):
    """This holds whatever flows down. Only 并列的都入围 may go beyond."""
    for crowd, most, flows_down in product(CROWDS, (None, 0, 2, 5, 100), (True, False)):
        rules = star_rules(*quotas, flows_down=flows_down, most=most)
        levels = [star.level for star in starred(crowd, rules)]
        assert most is None or sum(level > 0 for level in levels) <= most
        bounded = [star for star in rules.stars if star.quota is not None]
        for count in range(1, len(bounded) + 1):
            highest = bounded[:count]
            assert sum(levels.count(star.level) for star in highest) <= sum(star.quota for star in highest)
        for above, star in pairwise(rules.stars):
            if above.quota is None and star.quota is not None:
                assert levels.count(star.level) <= star.quota
