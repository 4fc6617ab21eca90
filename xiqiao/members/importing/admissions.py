"""The question of a roster whether its new 预备党员 are 新发展 or 转入: once for all, or for each."""

from collections.abc import Sequence
from dataclasses import replace

from xiqiao.imports.importers import RowOutcome
from xiqiao.imports.tables.rows import Row

# A batch stores its questions and answers as these very words. They must not be reworded.
HOW_ARRIVED = "名册里新增的这些预备党员，是新发展的，还是转入的？"
ADMITTED = "新发展"
MOVED_IN = "转入"
BOTH_KINDS = "两种都有，逐个回答"
ARRIVALS = [ADMITTED, MOVED_IN]


def stated_admission(row: Row, question: str) -> bool | None:
    """Return whether the user has said 新发展, to the row's own question or for all; None without an answer."""
    answer = row.answers.get(question) or row.answers.get(HOW_ARRIVED)
    return answer == ADMITTED if answer in ARRIVALS else None


def with_arrivals_asked_once(outcomes: Sequence[RowOutcome]) -> list[RowOutcome]:
    """Return the outcomes, with one question for all new 预备党员 in place of several, until it is answered."""
    rows = [outcome.row for outcome in outcomes if outcome.row and ARRIVALS in outcome.asks.values()]
    if len(rows) < 2 or HOW_ARRIVED in rows[0].answers:
        return list(outcomes)
    return [_asking_for_all(outcome) if ARRIVALS in outcome.asks.values() else outcome for outcome in outcomes]


def _asking_for_all(outcome: RowOutcome) -> RowOutcome:
    other_asks = {question: answers for question, answers in outcome.asks.items() if answers != ARRIVALS}
    return replace(outcome, asks={HOW_ARRIVED: [*ARRIVALS, BOTH_KINDS]} | other_asks)
