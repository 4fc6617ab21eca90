"""Undo of a whole act: `remembered` notes each row that changes within it, and `take_back` restores all of them.

If one of these rows was changed since, or a later row relies on the act, none is restored.
The log keeps both the act and its undo.

Changes that the database makes by itself (ON DELETE CASCADE, SET NULL) are not seen. So an act must itself delete or
change the rows that depend on a row it deletes, or they do not come back. And the undo of an insert takes later rows
with such a foreign key along, unless the caller refuses it first.
"""

from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cache
from typing import Any

from sqlalchemy import (
    Connection,
    Delete,
    FromClause,
    Insert,
    Select,
    String,
    Table,
    Update,
    bindparam,
    delete,
    event,
    insert,
    select,
    true,
)
from sqlalchemy.exc import IntegrityError
from sqlalchemy.orm import Mapped, mapped_column

from xiqiao.core.db import Base, JsonText, Model, db
from xiqiao.core.storage.json_values import to_column_values, to_json_value

#: Time after which acts are deleted. Most can be undone for a shorter time only (`since` of `remembered_act`).
RETENTION = timedelta(days=30)
#: Tables that are not restored: the log, jobs, messages, and the search index, which follows the records.
NOT_RESTORED = frozenset({"audit_entry", "job", "outbox", "remembered_act", "search_passage", "search_row"})
#: Columns that only go up, so that an old page or calendar entry never passes for a new one.
COUNTERS = ("version", "sequence")
#: Columns that are ignored when a row is compared with its state after the act.
NOT_COMPARED = (*COUNTERS, "changed_at")
Row = dict[str, Any]
#: Stored form of a `RowChange`: name of the table, key, and values before and after.
StoredChange = tuple[str, Row, Row | None, Row | None]
#: Queries of `guard_undo`, each with the table whose undo it guards.
_guards: list[tuple[FromClause, Select[Any]]] = []


class RememberedAct(Model):
    """Act that can be undone. `about` is its subject, such as `unit:12`, and is cleared by the undo."""

    about: Mapped[str] = mapped_column(String(40), index=True)
    at: Mapped[datetime]
    steps: Mapped[list[StoredChange]] = mapped_column(JsonText)
    #: Kind, id and title of the thing that the act was about, for the log entry of its undo.
    subject: Mapped[list[Any] | None] = mapped_column(JsonText)


@dataclass(frozen=True)
class RowChange:
    """Row with its values before and after an act. `before` is None for an inserted row, `after` for a deleted one."""

    table: Table
    key: Row
    before: Row | None
    after: Row | None


class RowRecorder:
    """Recorder of the rows that a connection writes, in their order."""

    def __init__(self) -> None:
        self.steps: list[StoredChange] = []
        self._before: list[Row] = []

    def before_execute(
        self, connection: Connection, statement: Any, multiparams: Sequence[Row], params: Row, _options: Any
    ) -> None:
        """Read the rows that an UPDATE or DELETE is about to change."""
        if isinstance(statement, Update | Delete) and (table := _noted_table(statement)) is not None:
            condition = true() if statement.whereclause is None else statement.whereclause
            affected = select(table).where(condition)
            results = [connection.execute(affected, values).mappings() for values in multiparams or [params]]
            self._before = [dict(row) for rows in results for row in rows]

    def after_execute(
        self, _connection: Connection, statement: Any, _multiparams: Any, _params: Any, _options: Any, result: Any
    ) -> None:
        """Note the rows that the statement inserted, deleted or changed; of a changed one only the changed columns."""
        table = _noted_table(statement)
        if table is None:
            return
        if isinstance(statement, Insert):
            for inserted in result.inserted_primary_key_rows:
                key = dict(inserted._mapping)
                self._note(table, key, old=None, new=_row(table, key))
            return
        for old in self._before:
            key = {column.name: old[column.name] for column in table.primary_key}
            new = _row(table, key)
            if new is None:
                self._note(table, key, old=old, new=None)
            elif names := [name for name in old if old[name] != new[name]]:
                self._note(table, key, old={name: old[name] for name in names}, new={name: new[name] for name in names})

    def _note(self, table: Table, key: Row, old: Row | None, new: Row | None) -> None:
        self.steps.append((table.name, _json_values(key) or {}, _json_values(old), _json_values(new)))


def _noted_table(statement: Any) -> Table | None:
    """Return the table that a statement writes, if its rows are to be restored."""
    if not isinstance(statement, Insert | Update | Delete) or statement.table.description in NOT_RESTORED:
        return None
    return Base.metadata.tables[statement.table.description]


@contextmanager
def remembered(about: str, at: datetime) -> Iterator[None]:
    """Store the changes within this context as one act that can be undone.

    The act must not write a `Decimal`, such as the points of an appraisal: `to_json_value` has no form for it.
    """
    session = db.session()
    recorder = RowRecorder()
    session.flush()
    connection = session.connection()
    event.listen(connection, "before_execute", recorder.before_execute)
    event.listen(connection, "after_execute", recorder.after_execute)
    try:
        yield
        session.flush()
    finally:
        event.remove(connection, "before_execute", recorder.before_execute)
        event.remove(connection, "after_execute", recorder.after_execute)
    session.execute(delete(RememberedAct).where(RememberedAct.at < at - RETENTION))
    session.add(RememberedAct(about=about, at=at, steps=recorder.steps))


