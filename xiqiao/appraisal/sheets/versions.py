"""Versions of a judge's sheet, each with its changes."""

from dataclasses import dataclass
from typing import NamedTuple

from sqlalchemy import select

from xiqiao.appraisal.rubrics.models import Indicator
from xiqiao.appraisal.sheets.models import Mark, Photograph, ScoreSheet
from xiqiao.appraisal.sheets.queries import current_marks, photographs_on, sheet_indicators
from xiqiao.core.db import db


class MarkChange(NamedTuple):
    indicator: Indicator
    old: Mark | None
    new: Mark | None


@dataclass(frozen=True)
class SheetVersion:
    """Sheet with its photographs, and the marks that differ from the sheet that was submitted before."""

    sheet: ScoreSheet
    changes: list[MarkChange]
    photographs: list[tuple[Indicator, Photograph]]


def versions_of(sheet: ScoreSheet) -> list[SheetVersion]:
    """Return all sheets of this judge for the station in their order."""
    query = select(ScoreSheet).where(ScoreSheet.judge_id == sheet.judge_id, ScoreSheet.station_id == sheet.station_id)
    indicators = sheet_indicators(sheet.station.round)
    versions = list[SheetVersion]()
    old_marks = dict[int, Mark]()
    for version in db.session.scalars(query.order_by(ScoreSheet.number)).all():
        marks = current_marks(version.id)
        photographs = photographs_on(version.id)
        changes = []
        if versions:  # the first sheet has nothing to be compared with
            pairs = (
                MarkChange(indicator, old=old_marks.get(indicator.id), new=marks.get(indicator.id))
                for indicator in indicators
            )
            changes = [pair for pair in pairs if _content_of(pair.old) != _content_of(pair.new)]
        shown_photographs = [
            (indicator, photograph) for indicator in indicators for photograph in photographs[indicator.id]
        ]
        versions.append(SheetVersion(version, changes=changes, photographs=shown_photographs))
        if not version.is_draft:  # an abandoned draft is never the basis of the next sheet
            old_marks = marks
    return versions


def _content_of(mark: Mark | None) -> tuple[str, str] | None:
    return (mark.entry, mark.reason) if mark else None
