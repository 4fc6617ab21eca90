"""Lock that makes SQLAlchemy's aliases safe to share between threads.

SQLAlchemy 2.1 fills the index of an alias's columns at its first use, and another thread takes a half-filled index for
complete. The alias then gives the column of the table itself, for the life of the process: queries fail or are wrong.
"""

from threading import RLock
from typing import Any

from sqlalchemy.sql.base import WriteableColumnCollection

_lock = RLock()
_find_column = WriteableColumnCollection.corresponding_column


def _find_column_alone(self: Any, column: Any, require_embedded: bool = False) -> Any:
    with _lock:
        return _find_column(self, column, require_embedded)


def lock_column_indexes() -> None:
    WriteableColumnCollection.corresponding_column = _find_column_alone  # type: ignore[method-assign]  # no hook exists
