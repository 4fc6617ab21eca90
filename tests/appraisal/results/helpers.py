"""Rounds whose scoring has closed, and the actions that lead from there to 公示, 定级 and later changes."""

import io
import json
from datetime import timedelta
from decimal import Decimal

from openpyxl import load_workbook

from tests.appraisal.rounds.helpers import (
    FIGURES,
    RULES,
    all_submitted,
    at_hand,
    indicator,
    judge_of,
    loaded,
    loaded_station,
    moved_to,
    office,
    scoring,
)
from tests.meetings.papers.helpers import words_of
from tests.support.cast import person
from tests.support.days import soon
from tests.support.once import told_once
from tests.tools.scripts import load_script
from xiqiao.appraisal.models import Round, Station
from xiqiao.appraisal.objections.actions import (
    ObjectionFacts,
    answer_objection,
    correct_answer,
    object_for_station,
    receive_objection,
)
from xiqiao.appraisal.results.adjustments import make_adjustment
from xiqiao.appraisal.results.computation import compute_results, recompute
from xiqiao.appraisal.results.models import AdjustmentKind, Objection, ObjectionState
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.results.review import decide_as_computed, decide_star
from xiqiao.appraisal.rounds.actions import advance
from xiqiao.appraisal.rounds.rules import RoundRules, Star
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.appraisal.shared_marks.actions import correct_mark
from xiqiao.appraisal.sheets.marks import MarkEntry, enter_mark
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.appraisal.sheets.queries import effective_sheet
from xiqiao.appraisal.sheets.submissions import submit_sheet
from xiqiao.appraisal.sign_offs.actions import confirm_sign_off, last_sign_off, prepare_sign_off, step_to_sign
from xiqiao.appraisal.sign_offs.amendments import confirm_amendment, prepare_amendment
from xiqiao.appraisal.stars.actions import change_star, confirm_change, present_record
from xiqiao.core.clock import at_hour, now, today
from xiqiao.core.db import db
from xiqiao.files.models import File
from xiqiao.files.settings import DOCX
from xiqiao.files.store import path_of

MINUTE = "纪要〔2026〕5号"
#: The day of the 定级 of `concluded`.
DECIDED = soon(21)
#: What the judges give for indicator 3: 东一 five stars, 东二 four, 西一 three.
POINTS = {"东一": ["30", "29", "28", "30", "10"], "东二": ["20"] * 5, "西一": ["5"] * 5}
#: Marks that tie two stations at the top, and rules that have only one place there.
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
    """Return a round whose scoring has closed and whose results are computed."""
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
    """Let the office prepare the round's next sign-off, and the verifier confirm it."""
    at = at or now()
    prepare_sign_off(round_, "纪要〔2026〕3号", today() if at <= now() else at.date(), by=person("lin"), at=at)
    confirm_sign_off(round_, last_sign_off(round_, step_to_sign(round_)).id, by=person("wu"), at=at)


@told_once(at_hand, FIGURES)
def announced(points=None, days=None, **more) -> tuple[Round, list[Station]]:
    """Return a round in its 公示."""
    round_, stations = decided(points, **more)
    round_.days = days or round_.days
    signed(round_)
    advance(round_, version=round_.version, **office())
    db.session.commit()
    return together(round_, stations)


def contested() -> Round:
    """Return a round in its 公示 with an objection, and with results that were recomputed after a bonus."""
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
    """Return a round that has reached 定级."""
    round_, stations = announced(points, **more)
    conclude(round_)
    db.session.commit()
    return together(round_, stations)


def conclude(round_: Round) -> None:
    """Go from the 公示 to the 定级, three weeks later."""
    at = now() + timedelta(days=21)
    signed(round_, at)
    advance(round_, version=round_.version, **office(at=at))


def text_of(paper: File) -> str:
    """Return the text of a published page or Word file."""
    content = path_of(paper.digest).read_bytes()
    return words_of(content) if paper.mime == DOCX else content.decode()


