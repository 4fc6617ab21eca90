"""The scores of a round as dots against the thresholds."""

from decimal import Decimal as D

import pytest

from tests.appraisal.results.helpers import closed
from xiqiao.appraisal.round_page.score_dots import score_dots
from xiqiao.appraisal.rounds.rules import Basis, RoundRules, Star

STARS = (Star(5, D("94.5")), Star(4, D(90)), Star(3, D(80)))
RULES = RoundRules(STARS)


def test_scores_with_the_same_whole_points_share_a_column():
    dots = score_dots([D(80), D("80.99"), D("99.2")], RULES)
    assert (dots.lowest, dots.columns) == (80, [(2.5, 2), (97.5, 1)])
    assert dots.lines == [(0, "三星", 80), (50, "四星", 90), (72.5, "五星", D("94.5"))]


@pytest.mark.parametrize("outlier", [-5, 0, 61, 85, 1000])
def test_every_dot_lies_on_its_own_side_of_each_threshold(outlier):
    scores = [*map(D, (outlier, "79.99", 80, "89.99", 90, "94.49", "94.5", 100))]
    dots = score_dots(scores, RULES)
    positions = [position for position, count in dots.columns for _ in range(count)]
    assert 0 <= min(positions) < max(positions) <= 100
    for line, _, threshold in dots.lines:
        assert [position > line for position in positions] == [score >= threshold for score in sorted(scores)]


def test_there_is_no_plot_without_scores_or_thresholds():
    assert score_dots([], RULES) is None
    assert score_dots([D(90)], RoundRules((Star(5, None, quota=1),))) is None
    assert score_dots([D(90)], RoundRules(STARS, basis=Basis.QUOTA)) is None


def test_results_page_renders_an_unnamed_dot_for_each_score_only_for_readers_of_all_scores(visitor, in_db):
    in_db(closed)
    page = visitor("lin").open("/rounds/1/results")
    figure = page.html.partition('<figure class="score-dots">')[2].partition("</figure>")[0]
    assert figure.count("<circle") == page.html.count('href="/stations/') > 0
    assert ("三星" in figure, "东一" in figure) == (True, False)
    for login in ("gu", "feng", "wen"):
        assert "score-dots" not in visitor(login).open("/rounds/1/results", status=403), login
