"""Warnings about decisions by hand that exceed a quota or leave a place unused."""

from dataclasses import replace
from decimal import Decimal
from string import ascii_uppercase

import pytest

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.results.lines import ResultLine
from xiqiao.appraisal.results.models import Decision, Result
from xiqiao.appraisal.results.scoring import StationPlace, stars_of
from xiqiao.appraisal.rounds.rules import AtTheEdge, Basis, RoundRules, Star
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sign_offs.quotas import quota_warnings

TWO = RoundRules(stars=(Star(5, Decimal(90), 2), Star(4, Decimal(80)), Star(3, Decimal(70))), flows_down=False)
TWO_AND_ONE = replace(TWO, stars=(Star(5, Decimal(90), 2), Star(4, Decimal(80), 1), Star(3, Decimal(70))))
FLOWING = replace(TWO_AND_ONE, flows_down=True)
ALL_IN = replace(TWO, at_the_edge=AtTheEdge.ALL_IN)
ALL_OUT = replace(TWO, at_the_edge=AtTheEdge.ALL_OUT)
CAP_OF_ONE = replace(TWO, most=1)
EXCEEDED = "五星有 3 个，名额是 2 个。"
WAITING = "，还有够条件的站点没有评上。"
UNUSED = f"五星有 1 个，名额是 2 个{WAITING}"
#: Rules, the scores of the stations A, B, …, the stars decided by hand, and each warning with its stations.
CASES = {
    "tie within the quota": (TWO, [96, 94, 94], {"B": 5, "C": 4}, {}),
    "tie half decided": (TWO, [96, 94, 94], {"B": 4}, {}),
    "both win the tie": (TWO, [96, 94, 94], {"B": 5, "C": 5}, {EXCEEDED: "BC"}),
    "winner is overtaken": (TWO, [98, 96, 94, 94], {"C": 5, "D": 4}, {EXCEEDED: "C"}),
    "second place for a tie": (TWO, [94, 94, 94], {"A": 5, "B": 4, "C": 4}, {UNUSED: "BC"}),
    "lowered while another waits": (TWO, [98, 96, 94], {"A": 4}, {UNUSED: "A"}),
    "swapped": (TWO, [98, 96, 94], {"A": 4, "C": 5}, {}),
    "too few good stations": (TWO, [98, 85, 75], {"C": 4}, {}),
    "lowered while nobody waits": (TWO, [98, 96, 85], {"A": 4}, {}),
    "quotas do not apply": (replace(TWO, basis=Basis.THRESHOLD), [98, 96, 85], {"C": 5}, {}),
    "thresholds do not apply": (replace(TWO, basis=Basis.QUOTA), [60, 50, 40], {"A": 4}, {UNUSED: "A"}),
    "rules admit the tie": (ALL_IN, [96, 94, 94, 75], {"D": 4}, {}),
    "rules exclude the tie": (ALL_OUT, [96, 94, 94, 75], {"D": 4}, {}),
    "lowered into a full level": (TWO_AND_ONE, [98, 85], {"A": 4}, {"四星有 2 个，名额是 1 个。": "A"}),
    "raised from a full level": (TWO_AND_ONE, [88, 85], {"A": 5}, {f"四星有 0 个，名额是 1 个{WAITING}": "A"}),
    "place passes down": (FLOWING, [98, 96, 85], {"A": 4}, {}),
    "passed place is withdrawn": (
        FLOWING,
        [88, 87, 86, 75],
        {"D": 5},
        {"四星有 3 个，名额是 2 个（含上一级没有用完的 1 个）。": "D"},
    ),
    "tie at the cap": (CAP_OF_ONE, [94, 94], {"A": 5, "B": 0}, {}),
    "cap unused": (CAP_OF_ONE, [75, 75], {"A": 0, "B": 0}, {f"三星有 0 个，总数上限以内可以评 1 个{WAITING}": "AB"}),
    "cap exceeded": (CAP_OF_ONE, [85, 75], {"B": 3}, {"全部星级有 2 个，上限是 1 个，改好以后才能签字。": "B"}),
}


def lines_for(rules, scores, decided):
    places = [
        StationPlace(name, scores.index(score) + 1, Decimal(score))
        for name, score in zip(ascii_uppercase, scores, strict=False)
    ]
    stars = stars_of(places, rules)
    lines = []
    for place in places:
        starred = stars[place.station]
        result = Result(
            published=place.score,
            computed_star=starred.level,
            is_undecided=starred.is_undecided,
            derivation={"vetoes": [], "highest_star": starred.highest},
        )
        decision = Decision(decided_star=decided[place.station]) if place.station in decided else None
        lines.append(ResultLine(result, place.station, village="", decision=decision, is_ranked=True))
    return lines


def warnings_for(rules, lines, stage=Stage.NOTICE):
    warnings = quota_warnings(Round(rules=rules, stage=stage), lines)
    return {warning.text: "".join(line.name for line in warning.lines) for warning in warnings}


@pytest.mark.parametrize(("rules", "scores", "decided", "expected"), CASES.values(), ids=CASES)
def test_warning_gives_both_numbers_and_the_stations(rules, scores, decided, expected):
    assert warnings_for(rules, lines_for(rules, scores, decided)) == expected


def test_tie_of_an_older_release_is_for_the_next_star():
    lines = lines_for(TWO, [96, 94, 94], {"B": 4, "C": 4})
    for line in lines:
        del line.result.derivation["highest_star"]
    assert warnings_for(TWO, lines) == {UNUSED: "BC"}


def test_vetoed_station_does_not_wait_for_a_place():
    lines = lines_for(TWO, [98, 96, 94], {"A": 4})
    lines[2].result.derivation["vetoes"] = [["安全事故", "纪要3号"]]
    assert warnings_for(TWO, lines) == {}


def test_decided_round_has_no_warning():
    assert warnings_for(TWO, lines_for(TWO, [96, 94, 94], {"B": 5, "C": 5}), Stage.DECIDED) == {}
