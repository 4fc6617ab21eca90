"""Reuse the answers that people gave for earlier lists."""

from collections.abc import Collection, Sequence

from sqlalchemy import select

from xiqiao.core.db import db
from xiqiao.imports.models import Batch, BatchState
from xiqiao.imports.rows import Row

#: Number of earlier batches that are searched.
BATCHES_SEARCHED = 40


def earlier_column_answers(kind: str, headers: Collection[str]) -> dict[str, str]:
    """Return the answers about columns of the latest imported list of this kind with exactly these headers."""
    query = select(Batch).where(Batch.kind == kind, Batch.state == BatchState.CONFIRMED)
    for batch in db.session.scalars(query.order_by(Batch.id.desc()).limit(BATCHES_SEARCHED)):
        answers = batch.answers_about("columns")
        if answers and {column.word for column in batch.columns_read} == {*headers}:
            return answers
    return {}


def earlier_unit_answers(rows: Sequence[Row]) -> dict[str, str]:
    """Return the units that people chose for words of these rows in earlier lists. The latest answer counts."""
    is_read = Batch.state.in_([BatchState.READY, BatchState.CONFIRMED])
    query = select(Batch.answers).where(is_read).order_by(Batch.id.desc()).limit(BATCHES_SEARCHED)
    units = dict[str, str]()
    for answers in reversed(db.session.scalars(query).all()):
        units |= {word: name for word, name in answers.get("units", {}).items() if name}
    if not units:
        return {}
    text = "\n".join({str(value) for row in rows for value in (*row.values.values(), *row.list_names)})
    return {word: name for word, name in units.items() if word in text}