def downloaded(reader, path: str) -> str:
    """Return the words of the Word file at this URL."""
    return " ".join(words_of(reader.client.get(path).data).split())


def summary_of(reader):
    """Return the first sheet of the workbook of results of round 1."""
    return load_workbook(io.BytesIO(reader.client.get("/rounds/1/results/summary.xlsx").data))["汇总"]


def summary_rows(reader):
    """Return the header and the stations' rows of that sheet, without its footer."""
    return [row for row in summary_of(reader).values if row[1] is not None]


def recount_difference() -> str | None:
    """Return the first difference that `tools/recount.py` finds in the ledger of round 1."""
    recount = load_script("recount")
    lines = map(json.loads, valid_set(loaded(1)).ledger.splitlines())
    return recount.first_difference(recount.Ledger(lines))


def recomputed(round_id: int = 1) -> None:
    recompute(loaded(round_id), "重新计算", **office())


def adjusted(station: Station, kind=AdjustmentKind.MALUS, points="2") -> None:
    """Make an adjustment and compute the results with it."""
    make_adjustment(station, **adjustment(kind, points), **office())
    recomputed(station.round_id)


def survey_corrected(station_id: int = 1) -> None:
    """Correct indicator 4: nobody was satisfied."""
    station = loaded_station(station_id)
    item = indicator(station.round, "4")
    correct_mark(station, item, "0,0", reason="答卷有假", minute=MINUTE, second_name="周小敏", version=1, **office())


def sheet_of(station: Station, login: str) -> ScoreSheet:
    return effective_sheet(station, judge_of(loaded(station.round_id), login))


def marked_again(login: str, entry: str = "30", reason: str = "") -> None:
    """Let the judge hand in the returned sheet of station 1, with this entry for indicator 3."""
    sheet = sheet_of(loaded_station(1), login)
    enter_mark(sheet, indicator(loaded(1), "3"), MarkEntry(entry, reason, 1), **office(login))
    submit_sheet(sheet, version=sheet.version, **office(login))


def answered(objection: Objection, state=ObjectionState.UPHELD, by="lin") -> None:
    """Answer an objection. If it is upheld, it changes the results."""
    answer_objection(objection, state, "办了活动", changes_results=True, version=objection.version, **office(by))


def answer_corrected(objection: Objection, state=ObjectionState.DISMISSED, reply="没有活动") -> None:
    correct_answer(objection, state, reply, "写错", changes_results=True, version=objection.version, **office())


def upheld(round_id, number="3", by="lin", station=1) -> Objection:
    """Uphold an objection of 冯月好 to this indicator, or to the whole result. `by`: who answers."""
    station = loaded_station(station)
    round_ = loaded(round_id)
    item = indicator(round_, number) if number else None
    objection = object_for_station(station, item, "那天有活动", **office("feng"))
    answered(objection, by=by)
    db.session.commit()
    return objection


def amended(station: Station, star: int, day, reason="复议") -> None:
    """Decide another star, and publish the 更正公告 on that day."""
    at = at_hour(day, 12)
    decide_star(loaded_station(station.id), star, reason=reason, minute=MINUTE, **office(at=at))
    amendment = prepare_amendment(loaded(station.round_id), {station.id: reason}, MINUTE, day, **office(at=at))
    confirm_amendment(amendment, **office("wu", at))


def change(station: Station, kind, after=0, **more):
    """Enter a change of a star, `after` days after the 定级."""
    facts = {"since": DECIDED + timedelta(days=after), "reason": "年度复核", "minute": MINUTE, **more}
    at = now() + timedelta(days=21 + after)
    return change_star(station, kind, **facts, version=present_record(station).version, **office(at=at))


def settled(station: Station, kind, **more) -> None:
    """Enter a change of a star, and let a second person confirm it."""
    made = change(station, kind, **more)
    confirm_change(station, made.id, **office("wu", made.at))
