"""The outcome of a station, and how it is explained to its people."""

import json
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction

import pytest

from tests.appraisal.by_hand import ONE, PLAIN, star_rules
from xiqiao.appraisal.results.explanation import arithmetic_of, compared_in, derivation_of, derivation_steps, exact_text
from xiqiao.appraisal.results.ledger import Case, CaseStation, Extra, outcomes_of
from xiqiao.appraisal.rounds.rules import AtTheEdge, Basis, Tie, TieStep


def station(key, *totals, **more):
    """Return a station whose judges gave these totals."""
    sheets = {letter: {"1": Decimal(total)} for letter, total in zip("ABC", totals, strict=False)}
    return CaseStation(key, f"{key}站", "东一", sheets, **more)


def explained(stations, rules, ballots=(), *, without=None):
    """Return the steps that the page of the last station shows. `without`: a key that older releases did not store."""
    outcomes = {outcome.station.key: outcome for outcome in outcomes_of(Case(rules, ONE, stations, ballots))}
    derivation = json.loads(json.dumps(derivation_of(outcomes[stations[-1].key], rules)))
    derivation.pop(without, None)
    return derivation_steps(derivation, rules, {}, station="东一服务站", decided=None)


def told(scores, rules, *ballots, **more):
    """Explain the last of the stations with these scores. Their keys are 0, 1, 2 …"""
    return explained(
        [station(str(key), score, score, score) for key, score in enumerate(scores)], rules, ballots, **more
    )


FULL = "分数达到，但排在名额以外"
OUT = "分数达到，但名额最后一名有并列，并列的都不入围"
CAPPED = "分数达到，但排在星级总数上限（{} 个）以外"
TIED = "名额边缘并列，由评审会决定"


@pytest.mark.parametrize(
    ("scores", "rules", "outcomes"),
    [
        ([95, 85], star_rules(), ["差 5.00 分", "评上", "达到"]),
        ([95, 92], star_rules(1, 1, 1), [FULL, "评上", "达到"]),
        ([95, 94, 93], star_rules(1, 1, 0), [FULL, FULL, FULL]),
        ([95, 92], star_rules(1, 1, 1, basis=Basis.QUOTA), ["排在名额以外", "评上", "达到"]),
        ([95, 92], star_rules(basis=Basis.THRESHOLD, most=1), [CAPPED.format(1)] * 3),
        ([95, 85, 75], star_rules(basis=Basis.THRESHOLD, most=2), ["差 15.00 分", "差 5.00 分", CAPPED.format(2)]),
        ([95, 94, 93], star_rules(1, 5, 5, most=2), [FULL, CAPPED.format(2), CAPPED.format(2)]),
        ([95, 95], star_rules(1, 2, 2, at_the_edge=AtTheEdge.ALL_OUT), [OUT, "评上", "达到"]),
        ([95, 95, 92], star_rules(1, 2, 2, at_the_edge=AtTheEdge.ALL_OUT), [FULL, "评上", "达到"]),
        ([95, 95], star_rules(basis=Basis.THRESHOLD, most=1, at_the_edge=AtTheEdge.ALL_OUT), [OUT] * 3),
        ([95, 95], star_rules(1, 1, 1, at_the_edge=AtTheEdge.ALL_IN), ["评上", "达到", "达到"]),
        ([95, 95], star_rules(1, 1, 1), [TIED, "至少评上", "达到"]),
        ([95, 94, 94], star_rules(1, 1, 1), [FULL, TIED, "至少评上"]),
    ],
)
def test_explanation_gives_the_outcome_for_each_star_level(scores, rules, outcomes):
    assert [line.outcome for line in told(scores, rules).stars] == outcomes


def test_explanation_of_a_tie_lists_the_compared_figures():
    chain = replace(star_rules(1, 1, 1), ties=(Tie(TieStep.UNTRIMMED), Tie(TieStep.VOTE)))
    assert told([95, 95], chain, {"0": 2, "1": 5}).ties == [("全部评委的平均分", "95.00"), ("评审会表决", "5 票")]
    assert told([95, 95], replace(chain, ties=(Tie(TieStep.INDICATORS, ("9",)),))).ties[0][1] == "有站点不适用"
    assert [line.quota for line in told([95], star_rules(1, 1, 1, basis=Basis.THRESHOLD)).stars] == ["不设"] * 3


@pytest.mark.parametrize(("malus", "line"), [(5, "-1.00，低于 0 按 0 计"), (4, "0.00")])
def test_explanation_shows_that_a_negative_score_counts_as_zero(malus, line):
    derivation = {"mean": "4.00", "exact": {"A": "4"}, "dropped": [], "bonus": "0.00", "published": "0.00"}
    assert arithmetic_of(derivation | {"malus": f"{malus}.00"})[2].endswith(f"= {line}")


def test_explanation_sorts_totals_by_size_to_hide_which_judge_gave_them():
    page = explained([station("0", 91, 92, 90)], PLAIN)
    assert page.arithmetic[0] == "合计：92.00 + 91.00 + 90.00 = 273.00"
    assert [judge.total for judge in page.judges] == ["92.00", "91.00", "90.00"]


def test_explanation_invents_no_cause_for_a_result_in_the_old_format():
    page = told([95, 92], star_rules(1, 1, 1), without="missed")
    assert [line.outcome for line in page.stars] == ["分数达到，但没有入围", "评上", "达到"]


def test_hint_about_the_next_star_gives_the_missing_points_or_says_the_quota_is_full():
    assert told([95, 65], star_rules(basis=Basis.THRESHOLD, most=1)).next_star == "距三星差 5.00 分"
    assert told([95, 90], star_rules(1, 1, 1)).next_star == f"五星{FULL}"


def test_explanation_shows_totals_as_not_counted_if_there_are_too_few_judges():
    page = explained([station("0", 90, 91)], PLAIN)
    assert [judge.use for judge in page.judges] == ["评委不足，没有计入"] * 2
    assert page.how == "评委不足：有 2 名评委的评分，至少要 3 名"


@pytest.mark.parametrize(
    ("value", "words"),
    [("195/2", "97.50"), ("1331/16", "83.1875"), ("265/3", "约 88.33"), ("90", "90.00")],
)
def test_rounded_figures_in_an_explanation_are_shown_as_approximate(value, words):
    assert exact_text(Fraction(value)) == words


def test_tie_breaking_figures_can_be_read_from_results_in_the_old_format():
    """They hold one figure for each step of the chain."""
    assert compared_in({"compared": ["89.60", None]}) == [(1, "89.60"), (2, None)]


def test_veto_keeps_the_score_but_removes_rank_and_star():
    """Such a station is listed after those with a place, and before those with too few judges."""
    veto = Extra("veto", Decimal(0), "安全责任事故", "评审会 2026-1")
    stations = [station("few", 99, 99), station("out", 99, 99, 99, extras=[veto]), station("next", 95, 95, 95)]
    first, out, few = outcomes_of(Case(star_rules(1, 1, 1), ONE, stations))
    assert (first.place.place, first.starred.level) == (1, 5)
    assert (out.score.published, out.place, out.starred.level) == (99, None, 0)
    assert few.score.published is None
