"""What a station's people read of each star: that they have it, what was lacking, or what kept them from it."""

import json
from dataclasses import replace
from decimal import Decimal

import pytest

from tests.appraisal.test_ledger import found, station
from xiqiao.appraisal.results.explanation import arithmetic_of, derivation_of, derivation_steps
from xiqiao.appraisal.rounds.rules import AtTheEdge, Basis, RoundRules, Star, Tie, TieStep

LINES = (Decimal(90), Decimal(80), Decimal(70))


def rules(*quotas, basis=Basis.BOTH, **more):
    stars = zip((5, 4, 3), (None,) * 3 if basis is Basis.QUOTA else LINES, quotas or (None,) * 3, strict=True)
    return RoundRules(stars=tuple(Star(*star) for star in stars), basis=basis, ties=(), **more)


def told(scores, rules, *ballots, change=lambda derivation: None):
    """The last of the stations with these scores, as its page tells it. Their keys are 0, 1, 2 …"""
    stations = [station(str(n), *[score - 40] * 3) for n, score in enumerate(scores)]
    outcome = found(*stations, rules=rules, ballots=ballots)[stations[-1].key]
    derivation = json.loads(json.dumps(derivation_of(outcome, rules)))
    change(derivation)
    return derivation_steps(derivation, rules, {}, station="东一服务站", decided=None)


FULL = "分数达到，但排在名额以外"
OUT = "分数达到，但名额最后一名有并列，并列的都不入围"
CAPPED = "分数达到，但排在星级总数上限（{} 个）以外"
TIED = "名额边缘并列，由评审会决定"


@pytest.mark.parametrize(
    ("scores", "rules", "came"),
    [
        ([95, 85], rules(), ["差 5.00 分", "评上", "达到"]),
        ([95, 92], rules(1, 1, 1), [FULL, "评上", "达到"]),
        ([95, 94, 93], rules(1, 1, 0), [FULL, FULL, FULL]),
        ([95, 92], rules(1, 1, 1, basis=Basis.QUOTA), ["排在名额以外", "评上", "达到"]),
        ([95, 92], rules(basis=Basis.THRESHOLD, most=1), [CAPPED.format(1)] * 3),
        ([95, 85, 75], rules(basis=Basis.THRESHOLD, most=2), ["差 15.00 分", "差 5.00 分", CAPPED.format(2)]),
        ([95, 94, 93], rules(1, 5, 5, most=2), [FULL, CAPPED.format(2), CAPPED.format(2)]),
        ([95, 95], rules(1, 2, 2, at_the_edge=AtTheEdge.ALL_OUT), [OUT, "评上", "达到"]),
        ([95, 95, 92], rules(1, 2, 2, at_the_edge=AtTheEdge.ALL_OUT), [FULL, "评上", "达到"]),
        ([95, 95], rules(basis=Basis.THRESHOLD, most=1, at_the_edge=AtTheEdge.ALL_OUT), [OUT] * 3),
        ([95, 95], rules(1, 1, 1, at_the_edge=AtTheEdge.ALL_IN), ["评上", "达到", "达到"]),
        ([95, 95], rules(1, 1, 1), [TIED, "至少评上", "达到"]),
        ([95, 94, 94], rules(1, 1, 1), [FULL, TIED, "至少评上"]),
    ],
)
def test_each_star_says_what_came_of_it(scores, rules, came):
    assert [line.outcome for line in told(scores, rules).stars] == came


def test_equal_stations_are_told_what_was_compared():
    chain = replace(rules(1, 1, 1), ties=(Tie(TieStep.UNTRIMMED), Tie(TieStep.VOTE)))
    assert told([95, 95], chain, {"0": 2, "1": 5}).ties == [("全部评委的平均分", "95.00"), ("评审会表决", "5 票")]
    assert told([95, 95], replace(chain, ties=(Tie(TieStep.INDICATORS, ("9",)),))).ties[0][1] == "有站点不适用"
    assert [line.quota for line in told([95], rules(1, 1, 1, basis=Basis.THRESHOLD)).stars] == ["不设"] * 3


@pytest.mark.parametrize(("malus", "line"), [(5, "-1.00，低于 0 按 0 计"), (4, "0.00")])
def test_a_score_is_never_below_nothing(malus, line):
    derivation = {"mean": "4.00", "exact": {"A": "4"}, "dropped": [], "bonus": "0.00", "published": "0.00"}
    assert arithmetic_of(derivation | {"malus": f"{malus}.00"})[2].endswith(f"= {line}")


def test_the_sum_does_not_give_away_the_order_of_the_judges():
    derivation = derivation_of(found(station("0", 51, 52, 50), rules=rules())["0"], rules())
    page = derivation_steps(derivation, rules(), {}, station="东一", decided=None)
    assert page.arithmetic[0] == "合计：92.00 + 91.00 + 90.00 = 273.00"
    assert [judge.total for judge in page.judges] == ["92.00", "91.00", "90.00"]


def test_of_an_older_result_no_cause_is_made_up():
    page = told([95, 92], rules(1, 1, 1), change=lambda derivation: derivation.pop("missed"))
    assert [line.outcome for line in page.stars] == ["分数达到，但没有入围", "评上", "达到"]


def test_the_way_to_the_next_star_says_what_is_lacking():
    assert told([95, 65], rules(basis=Basis.THRESHOLD, most=1)).next_star == "距三星差 5.00 分"
    assert told([95, 90], rules(1, 1, 1)).next_star == f"五星{FULL}"


def test_totals_of_too_few_judges_are_not_told_as_counted():
    outcome = found(station("0", 50, 51), rules=rules())["0"]
    page = derivation_steps(
        json.loads(json.dumps(derivation_of(outcome, rules()))), rules(), {}, station="东一", decided=None
    )
    assert [judge.use for judge in page.judges] == ["评委不足，没有计入"] * 2
    assert page.how == "评委不足：有 2 名评委的评分，至少要 3 名"
