"""名次: equal scores are told apart group by group; nothing that was not found out of a station counts against it."""

from dataclasses import replace
from decimal import Decimal
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.appraisal.test_scoring import ONE, RULES, VECTORS, panels, stood
from xiqiao.appraisal.results.scoring import Compared, Item, StationStanding, figures_of, places_of, score_of
from xiqiao.appraisal.rounds.rules import Tie, TieStep

UNTRIMMED = Tie(TieStep.UNTRIMMED)
VOTE = Tie(TieStep.VOTE)


def ranked(standings, items=ONE, rules=RULES, ballots=()):
    scores = {standing.station: score_of(items, standing, rules) for standing in standings}
    figures = {standing.station: figures_of(items, standing, scores[standing.station], rules) for standing in standings}
    return places_of(scores.values(), figures, ballots, rules)


def placed(stations, ballots=(), rules=RULES):
    return ranked([stood(name, totals) for name, totals in stations.items()], rules=rules, ballots=ballots)


def voted(*ballots, names="ABC", rules=RULES):
    """Places of stations that nothing but votes can tell apart."""
    places = placed({name: [80, 80, 80] for name in names}, ballots, rules)
    return {place.station: place.place for place in places}


class TestPlaces:
    def test_are_counted_as_at_a_contest(self):
        vector = VECTORS["competition_rank"]
        places = placed({str(number): [score] * 3 for number, score in enumerate(vector["scores"])})
        assert [place.place for place in places] == vector["rank_1224"]

    def test_the_untrimmed_mean_tells_equal_stations_apart_and_is_named(self):
        vector = VECTORS["tie_chain"]
        places = placed({name: vector[name] for name in "ABCD"})
        assert [place.station for place in places] == vector["order"]
        assert [place.place for place in places] == [1, 2, 3, 4]
        assert [place.decided_by for place in places] == [UNTRIMMED, UNTRIMMED, None, None]
        assert [place.compared for place in places[:2]] == [((1, Decimal("89.60")),), ((1, Decimal("89.20")),)]

    def test_what_nothing_tells_apart_shares_a_place(self):
        found = placed({"A": [80, 80, 80], "B": [80, 80, 80], "C": [70, 70, 70]})
        assert [(place.place, place.is_joint) for place in found] == [(1, True), (1, True), (3, False)]
        found = placed({name: [80, 80, 80] for name in "ABC"}, [{"A": 5, "B": 3, "C": 3}])
        assert [place.decided_by for place in found] == [VOTE, None, None]

    @given(st.dictionaries(st.text("ABCDEFGH", min_size=1, max_size=3), panels, max_size=12))
    def test_never_rank_a_lower_published_score_above_a_higher(self, stations):
        places = placed(stations)
        assert sorted((place.score for place in places), reverse=True) == [place.score for place in places]
        for place in places:
            assert place.place == 1 + sum(other.place < place.place for other in places)
            equals = [o for o in places if (o.score, o.compared) == (place.score, place.compared) and o is not place]
            assert place.is_joint == bool(equals) == any(o.place == place.place for o in places if o is not place)


class TestPriorityIndicators:
    items = tuple(
        Item(number, Fraction(weight), Fraction(weight)) for number, weight in (("1", 80), ("2", 10), ("3", 10))
    )
    rules = replace(RULES, ties=(Tie(TieStep.INDICATORS, ("2", "3")), UNTRIMMED, VOTE))

    def ranked(self, *standings):
        """Each a name with its marks; None: 不适用. All are built to the same score."""
        return ranked([self.stood(*standing) for standing in standings], self.items, self.rules)

    def stood(self, name, *marks):
        given_marks = {str(number): Fraction(mark) for number, mark in enumerate(marks, 1) if mark is not None}
        apart = frozenset({"1", "2", "3"} - given_marks.keys())
        return StationStanding(name, dict.fromkeys("abc", given_marks), apart)

    def test_tell_who_reached_more_of_them(self):
        places = self.ranked(("A", 66, 7, 7), ("B", 64, 8, 8))
        assert [(place.station, place.decided_by) for place in places] == [(name, self.rules.ties[0]) for name in "BA"]

    def test_are_stretched_over_what_applies(self):
        """9 of 10, with the other one 不适用, is better than 7 of 10 twice."""
        places = self.ranked(("Y", 66, 7, 7), ("X", 63, 9, None))
        assert [(place.station, place.score) for place in places] == [("X", 80), ("Y", 80)]
        assert [place.compared for place in places] == [(Compared(1, Decimal(18)),), (Compared(1, Decimal(14)),)]

    def test_that_do_not_apply_to_one_of_the_equals_say_nothing_of_any(self):
        places = self.ranked(("A", 80, 0, 0), ("B", 64, None, None))
        assert [(place.place, place.is_joint) for place in places] == [(1, True), (1, True)]
        assert places[0].compared == (Compared(1, None), Compared(2, Decimal(80)))


class TestVotes:
    def test_of_a_run_off_are_not_compared_with_those_of_the_first_ballot(self):
        first = {"A": 3, "B": 2, "C": 2}
        run_off = {"B": 5, "C": 2}
        assert voted(first) == {"A": 1, "B": 2, "C": 2}
        assert voted(first, run_off) == {"A": 1, "B": 2, "C": 3}

    @pytest.mark.parametrize("wrong", [[{"A": 1, "B": 9, "C": 3}], [{"A": 9, "B": 1, "C": 1}, {"B": 1, "C": 9}]])
    def test_are_corrected_by_another_ballot_on_the_same_stations_with_its_run_offs(self, wrong):
        assert voted(*wrong, {"A": 3, "B": 2, "C": 2}) == {"A": 1, "B": 2, "C": 2}

    def test_say_nothing_where_one_came_later(self):
        """Until all are voted on together."""
        early_ballot = {"A": 3, "B": 2}
        assert voted(early_ballot) == {"A": 1, "B": 1, "C": 1}
        assert voted(early_ballot, {"A": 1, "B": 2, "C": 3}) == {"C": 1, "B": 2, "A": 3}

    def test_still_hold_among_the_others_when_one_has_another_score_now(self):
        assert voted({"A": 1, "B": 3, "C": 9}, names="AB") == {"B": 1, "A": 2}

    def test_may_come_before_other_steps(self):
        rules = replace(RULES, ties=(VOTE, UNTRIMMED))
        stations = {"A": [80, 80, 80, 80, 80], "B": [70, 80, 80, 80, 85], "C": [70, 80, 80, 80, 95]}
        places = placed(stations, [{"A": 1, "B": 4, "C": 1}], rules)
        assert [place.station for place in places] == ["B", "C", "A"]
        assert [place.decided_by for place in places] == [VOTE, UNTRIMMED, UNTRIMMED]
