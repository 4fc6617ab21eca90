"""Foreign keys of the models, as the one list of which rows depend on which."""

from collections.abc import Mapping, Sequence
from functools import cache
from itertools import batched
from typing import Any

from sqlalchemy import ForeignKey, FromClause, select

from xiqiao.core.db import Base, db

#: Number of values in one statement; the engines take a few thousand.
VALUES_AT_ONCE = 500


@cache
def keys_to(table: FromClause) -> list[ForeignKey]:
    """Return the foreign keys that refer to a table. Call it only after all models are loaded."""
    keys = (key for other in Base.metadata.tables.values() for key in other.foreign_keys if key.column.table is table)
    return sorted(keys, key=lambda key: str(key.parent))


def rows_referring(key: ForeignKey, rows: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Return the rows that refer to one of these rows by this foreign key. The session is not flushed."""
    values = [row[key.column.name] for row in rows]
    dependants = list[dict[str, Any]]()
    for some_values in batched(values, VALUES_AT_ONCE, strict=False):
        query = select(key.parent.table).where(key.parent.in_(some_values))
        dependants += map(dict, db.session.connection().execute(query).mappings())
    return dependants
