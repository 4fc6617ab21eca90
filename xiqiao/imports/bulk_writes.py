"""Bulk INSERT and UPDATE without the ORM's work for each row, which would prolong the write lock.

All rows of one call have the same keys, which are names of columns. Objects in the session are not refreshed.
"""

from collections.abc import Mapping, Sequence
from operator import itemgetter
from typing import Any

from sqlalchemy import bindparam, func, insert, inspect, select, update
from sqlalchemy.orm.attributes import get_history

from xiqiao.core.db import Model, db


def column_values(records: Sequence[Model]) -> list[dict[str, Any]]:
    """Return unsaved records of one model as rows for `insert_rows`, with the values as the driver takes them.

    A missing value gets its column's default, if that is a constant.
    """
    dialect = db.engine.dialect
    rows: list[dict[str, Any]] = [{} for _ in records]
    states = [inspect(record).dict for record in records]
    for column in records[0].__table__.columns if records else ():
        default = column.default.arg if column.default is not None and column.default.is_scalar else None
        values = [default if state.get(column.key) is None else state[column.key] for state in states]
        if any(value is not None for value in values):
            convert = column.type.dialect_impl(dialect).bind_processor(dialect)
            for row, value in zip(rows, values, strict=True):
                row[column.key] = convert(value) if convert else value
    return rows


def changed_values(records: Sequence[Model]) -> list[dict[str, Any]]:
    """Return detached records of one model as dicts for `update_rows`.

    Each dict has the record's id as "row_id", and its value in every column that changed in any of the records.
    """
    keys = set[str]()
    for record in records:
        state = inspect(record)
        assigned_keys = {*state.mapper.columns.keys()} - state.unmodified
        keys.update(key for key in assigned_keys - keys if get_history(record, key).has_changes())
    return [{"row_id": record.id, **{key: getattr(record, key) for key in keys}} for record in records]


def insert_rows(model: type[Model], rows: Sequence[Mapping[str, Any]]) -> Sequence[int]:
    """Insert rows from `column_values`, and return their ids in the same order.

    An ordered RETURNING would cost SQLite a statement for each row. As there is one writer at a time, the new ids are
    those above the former highest.
    """
    if not rows:
        return []
    highest_id = db.session.scalar(select(func.max(model.id))) or 0
    connection = db.session.connection()
    statement = insert(model).inline().compile(dialect=connection.dialect, column_keys=[*rows[0]])
    parameters = map(itemgetter(*statement.positiontup), rows) if statement.positiontup else rows
    connection.exec_driver_sql(str(statement), [*parameters])
    return connection.scalars(select(model.id).where(model.id > highest_id).order_by(model.id)).all()


def update_rows(model: type[Model], rows: Sequence[Mapping[str, Any]]) -> None:
    """Update the rows, each of which has its id under the key "row_id"."""
    if rows:
        db.session.flush()
        db.session.connection().execute(update(model).where(model.id == bindparam("row_id")), rows)
