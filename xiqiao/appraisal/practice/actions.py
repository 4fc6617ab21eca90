"""试评: the judges' attempts at the samples, made before the visits. Attempts do not count and are not logged."""

from collections.abc import Mapping
from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import selectinload

from xiqiao.appraisal.models import Judge
from xiqiao.appraisal.practice.models import PracticeMark, PracticeSheet, Sample
from xiqiao.appraisal.practice.samples import refuse_outside_practice
from xiqiao.appraisal.rubrics.entries import whole_entry
from xiqiao.appraisal.sheets.entries import check_entries
from xiqiao.appraisal.sheets.marks import MarkEntry, MarkRefusal
from xiqiao.core.db import db


def latest_attempts(judge: Judge) -> dict[int, PracticeSheet]:
    """Return the judge's latest attempt at each sample, by sample id."""
    query = select(PracticeSheet).where(PracticeSheet.judge_id == judge.id).options(selectinload(PracticeSheet.marks))
    return {sheet.sample_id: sheet for sheet in db.session.scalars(query.order_by(PracticeSheet.number))}


def hand_in_practice(
    sample: Sample, judge: Judge, entries: Mapping[int, MarkEntry], *, at: datetime
) -> dict[int, MarkRefusal]:
    """Store an attempt if all entries are valid. Return the errors by indicator id, so none if it was stored."""
    refuse_outside_practice(sample.round)
    marks, refusals = practice_marks(sample, entries)
    if refusals:
        return refusals
    last_attempt = latest_attempts(judge).get(sample.id)
    number = last_attempt.number + 1 if last_attempt else 1
    db.session.add(
        PracticeSheet(sample_id=sample.id, judge_id=judge.id, number=number, at=at, marks=list(marks.values()))
    )
    db.session.flush()
    return {}


def practice_marks(
    sample: Sample, entries: Mapping[int, MarkEntry]
) -> tuple[dict[int, PracticeMark], dict[int, MarkRefusal]]:
    """Return unsaved marks for the entries that give points, and the errors, both by indicator id.

    A deduction without its reason has both a mark and an error.
    """
    indicators = [piece.indicator for piece in sample.evidence]
    points, refusals = check_entries(indicators, entries, unmarked="这一项未评。", unexplained="扣分要写明原因。")
    marks = {
        indicator.id: PracticeMark(
            indicator_id=indicator.id,
            entry=whole_entry(entries[indicator.id].entry, indicator.kind, indicator.scale),
            points=points[indicator.id],
            reason=entries[indicator.id].reason,
        )
        for indicator in indicators
        if indicator.id in points
    }
    return marks, refusals
