"""Bulk inserts for the many similar rows of the story. Entering each by its action would double the first start."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import func, inspect, select

from xiqiao.core.db import Base, Model, db

Row = dict[str, Any]


def add_rows(table: Any, rows: Sequence[Row]) -> None:
    if rows:
        db.session.execute(table.insert(), rows)


def insert_with_ids(model: type[Model], rows: Sequence[Row]) -> list[int]:
    """Store rows, and return their ids in the same order."""
    last_id = db.session.scalar(select(func.max(model.id))) or 0
    add_rows(model.__table__, rows)  # with RETURNING, SQLite would get one statement for each
    return list(db.session.scalars(select(model.id).where(model.id > last_id).order_by(model.id)))


def column_values(instance: Base) -> Row:
    """Return the values of an instance, without its id."""
    names = (column.key for column in inspect(type(instance)).column_attrs)
    return {name: getattr(instance, name) for name in names if name != "id"}
