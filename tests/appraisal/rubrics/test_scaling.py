"""A scaled table is computed from its points in exact fractions. Weights that the office typed stay its own."""

import re
from decimal import Decimal
from fractions import Fraction
from random import Random

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import update
from sqlalchemy.exc import DBAPIError

from tests.appraisal.office_figures.helpers import begin, paste
from tests.appraisal.results.helpers import recomputed, recount_difference
from tests.appraisal.rounds.helpers import RULES, loaded, scale
from tests.appraisal.short import chosen, hand_in_points, scores
from tests.meetings.papers.helpers import words_of
from xiqiao.appraisal.results.scoring import total_of
from xiqiao.appraisal.rubrics.draft_lines import DraftLine
from xiqiao.appraisal.rubrics.indicators import Gathering, IndicatorKind
from xiqiao.appraisal.rubrics.models import Indicator, item_of
from xiqiao.appraisal.rubrics.versions import new_indicator, scaled_around_office, scaled_to_full_weight
from xiqiao.appraisal.rules_in_words import rule_sections
from xiqiao.core.db import db

HEAD = ["考核内容", "评分标准", "分值"]
POINTS_120 = [10] * 4 + [5] * 16
TABLE_120 = (HEAD, *([f"指标{number}", "酌情给分", most] for number, most in enumerate(POINTS_120)))
#: Two ways to 108 points.
MARKS_108 = ([10] * 4 + [4] * 12 + [5] * 4, [7] * 4 + [5] * 16, POINTS_120)
TABLE_70_30 = (HEAD, ["班子", "酌情给分", 45], ["业绩", "酌情给分", 20], ["保障", "酌情给分", 35], ["日常", "折算", 30])


def printed_factor(indicators) -> tuple[Fraction, bool]:
    """Read from the 评定办法 what a point counts, and whether that also holds for the office's points."""
    words = "".join(rule_sections(RULES, "", indicators)["得分"])
    if match := re.search(r"合计 ÷ ([\d.]+) × ([\d.]+)", words):
        factor = Fraction(match[2]) / Fraction(match[1])
    elif match := re.search(r"合计 × ([\d.]+)%", words):
        factor = Fraction(match[1]) / 100
    else:
        assert "各项得分相加" in words
        factor = Fraction(1)
    return factor, "连同党建办录入的" in words


@pytest.mark.parametrize("scaled", [scaled_to_full_weight, scaled_around_office])
def test_scaled_total_matches_the_printed_formula_for_rubrics_of_80_to_150_points(scaled):
    random = Random(112)
    for total in [*range(80, 151)] * 3:
        office_points = random.choice([0, 15, 20, 30])
        halves = 2 * (total - office_points)
        cuts = [0, *sorted(random.sample(range(1, halves), random.randint(1, 24))), halves]
        lines = [
            DraftLine(str(index), "", "指标", IndicatorKind.MANUAL, scale((cuts[index + 1] - cut) / 2, step=0.5))
            for index, cut in enumerate(cuts[:-1])
        ]
        if office_points:
            lines.append(DraftLine("日常", "", "日常", IndicatorKind.MANUAL, scale(office_points), Gathering.OFFICE))
        indicators = [new_indicator(position, line) for position, line in enumerate(scaled(lines), 1)]
        marks = {line.number: Fraction(random.randint(0, int(line.most * 100)), 100) for line in indicators}
        factor, includes_office = printed_factor(indicators)
        unscaled_points = 0 if includes_office else marks.get("日常", 0)
        expected = (sum(marks.values()) - unscaled_points) * factor + unscaled_points
        assert total_of([*map(item_of, indicators)], marks, frozenset()) == expected, lines
        assert sum(line.weight for line in indicators) == 100


def test_total_of_108_out_of_120_is_scaled_to_90_in_results_and_papers(lin, visitor, in_db):
    begin(lin, in_db, TABLE_120, full_points="100")
    in_db(lambda: hand_in_points(*MARKS_108))
    lin.fill_in("/rounds/1", "/rounds/1/advance")
    lin.fill_in("/rounds/1", "/rounds/1/signing")
    assert in_db(scores) == [("90.00", 5), ("90.00", 5), ("100.00", 5)]
    assert in_db(recount_difference) is None
    assert "合计 108 分</strong>，满分 120" in visitor("judge-a").open("/sheets/1")
    paper = words_of(lin.client.get("/rounds/1/feedback.docx").data)
    assert paper.count("评委打分 108 ÷ 120 × 100\n100\n90\n") == 2
    assert "尾差" not in paper


