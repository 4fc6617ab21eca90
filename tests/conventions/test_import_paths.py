"""Other programs import our modules. So each module keeps its path, and the rules keep their names and arguments."""

import os
import re
import subprocess
import sys
from datetime import date
from importlib import import_module
from inspect import Parameter, signature
from pathlib import Path
from pkgutil import resolve_name
from runpy import run_path
from types import SimpleNamespace

import pytest

from tests.conventions import sources
from xiqiao.config import ROOT
from xiqiao.core.db import Versioned
from xiqiao.core.forms import Form
from xiqiao.former import successors
from xiqiao.launch.launcher import prepare_instance

#: These names are those of the first release.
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

#: A line for each module path of that release, with the public names that it defined or kept as aliases. Functions of
#: the rules have their arguments. The file never changes.
CA2B96E5 = Path(__file__).with_name("released_ca2b96e5.txt")


def test_modules_and_names_of_commit_ca2b96e5_can_still_be_imported():
    """A name that moves needs a line in xiqiao/former/names.txt."""
    missing = {}
    for path, *entries in map(str.split, CA2B96E5.read_text("utf-8").splitlines()):
        module = import_module(path)
        if names := {entry for entry in entries if not hasattr(module, entry.partition("(")[0])}:
            missing[path] = names
    assert not missing


def test_rule_functions_of_commit_ca2b96e5_keep_their_arguments():
    for line in CA2B96E5.read_text("utf-8").splitlines():
        for name, arguments in re.findall(r"(\w+)\((.*?)\)", line):
            positional, _, keywords = (part.replace(",", " ").split() for part in arguments.partition("*"))
            present = signature(resolve_name(f"{line.split()[0]}:{name}"))
            assert list(present.parameters)[: len(positional)] == positional, name
            present.bind(*positional, **dict.fromkeys(keywords))  # raises TypeError if the released call would


@pytest.mark.parametrize("module", MODULES)
def test_released_rule_modules_keep_their_names_and_arguments(module):
    found = import_module(f"xiqiao.{module}")
    for released in MODULES[module].split("; "):
        name, _, arguments = released.rstrip(")").partition("(")
        assert hasattr(found, name), name
        known = signature(getattr(found, name)).parameters if arguments else {}
        assert set(filter(None, arguments.split(", "))) <= set(known)
        added = [each for key, each in known.items() if key not in arguments.split(", ")]
        assert all(each.default is not Parameter.empty for each in added), name


@pytest.mark.parametrize("module", MODULES)
def test_released_modules_import_with_every_form_of_import_statement(module):
    above, _, name = f"xiqiao.{module}".rpartition(".")
    for written in (
        f"import xiqiao.{module}; found = xiqiao.{module}",
        f"import xiqiao.{module} as found",
        f"from {above} import {name} as found",
    ):
        known: dict[str, object] = {}
        exec(written, known)
        assert known["found"] is import_module(f"xiqiao.{module}"), written


def test_program_written_for_the_first_release_gets_the_same_results():
    """The program also imports the types, enums and exceptions that a caller of the rules needs."""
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


def test_program_written_for_the_first_release_runs_in_a_fresh_process():
    """In a fresh process, no earlier import has loaded the models to which the rules refer."""
    subprocess.run([sys.executable, "-m", "tests.conventions.released_program"], cwd=ROOT, check=True)


def test_former_import_paths_and_names_resolve_to_their_replacements():
    for former, present in successors().items():
        found, successor = resolve_name(former), resolve_name(present)
        if found is not successor:  # the former path now belongs to another module
            assert ":" not in former, former
            defined = [name for name, value in vars(successor).items() if getattr(value, "__module__", "") == present]
            public = [name for name in defined if not name.startswith("_")]
            assert [getattr(found, name) for name in public] == [getattr(successor, name) for name in public], former


def test_released_modules_that_never_moved_still_import():
    """A module that moves or goes needs a line in xiqiao/former/names.txt."""
    for module in Path(__file__).with_name("released_modules.txt").read_text("utf-8").split():
        assert import_module(module)


def test_only_listed_modules_have_the_getattr_fallback():
    listed = {former.partition(":")[0] for former in successors()}
    loaded = {sources.name_of(path) for path in sources.MODULES if path.stem != "__init__"} & sys.modules.keys()
    assert {name for name in loaded if "__getattr__" in vars(sys.modules[name])} == loaded & listed


