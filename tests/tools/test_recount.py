"""`tools/recount.py` recounts what the program counted, with no line in common, and finds whatever was changed."""

import ast
import json
import subprocess
import sys
from decimal import Decimal
from fractions import Fraction
from functools import lru_cache

import pytest

from tests.appraisal.random_rounds import random_case
from tests.tools.scripts import load_script
from xiqiao.appraisal.results.ledger import FORMAT, Case, CaseStation, Extra, ledger_of, outcomes_of
from xiqiao.appraisal.results.scoring import Item
from xiqiao.appraisal.rounds.rules import NO_CAP, RoundRules, Star
from xiqiao.config import ROOT

TOOL = ROOT / "tools/recount.py"
recount = load_script("recount")
HEAD = {"round": "2026年星级评定", "year": 2026, "category": "station", "rubric": "0" * 64}


@lru_cache(400)
def ledger(seed):
    case = random_case(seed)
    return ledger_of(case, outcomes_of(case), HEAD)


def lines_of(seed):
    return [json.loads(line) for line in ledger(seed).splitlines()]


def difference(lines):
    return recount.first_difference(recount.Ledger(lines))


def run_tool(path):
    return subprocess.run([sys.executable, TOOL, path], capture_output=True, text=True, check=False)


@pytest.mark.parametrize(("name", "most_lines"), [("recount", 200), ("verify_ledger", 120)])
def test_independent_tools_are_short_and_need_only_the_standard_library(name, most_lines):
    source = (ROOT / f"tools/{name}.py").read_text("utf-8")
    names = {
        alias.name.split(".")[0] if isinstance(node, ast.Import) else (node.module or "").split(".")[0]
        for node in ast.walk(ast.parse(source))
        if isinstance(node, ast.Import | ast.ImportFrom)
        for alias in node.names
    }
    assert names <= sys.stdlib_module_names
    assert len(source.splitlines()) <= most_lines


def test_recount_agrees_with_the_results_of_random_appraisal_rounds(request):
    """Ten thousand with `--soak`."""
    for seed in range(10_000 if request.config.getoption("--soak") else 400):
        assert difference(lines_of(seed)) is None, f"seed {seed}"


def test_random_appraisal_rounds_include_ties_and_other_edge_cases():
    """Otherwise agreeing on them would mean little."""
    results = [line for seed in range(400) for line in lines_of(seed) if line["line"] == "result"]
    for is_hard in (
        lambda line: line["joint"],
        lambda line: line["undecided"],
        lambda line: line["published"] is None,
        lambda line: line["dropped"],
        lambda line: line["star"] == 3,
        lambda line: line["compared"],
        lambda line: any(figure is None for _, figure in line["compared"]),
        lambda line: len({step for step, _ in line["compared"]}) < len(line["compared"]),
        lambda line: line["place"] is None and line["published"] is not None,
        lambda line: line["mean"] and 10_000 % int(line["mean"].partition("/")[2] or 1),
    ):
        assert sum(map(bool, map(is_hard, results))) >= 20


@pytest.mark.parametrize(
    "name", ["totals", "dropped", "mean", "published", "place", "star", "joint", "bonus", "compared"]
)
def test_recount_detects_a_tampered_result(name):
    lines = lines_of(7)
    touched = next(line for line in lines if line["line"] == "result" and line["mean"])
    touched[name] = {"totals": {"A": "1"}, "dropped": ["Z"], "joint": not touched["joint"]}.get(name, "0.01")
    assert name in difference(lines)


def test_recount_detects_a_tampered_mark():
    lines = lines_of(7)
    sheet = next(line for line in lines if line["line"] == "sheet" and line["marks"])
    number = min(sheet["marks"])
    sheet["marks"][number] = str(float(sheet["marks"][number]) + 0.01)
    assert difference(lines) is not None


def test_ledger_in_an_older_format_is_refused_with_a_message(tmp_path):
    """Earlier ones tell equal stations apart, or pass quotas on, by other rules."""
    path = tmp_path / "round.jsonl"
    path.write_text(ledger(3).replace(FORMAT, "xiqiao-ledger/1"), "utf-8")
    done = run_tool(path)
    assert (done.returncode, done.stdout) == (1, "")
    assert "xiqiao-ledger/1" in done.stderr


@pytest.mark.parametrize(
    ("caps", "version"),
    [({}, 3), ({"total_cap": Decimal(100)}, 4), ({"total_cap": Decimal(102)}, 3), ({"bonus_cap": NO_CAP}, 4)],
)
def test_only_a_ledger_that_an_older_tool_would_miscount_has_the_newer_format(caps, version):
    bonus = Extra("bonus", Decimal(3), "获奖", "2026-1")
    station = CaseStation(key="1", name="站", unit="村", sheets={"A": {"1": Decimal(99)}}, extras=(bonus,))
    rules = RoundRules((Star(5, Decimal(90)),), smallest_panel=1, **caps)
    case = Case(rules, [Item("1", Fraction(100), Fraction(100))], [station], [])
    lines = [json.loads(line) for line in ledger_of(case, outcomes_of(case), HEAD).splitlines()]
    assert (lines[0]["format"], difference(lines)) == (f"xiqiao-ledger/{version}", None)
    assert ("total_cap" in lines[0]["rules"]) == ("total_cap" in caps)


def test_recount_command_reports_whether_the_results_agree(tmp_path):
    path = tmp_path / "round.jsonl"
    path.write_text(ledger(3), "utf-8")
    done = run_tool(path)
    assert (done.returncode, "全部一致" in done.stdout) == (0, True)
    path.write_text(ledger(3).replace('"star":0', '"star":5'), "utf-8")
    done = run_tool(path)
    assert done.returncode == 1
    assert "星级（star）" in done.stdout
    done = run_tool(tmp_path / "no.jsonl")
    assert (done.returncode, done.stderr) == (1, "没有找到评分底稿。用法：python3 recount.py 评分底稿文件\n")
