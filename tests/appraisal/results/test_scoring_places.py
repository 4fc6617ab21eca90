"""名次: equal scores are told apart group by group, and a missing figure counts against no station."""

from dataclasses import replace
from decimal import Decimal
from fractions import Fraction

import pytest

from tests.appraisal.by_hand import ONE, PLAIN, VECTORS, stood
from xiqiao.appraisal.results.scoring import Compared, Item, StationStanding, figures_of, places_of, score_of
from xiqiao.appraisal.rounds.rules import Tie, TieStep

UNTRIMMED = Tie(TieStep.UNTRIMMED)
VOTE = Tie(TieStep.VOTE)
FIRST_BALLOT = {"A": 3, "B": 2, "C": 2}


def ranked(standings, items=ONE, rules=PLAIN, ballots=()):
    scores = {standing.station: score_of(items, standing, rules) for standing in standings}
    figures = {standing.station: figures_of(items, standing, scores[standing.station], rules) for standing in standings}
    return places_of(scores.values(), figures, ballots, rules)


def placed(stations, ballots=(), rules=PLAIN):
    return ranked([stood(name, totals) for name, totals in stations.items()], rules=rules, ballots=ballots)


class TestPlaces:
    def test_untrimmed_mean_breaks_a_tie_and_is_recorded_as_the_reason(self):
        vector = VECTORS["tie_chain"]
        places = placed({name: vector[name] for name in "ABCD"})
        assert [place.station for place in places] == vector["order"]
        assert [place.place for place in places] == [1, 2, 3, 4]
        assert [place.decided_by for place in places] == [UNTRIMMED, UNTRIMMED, None, None]
        assert [place.compared for place in places[:2]] == [((1, Decimal("89.60")),), ((1, Decimal("89.20")),)]

    def test_tied_stations_share_a_rank_and_the_next_rank_is_skipped(self):
        places = placed({"A": [70, 70, 70], "B": [80, 80, 80], "C": [80, 80, 80]})
        assert [(place.station, place.place, place.is_joint) for place in places] == [
            ("B", 1, True),
            ("C", 1, True),
            ("A", 3, False),
        ]


class TestPriorityIndicators:
    items = tuple(Item(number, Fraction(most), Fraction(most)) for number, most in (("1", 80), ("2", 10), ("3", 10)))
    rules = replace(PLAIN, ties=(Tie(TieStep.INDICATORS, ("2", "3")), UNTRIMMED, VOTE))

    def places(self, **stations):
        """Rank stations by their three marks; None is 不适用."""
        standings = []
        for name, points in stations.items():
            marks = {str(number): Fraction(mark) for number, mark in enumerate(points, 1) if mark is not None}
            standings.append(StationStanding(name, dict.fromkeys("abc", marks), frozenset("123").difference(marks)))
        return ranked(standings, self.items, self.rules)

    def test_tie_breaker_rescales_priority_indicators_if_one_is_inapplicable(self):
        """9 of 10, with the other one 不适用, is better than 7 of 10 twice."""
        places = self.places(X=(66, 7, 7), Y=(63, 9, None))
        assert [(place.station, place.score) for place in places] == [("Y", 80), ("X", 80)]
        assert places[0].decided_by == self.rules.ties[0]
        assert [place.compared for place in places] == [(Compared(1, Decimal(18)),), (Compared(1, Decimal(14)),)]

    def test_tie_is_not_broken_by_indicators_that_do_not_apply_to_one_of_the_stations(self):
        places = self.places(A=(80, 0, 0), B=(64, None, None))
        assert [(place.place, place.is_joint) for place in places] == [(1, True), (1, True)]
        assert places[0].compared == (Compared(1, None), Compared(2, Decimal(80)))


class TestVotes:
    @pytest.mark.parametrize(
        ("ballots", "places"),
        [
            ([FIRST_BALLOT, {"B": 2, "C": 5}], {"A": 1, "C": 2, "B": 3}),  # a run-off counts among its stations
            ([{"A": 1, "B": 9, "C": 9}, {"B": 1, "C": 9}, FIRST_BALLOT], {"A": 1, "B": 2, "C": 2}),  # corrected
            ([{"A": 3, "B": 2}], {"A": 1, "B": 1, "C": 1}),  # C became equal later
            ([{"A": 1, "B": 3, "C": 2, "D": 9}], {"B": 1, "C": 2, "A": 3}),  # D is equal no more
        ],
    )
    def test_tie_is_broken_by_the_last_ballot_covering_all_tied_stations(self, ballots, places):
        ranking = placed(dict.fromkeys("ABC", (80, 80, 80)), ballots)
        assert {place.station: place.place for place in ranking} == places
        assert all(place.decided_by == (None if place.is_joint else VOTE) for place in ranking)

    def test_vote_may_precede_other_tie_breakers(self):
        rules = replace(PLAIN, ties=(VOTE, UNTRIMMED))
        stations = {"A": [80, 80, 80, 80, 80], "B": [70, 80, 80, 80, 85], "C": [70, 80, 80, 80, 95]}
        places = placed(stations, [{"A": 1, "B": 4, "C": 1}], rules)
        assert [place.station for place in places] == ["B", "C", "A"]
        assert [place.decided_by for place in places] == [VOTE, UNTRIMMED, UNTRIMMED]