@pytest.mark.parametrize(
    ("start", "is_tuned"),
    [
        ("import xiqiao; xiqiao.create_app(); assert 'xiqiao.cli' not in sys.modules", False),
        ("import xiqiao; xiqiao.processes.work, xiqiao.launch.main, xiqiao.meetings.votes.voting.decide", False),
        ("from xiqiao.cli import main", True),
        ("import wsgi; assert 'xiqiao.demo.township' not in sys.modules", True),
    ],
    ids=["factory", "attributes", "command", "wsgi"],
)
def test_only_entry_points_tune_the_garbage_collector(start, is_tuned, tmp_path):
    prepare_instance(tmp_path)
    program = f"import gc, sys; usual = gc.get_threshold(); frozen = gc.get_freeze_count(); {start}; "
    program += "assert not {'pypinyin', 'strokes'} & sys.modules.keys(), 'a dictionary was loaded'; "
    program += "print(gc.isenabled(), gc.get_threshold() != usual, gc.get_freeze_count() > frozen)"
    environment = os.environ | {"XIQIAO_INSTANCE": str(tmp_path)}
    output = subprocess.check_output([sys.executable, "-c", program], cwd=ROOT, env=environment, text=True)
    assert output.strip() == f"True {is_tuned} {is_tuned}"


def test_importing_an_unknown_module_or_name_still_raises_an_import_error():
    with pytest.raises(ModuleNotFoundError):
        import_module("xiqiao.calendar.nothing")
    with pytest.raises(ImportError, match="cannot import name 'nothing'"):
        exec("from xiqiao.calendar.series import nothing")


def test_star_import_works_for_a_module_that_became_a_package():
    known: dict[str, object] = {}
    exec("from xiqiao.meetings.duties import *", known)
    assert known["DutyBoard"] is resolve_name("xiqiao.meetings.duties.rules:DutyBoard")


@pytest.mark.parametrize(
    ("module", "former", "present"),
    [("members.rolls", "full_member", "roll_line"), ("calendar.working_days", "lunar_day", "is_working_day")],
)
def test_star_import_provides_both_former_and_current_names(module, former, present):
    known: dict[str, object] = {}
    exec(f"from xiqiao.{module} import *", known)
    assert {former, present} <= known.keys()


def test_own_code_imports_no_former_names():
    """mypy reports most former names, but it accepts any attribute of the package `xiqiao` itself."""
    present = {sources.name_of(path) for path in sources.MODULES}
    former = {path.replace(":", ".") for path in successors()} - present
    former |= {name for name in present if name.startswith("xiqiao.former.")} - {"xiqiao.former.endpoints"}
    files = [*sources.MODULES, *(ROOT / "bench").rglob("*.py"), *(ROOT / "tools").rglob("*.py")]
    assert not [(path.name, used) for path in files if (used := sources.imports(path) & former)]


def test_functions_kept_for_compatibility_accept_their_original_arguments(context):
    from xiqiao.calendar.working_days import Days, ways_to_write
    from xiqiao.meetings.votes.decisions import Body, decisions_for, early_words, excellent_share, standing_rule

    from xiqiao.appraisal.models import Judge, Station
    from xiqiao.appraisal.panel.teams import make_teams
    from xiqiao.appraisal.results.ledger import computed_words, total_formula
    from xiqiao.appraisal.rounds.rules import Blocker, Stage, time_line
    from xiqiao.meetings.votes.voting import Figures, result_words, sheets_of
    from xiqiao.members.rolls import ended_membership, full_member, given_words

    on = date(2026, 6, 1)
    assert computed_words(4, False) == "四星"
    assert total_formula(7, count=2).startswith("=SUMPRODUCT(")
    assert Blocker("评分表：还有 2 份。请催交。", "sheets", done=1, whole=3).detail == "还有 2 份"
    steps = time_line(Stage.SCORING, on, days={Stage.SCORING: 5}, known=Days({}, frozenset({2026})), today=on)
    assert [(step.until.day, step.allowed[-1]) for step in steps if step.until] == [(date(2026, 6, 8), "评委可以打分")]
    assert make_teams([Judge(id=1)], [Station(id=2, name="站", unit_path="/1/")], excluded=(), judges_each=1) == {
        2: {1}
    }
    assert Stage.APPLYING.before is Stage.PREPARING
    assert "腊月二十八" in ways_to_write(date(2026, 2, 15))
    assert standing_rule("voting.committee", on) in decisions_for(Body.COMMITTEE, on)
    assert standing_rule("voting.admission", on) not in decisions_for(Body.COMMITTEE, on)
    assert excellent_share(on) * 3 == 1
    assert early_words(None, on) == ""
    assert result_words("未通过", ["通过", "未通过"]) == "当选 1 人"
    assert sheets_of(Figures(entitled=9, present=8)) == 8
    assert ended_membership([], on) is None
    assert full_member([], on) == (False, ["预备党员没有表决权、选举权和被选举权。"])
    assert given_words("", SimpleNamespace(consent_on=on), "consent_on") == "2026年6月1日"


def test_renamed_methods_keep_their_former_names():
    assert (Form.accepts, Versioned.bump) == (Form.validate_and_run, Versioned.bump_version)