@pytest.mark.parametrize("is_later_round", [False, True])
def test_office_figure_keeps_its_weight_when_judged_indicators_are_rescaled(lin, in_db, is_later_round):
    begin(lin, in_db, TABLE_70_30, role_5="office", is_rest_scaled="y")
    if is_later_round:
        lin.fill_in("/rounds/short/rubrics/1", title="第二轮", most_2="35", most_3="20", **in_db(chosen))
    else:
        lin.fill_in("/rounds/1/table", most_2="35", most_3="20")
    weights = in_db(lambda: [line.exact_weight for line in loaded(1 + is_later_round).rubric.indicators])
    assert weights == [31.5, 24.5, 14, 30]


def test_changing_the_points_of_an_office_figure_rescales_the_judged_indicators(lin, in_db):
    begin(lin, in_db, TABLE_70_30, role_5="office", is_rest_scaled="y")
    lin.fill_in("/rounds/1/table", most_4="40")
    paste(lin, "东一\t40\n东二\t40\n西一\t0")
    in_db(lambda: hand_in_points(*[[45, 20, 25]] * 3))
    lin.fill_in("/rounds/1", "/rounds/1/advance")
    assert in_db(scores) == [("94.00", 5), ("94.00", 5), ("54.00", 0)]


@pytest.mark.parametrize(
    ("weights", "expected"),
    [
        (["33.34", "33.33", "33.33"], ["33.34", "33.33", "33.33"]),  # scaling would give the same figures
        (["10", "30", "60"], ["10", "30", "60"]),  # the first equals its points
        (["20", "40", "60"], ["50/3", "100/3", "50"]),
    ],
)
def test_explicit_weights_do_not_change_when_indicator_points_are_edited(lin, in_db, weights, expected):
    rows = ([*HEAD, "权重"], *([f"指标{row}", "酌情给分", 10, Decimal(weight)] for row, weight in enumerate(weights)))
    begin(lin, in_db, rows, full_points="100")
    lin.fill_in("/rounds/1/table", most_1="20")
    assert in_db(lambda: [line.exact_weight for line in loaded(1).rubric.indicators]) == [*map(Fraction, expected)]
    assert "按考评表里的权重相加" in lin.open("/rounds/1")


def migrate_again():
    db.session.commit()
    db.session.remove()
    downgrade(revision="0106")
    upgrade()


@pytest.mark.long
@pytest.mark.both_engines
@pytest.mark.parametrize(("had_results", "expected"), [(True, ["90.02", "89.99"]), (False, ["90.00", "90.00"])])
def test_migration_keeps_rounded_weights_only_for_rounds_that_have_results(lin, in_db, had_results, expected):
    begin(lin, in_db, TABLE_120, full_points="100")
    in_db(lambda: hand_in_points(*MARKS_108))
    if had_results:
        lin.fill_in("/rounds/1", "/rounds/1/advance")
    in_db(migrate_again)
    if had_results:
        in_db(recomputed)
    else:
        lin.fill_in("/rounds/1", "/rounds/1/advance")
    assert sorted(score for score, _ in in_db(scores)[:2]) == sorted(expected)
    assert in_db(recount_difference) is None
    with pytest.raises(DBAPIError, match="never changed"), in_db:
        db.session.execute(update(Indicator).values(scaling_json=None))


@pytest.mark.long
def test_migration_detects_scaled_rubrics_and_leaves_typed_weights_alone(lin, in_db):
    begin(lin, in_db, TABLE_70_30, role_5="office", is_rest_scaled="y")
    begin(lin, in_db, ([*HEAD, "权重"], ["甲", "酌情给分", 60, 50.01], ["乙", "酌情给分", 60, 49.99]))

    def scalings():
        return [line.scaling for key in (1, 2) for line in loaded(key).rubric.indicators]

    before = in_db(scalings)
    assert [scaling and scaling.target for scaling in before] == [70, 70, 70, None, None, None]
    in_db(migrate_again)
    assert in_db(scalings) == before
