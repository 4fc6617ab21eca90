"""Footer and remarks of the 得分一览表."""

from decimal import Decimal
from fractions import Fraction

import pytest

from xiqiao.appraisal.results.explanation import derivation_of
from xiqiao.appraisal.results.ledger import Case, CaseStation, outcomes_of
from xiqiao.appraisal.results.lines import ResultLine
from xiqiao.appraisal.results.models import Decision, Result
from xiqiao.appraisal.results.scoring import Item
from xiqiao.appraisal.round_page.overview_notes import recount_notes, row_remarks
from xiqiao.appraisal.rounds.rules import AtTheEdge, Basis, RoundRules, Star

STARS = (Star(5, Decimal(90), 1), Star(4, Decimal(80)))
MISSED, VOTED = "未进入五星名额", "同分按评审会表决定名额"


def results_for(points, rules, ballots=()):
    """Return a result for each of these scores, which all judges gave."""
    stations = [
        CaseStation(key=str(key), name="站", unit="村", sheets={judge: {"1": Decimal(score)} for judge in "ABC"})
        for key, score in enumerate(points)
    ]
    case = Case(rules=rules, items=[Item("1", Fraction(100), Fraction(100))], stations=stations, ballots=ballots)
    return [
        Result(
            published=outcome.score.published,
            judges=3,
            place=outcome.place.place,
            computed_star=outcome.starred.level,
            is_undecided=outcome.starred.is_undecided,
            derivation=derivation_of(outcome, rules),
        )
        for outcome in outcomes_of(case)
    ]


def remarks(results, rules, decision=None):
    return ["、".join(row_remarks(ResultLine(row, "站", "村", decision, True), results, rules)) for row in results]


@pytest.mark.parametrize(
    ("points", "options", "ballots", "expected"),
    [
        ((95, 90, 89, 89), {}, [], ["", MISSED, "", ""]),
        ((60, 50), {"basis": Basis.QUOTA}, [], ["在五星名额内", f"{MISSED}、在四星名额内"]),
        ((95, 85), {"most": 1}, [], ["", "未进入四星名额、总名额已满"]),
        ((95, 95), {}, [], ["名额边缘并列、待评审会决定"] * 2),
        ((95, 95, 95), {}, [{"0": 3, "1": 1, "2": 1}], [VOTED, *[f"{MISSED}、{VOTED}"] * 2]),
        ((95, 95), {"at_the_edge": AtTheEdge.ALL_IN}, [], ["同分的都进入五星名额"] * 2),
        ((95, 95), {"at_the_edge": AtTheEdge.ALL_OUT}, [], [f"{MISSED}、名额最后一名并列的都不入围"] * 2),
    ],
)
def test_remarks_name_the_quota_or_vote_that_decided_a_star(points, options, ballots, expected):
    rules = RoundRules(STARS, **options)
    assert remarks(results_for(points, rules, ballots), rules) == expected


def test_remarks_name_a_decision_without_its_reason():
    rules = RoundRules(STARS)
    decision = Decision(decided_star=5, reason="群众反映好")
    assert remarks(results_for([85], rules), rules, decision) == ["计算为四星、评审会改定"]


def test_footer_has_exact_factors_and_a_tolerance_that_covers_inapplicable_lines():
    table = (("甲", 20, 5), ("乙", 40, 10), ("丙", 40, 30))
    names = {Item(name, Fraction(weight), Fraction(most)): name for name, weight, most in table}
    results = results_for([85], RoundRules(STARS))
    _, *factors, rounding = recount_notes(names, results, first_column=3)
    assert factors == [
        "“甲”至“乙”（C 至 D 列）：满分 15，权重 60，系数 400%。",
        "“丙”（E 列）：满分 30，权重 40，系数 4/3。",
    ]
    assert "尾差不超过 0.06 分" in rounding
    results[0].derivation["inapplicable"] = ["丙"]
    *_, spreading, rounding = recount_notes(names, results, first_column=3)
    assert "× 100 ÷（100 − 不适用各项的权重）" in spreading
    assert "尾差不超过 0.08 分" in rounding
