"""Whatever happens while judges score, in any order: the close is refused with a sentence or has its results, there is
a way to it, and nothing that is allowed afterwards leaves the round without results that can be computed."""

from random import Random

from tests.appraisal.histories import History
from tests.appraisal.rounds import helpers as rounds
from tests.appraisal.scoring_histories import (
    ACTS,
    LATE_ACTS,
    by_all,
    close_scoring,
    hand_in,
    rubric_with_much_optional,
    set_apart,
    settle_everything,
)
from xiqiao.appraisal.results.case_reader import case_of
from xiqiao.appraisal.results.ledger import outcomes_of
from xiqiao.core.db import db


def random_acts(chance):
    """Mostly all sheets come in early, often without what is 不适用 so far."""
    yield from [set_apart] * chance.randint(0, 1)
    yield from [by_all(hand_in)] * chance.randint(0, 1)
    yield from chance.choices(ACTS, k=chance.randint(3, 15))


def test_round_can_be_closed_and_computed_after_any_sequence_of_scoring_actions(context, request):
    """Hundreds of histories with `--soak`."""
    key = rounds.scoring("东一", rubric=rubric_with_much_optional())[0].id
    closed_at_once = []
    for seed in range(500 if request.config.getoption("--soak") else 6):
        told, chance = History(rounds.loaded(key)), Random(seed)
        for act in random_acts(chance):
            told.attempt(act, chance.randrange(30))
        closed_at_once.append(told.attempt(close_scoring, 0))
        if not closed_at_once[-1]:
            settle_everything(told)
            close_scoring(told)
        for act in chance.choices(LATE_ACTS, k=10):
            if told.attempt(act, chance.randrange(30)):
                outcomes_of(case_of(told.round_))
        db.session.rollback()
    assert set(closed_at_once) == {True, False}, "otherwise little was checked"
