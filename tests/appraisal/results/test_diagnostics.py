"""诊断: disagreement, leniency, and stars that depend on one judge."""

from dataclasses import astuple, replace
from decimal import Decimal
from fractions import Fraction

from tests.appraisal.by_hand import judged
from tests.appraisal.random_rounds import random_case
from xiqiao.appraisal.results.diagnostics import disagreements, leave_one_out, leniencies
from xiqiao.appraisal.results.ledger import outcomes_of


def test_total_far_from_the_median_of_three_or_more_judges_is_a_disagreement():
    totals = {"S1": judged([70, 80, 95]), "S2": judged([10, 90]), "S3": judged([75, 80, 85])}
    assert [*map(astuple, disagreements(totals, Fraction(5)))] == [("S1", "C", 95, 80, 15), ("S1", "A", 70, 80, 10)]


def test_leniency_is_a_judges_mean_difference_from_the_other_judges():
    totals = {"S1": judged([70, 80]), "S2": judged([82, 96]), "S3": judged([70])}
    assert [*map(astuple, leniencies(totals))] == [("A", -12, 2), ("B", 12, 2)]


def counted_again(case):
    """The slow way: station → judge → its star in a round that this judge never entered, where it is another.

    A station with a score keeps one, however few judges are left. A station without a score gains none.
    """
    stars = {outcome.station.key: outcome.starred.level for outcome in outcomes_of(case)}
    changed_stars = {}
    for judge in {judge for station in case.stations for judge in station.sheets}:
        left = []
        for outcome in outcomes_of(case):
            sheets = outcome.station.sheets
            others = {other: marks for other, marks in sheets.items() if other != judge}
            has_others = bool(outcome.score.totals.keys() - {judge})
            kept = {} if outcome.score.published is None else others if has_others else sheets
            left.append(replace(outcome.station, sheets=kept))
        for outcome in outcomes_of(replace(case, stations=left, rules=replace(case.rules, smallest_panel=1))):
            if outcome.starred.level != stars[outcome.station.key]:
                changed_stars.setdefault(outcome.station.key, {})[judge] = outcome.starred.level
    return changed_stars


def test_smallest_panel_of_judges_who_agree_makes_no_station_critical():
    starred = 0
    for seed in range(10):
        case = random_case(seed)
        sheet = {item.number: Decimal(item.most.numerator) / item.most.denominator for item in case.items}
        stations = [replace(station, sheets=dict.fromkeys("ABC", sheet)) for station in case.stations]
        case = replace(case, stations=stations, rules=replace(case.rules, smallest_panel=3))
        outcomes = outcomes_of(case)
        assert leave_one_out(case, outcomes) == {}, f"seed {seed}"
        starred += any(outcome.starred.level for outcome in outcomes)
    assert starred > 2, "a station without a star has none to lose"


def test_stars_computed_without_one_judge_match_a_full_recount():
    changed = 0
    for seed in range(40):
        case = random_case(seed)
        stars_without_judge = leave_one_out(case, outcomes_of(case))
        assert stars_without_judge == counted_again(case), f"seed {seed}"
        changed += any(stars_without_judge.values())
    assert changed > 5, "otherwise agreeing would mean little"
