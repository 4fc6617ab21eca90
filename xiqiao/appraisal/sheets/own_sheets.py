"""Access of the signed-in judge to their sheets, for the pages that fill them in."""

from flask import Response, abort, jsonify, make_response

from xiqiao.appraisal.models import Judge, Station
from xiqiao.appraisal.sheets.marks import begin_sheet, refuse_locked, why_closed
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.appraisal.sheets.queries import own_effective_sheet, own_judges, own_seat, why_not_score
from xiqiao.core.authority import person_here, require
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refusal_of


def judge_or_404(round_id: int) -> Judge:
    """Return this person as a judge of the round. Raises NotFound for other people."""
    judges = own_judges(person_here().id).where(Judge.round_id == round_id)
    judge = db.session.scalars(judges).first() or abort(404)
    require("score_as", judge)
    return judge


def judge_at(station_id: int) -> tuple[Judge, Station]:
    """Return this person's seat as a judge of the station's round, and the station."""
    judge, station = own_seat(person_here().id, station_id) or abort(404)
    require("score_as", judge)
    return judge, station


def own_sheet(station_id: int, *, begins: bool = False) -> ScoreSheet:
    """Return the judge's effective sheet for the station. A missing one is begun if `begins`, else refused."""
    sheet = own_effective_sheet(person_here().id, station_id)
    if sheet is None:
        judge, station = judge_at(station_id)
        if begins:
            return begin_sheet(station, judge, at=now())
        raise RuleBroken(f"您还没有开始给{station.name}评分。")
    require("score_as", sheet.judge)
    return sheet


def refusal_response(sentence: str, status: int = 422, **extra_fields: object) -> Response:
    """Return a refusal as JSON, for the page's scripts."""
    return make_response(jsonify(refusal=sentence, **extra_fields), status)


def is_closed_for_marks(station_id: int) -> bool:
    """Return whether the judge's whole sheet is closed. Phones then keep their marks until it is open again."""
    sheet = own_effective_sheet(person_here().id, station_id)
    if sheet:
        return bool(refusal_of(refuse_locked, sheet))
    judge, station = judge_at(station_id)
    return bool(why_not_score(station, judge) or why_closed(station))
