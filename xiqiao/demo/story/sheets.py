"""Score sheets of the story. Their thousands of marks are written in bulk."""

from collections.abc import Mapping
from datetime import datetime

from xiqiao.appraisal.models import Judge, Station
from xiqiao.appraisal.rubrics.entries import normal_entry
from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.sheets.marks import MarkEntry, log_digest, points_for
from xiqiao.appraisal.sheets.models import Mark, ScoreSheet, SharedMark, SharedOrigin, SheetState
from xiqiao.audit.record import audit_log, record_each
from xiqiao.core.db import db
from xiqiao.core.http.ids import new_nonce
from xiqiao.demo.bulk import Row, add_rows


def add_collected_marks(
    station: Station, marks: Mapping[Indicator, MarkEntry], *, by_name: str, second_name: str, at: datetime
) -> None:
    shared = {"station_id": station.id, "origin": SharedOrigin.COLLECTED, "second_name": second_name}
    rows = [_mark_columns(indicator, mark, by_name, at) | shared for indicator, mark in marks.items()]
    add_rows(SharedMark.__table__, rows)


def add_sheet(
    station: Station, judge: Judge, marks: Mapping[Indicator, MarkEntry], *, is_draft: bool, at: datetime
) -> None:
    """Store a judge's sheet, with the entries that marking and submitting leave in the log."""
    sheet = ScoreSheet(station=station, judge=judge, nonce=new_nonce(), began_at=at)
    if not is_draft:
        sheet.state = SheetState.SUBMITTED
        sheet.submitted_at = at
    db.session.add(sheet)
    db.session.flush()
    rows = []
    digests = {}
    for indicator, mark in marks.items():
        row = _mark_columns(indicator, mark, judge.account.name, at) | {"sheet_id": sheet.id, "reason": mark.reason}
        rows.append(row)
        digests[indicator] = log_digest([sheet.id, indicator.id, 1, row["entry"], mark.reason], salt=station.round.salt)
    add_rows(Mark.__table__, rows)
    record_each(
        "mark.entered",
        [{"indicator": indicator.name, "number": 1, "digest": digest} for indicator, digest in digests.items()],
        by=judge.account,
        about=sheet,
    )
    if not is_draft:
        audit_log("sheet.submitted", by=judge.account, about=sheet, number=sheet.number)


def _mark_columns(indicator: Indicator, mark: MarkEntry, by_name: str, at: datetime) -> Row:
    entry = normal_entry(mark.entry, indicator.kind)
    points = points_for(indicator, entry)
    return {"indicator_id": indicator.id, "number": 1, "entry": entry, "points": points, "by_name": by_name, "at": at}
