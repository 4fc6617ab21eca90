"""Aliases that threads can share. SQLAlchemy 2.1 completes an alias at its first use, in two steps without a lock.

First it creates the columns. Two threads can each create a set, and the alias keeps columns of both. `shared_alias`
prevents that by creating them at import. Then it fills an index of the columns, and another thread takes a half-filled
index for complete. Tables have that index too, as have the aliases in statements that are cached while the server
runs, so `lock_column_indexes` adds a lock. After either race, queries fail or are wrong for the life of the process.
"""

from threading import RLock
from typing import Any, cast

from sqlalchemy import inspect
from sqlalchemy.sql.base import WriteableColumnCollection

_lock = RLock()
_find_column = WriteableColumnCollection.corresponding_column


def shared_alias[T](alias: T) -> T:
    """Create the columns of an alias, of a model or a table, and return it. Every module-level alias needs this."""
    _ = cast(Any, inspect(alias)).selectable.c
    return alias


def _find_column_alone(self: Any, column: Any, require_embedded: bool = False) -> Any:
    with _lock:
        return _find_column(self, column, require_embedded)


def lock_column_indexes() -> None:
    WriteableColumnCollection.corresponding_column = _find_column_alone  # type: ignore[method-assign]  # no hook exists
