"""Sheets of the signed-in judge, for the pages that fill them in."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction

from flask import Response, abort, jsonify, make_response
from sqlalchemy import and_, func, select
from sqlalchemy.orm import joinedload

from xiqiao.appraisal.models import Judge, Station
from xiqiao.appraisal.results.scoring import half_up
from xiqiao.appraisal.rubrics.indicators import points_text
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.sheets.marks import begin_sheet, refuse_locked, why_closed
from xiqiao.appraisal.sheets.models import Mark, ScoreSheet
from xiqiao.appraisal.sheets.queries import (
    current_marks,
    has_mark_of,
    items_to_mark,
    judged_indicators,
    own_effective_sheet,
    own_judges,
    stations_to_score,
    why_not_score,
)
from xiqiao.core.authority import person_here, require
from xiqiao.core.clock import now
from xiqiao.core.db import db, grouped_rows
from xiqiao.core.exceptions import RuleBroken, refusal_of
from xiqiao.core.lookups import one_or_404


def judge_or_404(round_id: int) -> Judge:
    """Return this person as a judge of the round. Raises NotFound for other people."""
    judges = own_judges(person_here().id).where(Judge.round_id == round_id)
    judge = db.session.scalars(judges).first() or abort(404)
    require("score_as", judge)
    return judge


def judge_at(station_id: int) -> tuple[Judge, Station]:
    """Return this person's seat as a judge of the station's round, and the station."""
    query = select(Station).join(Judge, Judge.round_id == Station.round_id).options(joinedload(Station.round))
    station = one_or_404(query.where(Judge.account_id == person_here().id), station_id)
    return judge_or_404(station.round_id), station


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


@dataclass(frozen=True)
class SheetLine:
    """Station that a judge scores, with the sheet if it was begun."""

    station: Station
    sheet: ScoreSheet | None
    #: Number of indicators that are marked, out of the `asked` ones.
    done: int
    asked: int

    @property
    def is_submitted(self) -> bool:
        return self.sheet is not None and not self.sheet.is_draft


def sheet_lines(judge: Judge) -> list[SheetLine]:
    """Return the stations that a judge scores, with their sheets."""
    effective = and_(ScoreSheet.judge_id == judge.id, ScoreSheet.is_effective)
    sheets = {sheet.station_id: sheet for sheet in db.session.scalars(select(ScoreSheet).where(effective))}
    asked_items = items_to_mark(judge.round_id).with_only_columns(Station.id, func.count()).group_by(Station.id)
    marked_items = asked_items.join(ScoreSheet, ScoreSheet.station_id == Station.id)
    marked_items = marked_items.where(effective, has_mark_of(Indicator.id))
    asked_counts = Counter(dict(db.session.execute(asked_items).all()))
    marked_counts = Counter(dict(db.session.execute(marked_items).all()))
    return [
        SheetLine(
            station=station,
            sheet=sheets.get(station.id),
            done=marked_counts[station.id],
            asked=asked_counts[station.id],
        )
        for station in stations_to_score(judge)
    ]


def points_by_heading(judge: Judge) -> tuple[list[str], list[tuple[SheetLine, list[str]]]]:
    """Return the rubric's headings and, for each station, the judge's own points under each heading."""
    sheets = [(line, current_marks(line.sheet.id) if line.sheet else {}) for line in sheet_lines(judge)]
    marked_ids = {indicator_id for _, marks in sheets for indicator_id in marks}
    indicators = [indicator for indicator in judged_indicators(judge.round) if indicator.id in marked_ids]
    indicators_by_heading = {
        **grouped_rows((indicator.heading, indicator) for indicator in indicators),
        "合计": indicators,
    }
    rows = [(line, [_sum_text(group, marks) for group in indicators_by_heading.values()]) for line, marks in sheets]
    return list(indicators_by_heading), rows


def _sum_text(indicators: Sequence[Indicator], marks: dict[int, Mark]) -> str:
    """Format the weighted sum of the marks, or a dash if there are none."""
    points = [
        Fraction(indicator.weight) * Fraction(marks[indicator.id].points) / Fraction(indicator.most)
        for indicator in indicators
        if indicator.id in marks
    ]
    return points_text(half_up(sum(points, Fraction(0)))) if points else "—"


def may_have_open_sheets(judge: Judge) -> bool:
    """Return whether this judge is active, and the round still allows scoring or corrections."""
    switches = judge.round.switches
    return judge.is_active and (switches.scores or switches.corrects)


def marks_on_open_sheets(account_id: int) -> list[tuple[ScoreSheet, Mark]]:
    """Return the last version of each of this judge's marks with its sheet, including removed marks (没评)."""
    own_sheets = select(ScoreSheet).join(Judge).where(Judge.account_id == account_id, ScoreSheet.is_effective)
    sheets = db.session.scalars(own_sheets.options(joinedload(ScoreSheet.judge).joinedload(Judge.round))).all()
    open_sheets = {sheet.id: sheet for sheet in sheets if may_have_open_sheets(sheet.judge)}
    versions = db.session.scalars(select(Mark).where(Mark.sheet_id.in_(open_sheets)).order_by(Mark.number))
    last_versions = {(mark.sheet_id, mark.indicator_id): mark for mark in versions}
    return [(open_sheets[mark.sheet_id], mark) for mark in last_versions.values()]
