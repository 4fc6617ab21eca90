"""A quota is named only where the missing points alone would not have given the star."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.appraisal.results.helpers import announced, downloaded
from tests.appraisal.rounds.helpers import RULES
from tests.support.visitor import links_on
from xiqiao.appraisal.results.scoring import Missed, full_stars
from xiqiao.appraisal.rounds.rules import Basis


@pytest.mark.parametrize(
    ("scores", "changes", "expected"),
    [
        ([89, 60], {}, {}),
        ([96, 89], {}, {5: Missed.QUOTA}),
        ([96, 89], {"basis": Basis.THRESHOLD}, {}),
        ([96, 95, 89], {}, {5: Missed.QUOTA, 4: Missed.QUOTA}),
        ([89, 88], {"flows_down": True}, {}),
        ([89, 88], {"flows_down": False}, {4: Missed.QUOTA}),
        ([75, 60], {"most": 1}, {3: Missed.CAP}),
    ],
)
def test_star_is_full_if_its_threshold_is_not_enough(scores, changes, expected):
    assert full_stars([*map(Decimal, scores)], replace(RULES, **changes)) == expected


def test_feedback_names_the_full_quota_without_another_score(visitor, lin, in_db):
    in_db(announced)
    sentence = "距五星分数线差 1.50 分；五星名额已满，只到线还不够"
    page = visitor("wen").open("/stations/2/star")
    assert sentence in page
    assert "距五星差" not in page
    assert "97.50" not in page
    assert sentence in downloaded(lin, next(url for url in links_on(lin.open("/rounds/1")) if "feedback" in url))
    assert "过了线的不一定评上" in lin.open("/rounds/1/results")
