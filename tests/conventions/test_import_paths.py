"""Programs of others import the rules of the field: each keeps its address, its name and its arguments."""

from datetime import date
from importlib import import_module
from inspect import Parameter, signature
from pathlib import Path
from runpy import run_path

import pytest

#: As the first release had them.
RELEASED = """
meetings.votes.rules: Body; Threshold; Quorum; Majority; VotingRule; parse_rule(text); VotingRuleKind; ShareKind
meetings.votes.voting: Figures; QuorumFound; Verdict; decide(rule, figures, is_deferred, close); find_quorum(rule,
    figures); needed_votes(rule, figures); base_of(majority, figures); measured(majority, figures, votes);
    refuse_method(rule, method); refuse_figures(rule, figures, method); refuse_people(rule, figures);
    refuse_sheets(rule, figures)
meetings.votes.electing: Standing; Result; Election; elect(rule, figures, seats, candidates, is_deferred);
    refuse_election(rule, figures, method, seats, candidates)
members.rolls: RollStanding; RollLine; roll_line(member_id, name, facts, on, unit_ids, functional_ids, by, known_at);
    known(facts, at); Totals; totals(lines); sentence(found)
members.party_age: Period; period_of(joined); party_age_start(joined, confirmed); party_age(start, on);
    party_age_words(start, on); is_fifty_years_candidate(start, year); fifty_years_in(start); how_counted(joined,
    confirmed); probation_ends(joined, extended_until); party_day(joined); joining_warnings(joined, confirmed)
meetings.attendance.counting: Counts; counts(lines, minute, counts_online, electing); unmarked(lines)
meetings.duties.rules: Debtors; DutyRule; DutyTable; kind_names(); duty_rules(on)
meetings.duties.reckoning: DutyState; Debtor; Record; Duty; of_period(rules, period); owed(debtors, rules, waived);
    settle(duties, records); Finding; findings(record, settled, rules, names)
meetings.duties.periods: Rhythm; Period; period_of(rhythm, day); periods_within(whole)
meetings.duties.boards: DutyLine; DutyBoard; by_quarter(duties, shown)
meetings.duties: periods_between(rhythm, since, until)
appraisal.results.scoring: Item; Standing; Score; half_up(value, places); total_of(items, marks, inapplicable);
    mean_of(totals, rules); score_of(items, standing, rules); score_from(totals, standing, rules); clamp(points, cap)
appraisal.results.places: Compared; Place; places_of(scores, figures, ballots, rules); figures_of(items, standing,
    score, rules)
appraisal.results.stars: Missed; Starred; stars_of(places, rules); reaches(score, star, rules); fill(able, room,
    remaining, at_the_edge)
appraisal.results.cases: Extra; Shared; CaseStation; Case; Outcome; outcomes_of(case); stars_without(judge, case,
    outcomes)
appraisal.rounds.rules: Averaging; Basis; AtTheEdge; TieStep; Tie; Star; RoundRules; as_plain(rules);
    rules_from(plain)
calendar.days.working_days: Shift; Arranged; Days; Deadline; is_working_day(day, days); working_days_between(start,
    end, days); add_working_days(start, count, days); next_working_day(day, days); previous_working_day(day, days);
    shifted(day, shift, days); why_provisional(first, last, days); state_of_year(year, days)
"""
MODULES = dict(line.split(": ", 1) for line in RELEASED.replace("\n    ", " ").strip().splitlines())


@pytest.mark.parametrize("module", MODULES)
def test_the_rules_are_found_where_they_were(module):
    found = import_module(f"xiqiao.{module}")
    for released in MODULES[module].split("; "):
        name, _, arguments = released.rstrip(")").partition("(")
        assert hasattr(found, name), name
        known = signature(getattr(found, name)).parameters if arguments else {}
        assert set(filter(None, arguments.split(", "))) <= set(known)
        added = [each for key, each in known.items() if key not in arguments.split(", ")]
        assert all(each.default is not Parameter.empty for each in added), name


@pytest.mark.parametrize("module", MODULES)
def test_they_are_found_however_the_import_is_written(module):
    above, _, name = f"xiqiao.{module}".rpartition(".")
    for written in (
        f"import xiqiao.{module}; found = xiqiao.{module}",
        f"import xiqiao.{module} as found",
        f"from {above} import {name} as found",
    ):
        known: dict[str, object] = {}
        exec(written, known)
        assert known["found"] is import_module(f"xiqiao.{module}"), written


def test_a_program_of_the_first_release_comes_to_the_same():
    """With the types, enums and exceptions that one needs to call the rules."""
    program = run_path(str(Path(__file__).with_name("released_program.py")))
    assert program["FOUND"] == {
        "party age": date(1970, 5, 1),
        "passed": 16,
        "refused": "present",
        "counted": (2, 1),
        "span": [(date(2026, 7, 1), None)],
        "working days": [date(2026, 6, 8), date(2026, 6, 8)],
        "quarter": "2026年第2季度",
    }
    assert all(len(set(names)) == 1 for names in program["ONE_THING"])
