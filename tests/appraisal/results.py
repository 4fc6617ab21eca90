"""Rounds whose scoring has closed, and the way from there to 公示 and 定级, by the actions that everybody uses."""

from datetime import timedelta
from decimal import Decimal

from tests.appraisal.rounds import (
    FIGURES,
    RULES,
    account,
    all_submitted,
    at_hand,
    loaded,
    loaded_station,
    moved_to,
    office,
    scoring,
)
from tests.meetings.test_papers import words_of
from tests.once import told_once
from xiqiao.appraisal.models import Round, Station
from xiqiao.appraisal.results.adjustments import make_adjustment
from xiqiao.appraisal.results.computation import compute_results
from xiqiao.appraisal.results.models import AdjustmentKind
from xiqiao.appraisal.results.objections import ObjectionFacts, receive_objection
from xiqiao.appraisal.results.review import decide_as_computed
from xiqiao.appraisal.results.sign_offs import confirm_sign_off, last_sign_off, prepare_sign_off, step_to_sign
from xiqiao.appraisal.rounds.lifecycle import advance
from xiqiao.appraisal.rounds.rules import RoundRules, Star
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.files.models import File
from xiqiao.files.settings import DOCX
from xiqiao.files.store import path_of

#: What the judges give for indicator 3: 东一 five stars, 东二 four, 西一 three.
POINTS = {"东一": ["30", "29", "28", "30", "10"], "东二": ["20"] * 5, "西一": ["5"] * 5}
#: Two stations that nothing tells apart, and a round with one place for them at the top.
EQUAL = {"东一": ["20"] * 5, "东二": ["20"] * 5, "西一": ["5"] * 5}
ONE_OF_FIVE = RoundRules(stars=(Star(5, Decimal(80), 1), Star(4, Decimal(75)), Star(3, Decimal(70))))


@told_once(at_hand, FIGURES)
def scored(points, **more) -> tuple[Round, list[Station]]:
    """Return a round in which all sheets are handed in, and the office entered its marks."""
    round_, stations = scoring(*points, **more)
    all_submitted(round_, stations, points)
    db.session.commit()
    return together(round_, stations)


@told_once(at_hand, FIGURES)
def closed(points=None, rules=RULES, **more) -> tuple[Round, list[Station]]:
    """Scoring is over, the results stand."""
    round_, stations = scored(points or POINTS, **more)
    round_.rules = rules
    moved_to(round_, Stage.DELIBERATING)
    db.session.commit()
    return together(round_, stations)


def together(round_: Round, stations: list[Station]) -> tuple[Round, list[Station]]:
    return at_hand(round_.id, [station.id for station in stations])


@told_once(at_hand, FIGURES)
def decided(points=None, **more) -> tuple[Round, list[Station]]:
    """Return a round whose computed stars were all accepted by the meeting."""
    round_, stations = closed(points, **more)
    decide_as_computed(round_, stations, minute="纪要〔2026〕3号", **office())
    db.session.commit()
    return together(round_, stations)


def adjustment(kind=AdjustmentKind.MALUS, points="2", reason="安全隐患", minute="纪要3号") -> dict:
    return {"kind": kind, "points": Decimal(points) if points else None, "reason": reason, "minute": minute}


def signed(round_: Round, at=None) -> None:
    """Prepared by the office, confirmed by the verifier."""
    at = at or now()
    prepare_sign_off(round_, "纪要〔2026〕3号", today() if at <= now() else at.date(), by=account("lin"), at=at)
    confirm_sign_off(round_, last_sign_off(round_, step_to_sign(round_)).id, by=account("wu"), at=at)


@told_once(at_hand, FIGURES)
def announced(points=None, days=None, **more) -> tuple[Round, list[Station]]:
    """公示."""
    round_, stations = decided(points, **more)
    round_.days = days or round_.days
    signed(round_)
    advance(round_, drawn_from=round_.version, **office())
    db.session.commit()
    return together(round_, stations)


def contested() -> Round:
    """公示 with an objection, a bonus that the meeting gave, and results computed again with it."""
    round_, (first, *_) = announced()
    receive_objection(round_, ObjectionFacts(first, "何秀芳", "党员作用分数偏低", today()), **office())
    bonus = adjustment(AdjustmentKind.BONUS, "1", "创新做法", "纪要〔2026〕4号")
    make_adjustment(loaded_station(first.id), **bonus, **office())
    round_ = loaded(round_.id)
    compute_results(round_, "加分", **office())
    db.session.commit()
    return round_


@told_once(at_hand, FIGURES)
def concluded(points=None, **more) -> tuple[Round, list[Station]]:
    """定级, three weeks later."""
    round_, stations = announced(points, **more)
    later_moment = now() + timedelta(days=21)
    signed(round_, later_moment)
    advance(round_, drawn_from=round_.version, by=account("lin"), at=later_moment)
    db.session.commit()
    return together(round_, stations)


def text_of(paper: File) -> str:
    """Return the text of a published page or Word file."""
    content = path_of(paper.digest).read_bytes()
    return words_of(content) if paper.mime == DOCX else content.decode()
