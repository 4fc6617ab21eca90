"""Look-ups of one row by an id from a request, which abort with 404 if it is missing."""

from collections.abc import Callable, Iterable
from typing import Any

from sqlalchemy import Select, bindparam
from werkzeug.exceptions import NotFound

from xiqiao.core.db import LARGEST_ID, db, row_id


def one_or_404[T](visible: Select[T], key: int) -> T:
    """Return the row with this id if the query holds it. Raises NotFound."""
    return bound_or_404(with_key(visible), key)


def with_key[T](visible: Select[T]) -> Select[T]:
    """Add the condition `id = :key`, for statements that are cached."""
    model = visible.column_descriptions[0]["entity"]
    return visible.where(model.id == bindparam("key"))


def bound_or_404[T](statement: Select[T], key: int, **parameters: Any) -> T:
    """Return the row of a statement made by `with_key`, with further bind parameters. Raises NotFound."""
    if key > LARGEST_ID:
        raise NotFound
    row = db.session.scalars(statement, {"key": key, **parameters}).unique().one_or_none()
    if row is None:
        raise NotFound
    return row


def find_or_404[T](rows: Iterable[T], key: int, key_of: Callable[[Any], object] = row_id) -> T:
    """Return the row with this key, by default its id. Raises NotFound."""
    for row in rows:
        if key_of(row) == key:
            return row
    raise NotFound