def remembered_act(about: str, since: datetime) -> RememberedAct | None:
    """Return the latest act on this subject since a moment; None if there is none, or it was undone."""
    acts = select(RememberedAct).where(RememberedAct.about == about, RememberedAct.at >= since)
    return db.session.scalar(acts.order_by(RememberedAct.id.desc()).limit(1))


def guard_undo(model: type[Base], contradictions: Select[Any]) -> None:
    """Refuse the undo of an act on rows of this model if this query would find more rows afterwards.

    The query selects rows that break a rule, such as an active unit below an ended one. An undo can cause that,
    since it leaves alone the rows that were added after the act.
    """
    guard = (model.__table__, contradictions)
    if guard not in _guards:  # a process may create several applications
        _guards.append(guard)


def _contradictions(tables: Collection[FromClause]) -> set[tuple[Any, ...]]:
    """Return the rows that the guards of these tables find now, each with its query."""
    queries = [query for table, query in _guards if table in tables]
    return {(query, *row) for query in queries for row in db.session.execute(query)}


def take_back(act: RememberedAct) -> bool:
    """Restore every row as it was before the act.

    Return False, and restore none, if a row was changed since, or a constraint or a query of `guard_undo` forbids
    it.
    """
    db.session.flush()
    db.session.expire_all()
    changes = _changes(act)
    if not all(_is_unchanged_since(change) for change in changes):
        return False
    tables = {change.table for change in changes}
    former_contradictions = _contradictions(tables)
    with db.session.begin_nested() as attempt:
        while changes:
            failed_changes = [change for change in changes if not _try_restore(change)]
            if len(failed_changes) == len(changes):
                attempt.rollback()
                return False
            changes = failed_changes  # they depend on rows that are restored by now
        if _contradictions(tables) - former_contradictions:
            attempt.rollback()
            return False
        act.about = ""  # the row stays, or SQLite would give its id, and so its link, to the next act
    db.session.expire_all()
    return True


def _changes(act: RememberedAct) -> list[RowChange]:
    """Return each row that the act changed, the last first, with its values before and after the whole act."""
    changes: dict[tuple[str, str], RowChange] = {}
    for table_name, key, old, new in act.steps:
        table = Base.metadata.tables[table_name]
        previous = changes.get((table_name, str(key)))
        # Keep the first old value and the last new value of each column.
        first_values = previous.before if previous else old
        last_values = previous.after if previous else None
        changes[table_name, str(key)] = RowChange(
            table=table,
            key=to_column_values(table, key),
            before=None if first_values is None else {**(old or {}), **first_values},
            after=None if new is None else {**(last_values or {}), **new},
        )
    return [change for change in reversed(changes.values()) if change.before != change.after]


def _is_unchanged_since(change: RowChange) -> bool:
    row = _row(change.table, change.key)
    if row is None or change.after is None:
        return row is None and change.after is None
    return all(to_json_value(row[name]) == value for name, value in change.after.items() if name not in NOT_COMPARED)


def _try_restore(change: RowChange) -> bool:
    """Restore a row; return False if a foreign key or another constraint prevents it."""
    try:
        with db.session.begin_nested():
            _restore(change)
    except IntegrityError:
        return False
    return True


def _restore(change: RowChange) -> None:
    """Delete an inserted row, insert a deleted one, or write the former values back and raise the `COUNTERS`."""
    table = change.table
    connection = db.session.connection()
    if change.before is None:
        connection.execute(delete(table).where(*(table.c[name] == value for name, value in change.key.items())))
    elif change.after is None:
        connection.execute(insert(table).values(**to_column_values(table, change.before)))
    else:
        # The row is changed by its model, since other code listens to the changes of some models.
        mapper = next(mapper for mapper in Base.registry.mappers if mapper.local_table is table)
        record = db.session.get_one(mapper.class_, tuple(change.key[column.name] for column in mapper.primary_key))
        counters = {name: getattr(record, name) + 1 for name in COUNTERS if name in table.c}
        for name, value in (to_column_values(table, change.before) | counters).items():
            setattr(record, mapper.get_property_by_column(table.c[name]).key, value)


def _row(table: Table, key: Row) -> Row | None:
    row = db.session.connection().execute(_by_key(table, tuple(key)), key).mappings().first()
    return dict(row) if row else None


@cache
def _by_key(table: Table, names: tuple[str, ...]) -> Select[Any]:
    """Return the query for a row. It is cached, since a large act needs thousands."""
    return select(table).where(*(table.c[name] == bindparam(name) for name in names))


def _json_values(row: Row | None) -> Row | None:
    return None if row is None else {name: to_json_value(value) for name, value in row.items()}
