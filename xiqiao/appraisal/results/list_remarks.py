"""Remarks on the 签字表 about the judging of a station. They are stored with a computation, and never change."""

from collections import Counter
from collections.abc import Sequence
from decimal import Decimal

from sqlalchemy import func, select

from xiqiao.appraisal.models import Round
from xiqiao.appraisal.results.models import Result, ResultSet
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.appraisal.sheets.queries import current_marks, is_counted, sheets_of
from xiqiao.core.db import db


def add_list_remarks(round_: Round, results: Sequence[Result]) -> None:
    """Note in new results which stations were scored again after the close, or averaged unlike most others."""
    rescored_ids = _rescored_station_ids(round_)
    averagings = Counter(result.derivation["how"] for result in results if result.published is not None)
    for result in results:
        remarks = ["评分结束后重评"] if result.station_id in rescored_ids else []
        if result.published is not None and result.derivation["how"] != averagings.most_common(1)[0][0]:
            remarks.append(f"{result.judges} 名评委")
        if remarks:
            result.derivation = {**result.derivation, "list_remarks": remarks}


def _rescored_station_ids(round_: Round) -> set[int]:
    """Return the stations with a counted sheet whose points are not those that it had when scoring closed."""
    closed_at = db.session.scalar(select(func.min(ResultSet.made_at)).where(ResultSet.round_id == round_.id))
    if closed_at is None:
        return set()
    in_time = select(ScoreSheet.id).where(ScoreSheet.submitted_at <= closed_at).order_by(ScoreSheet.number.desc())
    station_ids = set()
    for sheet in db.session.scalars(sheets_of(round_).where(is_counted(), ScoreSheet.submitted_at > closed_at)).all():
        former_id = db.session.scalar(in_time.filter_by(station_id=sheet.station_id, judge_id=sheet.judge_id))
        if former_id is None or _points_on(former_id) != _points_on(sheet.id):
            station_ids.add(sheet.station_id)
    return station_ids


def _points_on(sheet_id: int) -> dict[int, Decimal]:
    return {indicator_id: mark.points for indicator_id, mark in current_marks(sheet_id).items()}
