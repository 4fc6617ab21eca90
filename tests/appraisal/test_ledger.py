"""What the results of a round follow from: bonus, veto, 评委不足 and 不适用 together."""

from decimal import Decimal
from fractions import Fraction

from tests.appraisal.test_scoring_stars import BOTH
from xiqiao.appraisal.results.ledger import Case, CaseStation, Extra, Shared, outcomes_of
from xiqiao.appraisal.results.scoring import Item

ITEMS = (Item("1", Fraction(60), Fraction(60)), Item("2", Fraction(40), Fraction(40)))


def station(key, *marks, **more):
    """A station whose judges gave these points for the first item; the second is shared, 40 of 40."""
    sheets = {letter: {"1": Decimal(points)} for letter, points in zip("ABCDEFG", marks, strict=False)}
    return CaseStation(key, f"{key}站", "东一", sheets, {"2": Shared(Decimal(40), "collected")}, **more)


def found(*stations, rules=BOTH, ballots=()):
    return {outcome.station.key: outcome for outcome in outcomes_of(Case(rules, ITEMS, stations, ballots))}


VETO = Extra("veto", Decimal(0), "安全责任事故", "评审会 2026-1")


def test_the_best_come_first_then_those_ruled_out_then_those_without_a_number():
    order = list(
        found(
            station("few", 60, 60),
            station("low", 30, 30, 30),
            station("out", 60, 60, 60, extras=[VETO]),
            station("high", 50, 50, 50),
        )
    )
    assert order == ["high", "low", "out", "few"]


def test_a_veto_leaves_the_score_and_takes_place_and_star():
    outcomes = found(station("out", 60, 60, 60, extras=[VETO]), station("next", 55, 55, 55))
    assert outcomes["out"].score.published == Decimal("100.00")
    assert (outcomes["out"].place, outcomes["out"].starred.level) == (None, 0)
    assert (outcomes["next"].place.place, outcomes["next"].starred.level) == (1, 5)
