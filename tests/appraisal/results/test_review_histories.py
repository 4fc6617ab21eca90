"""Whatever happens after the close of scoring, in any order: what can be announced follows from what is on record, and
there is a way on to 定级."""

from dataclasses import replace
from datetime import timedelta
from random import Random

from tests.appraisal import histories
from tests.appraisal.histories import ACTS, History
from tests.appraisal.results.helpers import EQUAL, ONE_OF_FIVE, closed
from tests.appraisal.rounds import helpers as rounds
from xiqiao.appraisal.notices import actions as publications
from xiqiao.appraisal.results import export as summary
from xiqiao.appraisal.results import papers as result_papers
from xiqiao.appraisal.results.computation import compute_results
from xiqiao.appraisal.results.queries import valid_set, why_outdated
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.sign_offs.actions import step_blockers
from xiqiao.core import clock
from xiqiao.core.db import db


def random_acts(chance):
    """Now and then what the office usually does to get on, with anything in between."""
    for _ in range(5):
        yield from chance.choices(ACTS, k=chance.randint(0, 4))
        yield from (histories.compute, histories.decide_all)
        yield from [histories.amend, histories.go_on] * (chance.random() < 0.4)


def is_ready(history, round_):
    """Nothing but signatures and the end of the 公示 is lacking for the next stage."""
    return not step_blockers(round_, clock.local(history.at + timedelta(days=21)).date())


def check_against_a_fresh_computation(history, round_):
    """What counts is what follows now from all that is on record."""
    digest = valid_set(round_).digest
    aside = db.session.begin_nested()
    assert compute_results(round_, "核对", **history.office).digest == digest
    aside.rollback()


def conclude(history):
    """The plain way on from anywhere: leave nothing open, compute, decide and sign."""
    while history.round_.stage is not Stage.DECIDED:
        while histories.given_back(history.round_):
            histories.withdraw_a_return(history, 0)
        while history.open_objections():
            histories.answer(history, 0)
        for act in (histories.compute, histories.decide_all, histories.settle_upheld, histories.amend, histories.go_on):
            act(history)


def test_results_stay_consistent_after_random_sequences_of_review_actions(context, request, monkeypatch):
    """Hundreds of histories with `--soak`."""
    for module, writes in (
        (result_papers, "word_of"),
        (publications, "word_of"),
        (result_papers, "write_workbook"),
        (summary, "write_workbook"),
    ):
        monkeypatch.setattr(module, writes, lambda *_: b"PK")  # nobody reads what is published here
    rounds.FIGURES.update(dict.fromkeys(EQUAL, (3, 4, ())))
    key = closed(EQUAL, rules=replace(ONE_OF_FIVE, most=2))[0].id
    ready = []
    for seed in range(300 if request.config.getoption("--soak") else 6):
        history = History(rounds.loaded(key))
        chance = Random(seed)
        for act in random_acts(chance):
            if not history.attempt(act, chance.randrange(93)) or (round_ := history.round_).stage is Stage.DECIDED:
                continue
            is_outdated = bool(why_outdated(valid_set(round_)))
            if is_ready(history, round_):
                ready.append(round_.stage)
                assert not is_outdated
            if not is_outdated:
                check_against_a_fresh_computation(history, round_)
        conclude(history)
        db.session.rollback()
    assert {Stage.DELIBERATING, Stage.NOTICE} <= set(ready), "otherwise little was checked"
