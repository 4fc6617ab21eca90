"""Rows by the thousand, as an import would leave them."""

from collections.abc import Iterable
from itertools import islice
from typing import Any

from sqlalchemy import insert

from xiqiao.core.db import db


def add(model: type[Any], rows: Iterable[dict[str, Any]]) -> None:
    left = iter(rows)
    while batch := list(islice(left, 5_000)):
        db.session.execute(insert(model.__table__), batch)
