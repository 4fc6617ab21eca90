"""Access of tests to the database, beside the pages."""

from collections.abc import Callable
from typing import TypeVar

from flask.ctx import AppContext
from sqlalchemy import select

from xiqiao.core.app import Intranet
from xiqiao.core.db import db
from xiqiao.core.taking_back import COUNTERS, NOT_RESTORED

T = TypeVar("T")


class InDatabase:
    """Application contexts whose changes are committed: `with in_db:`, or `in_db(act)` for what `act` returns."""

    def __init__(self, app: Intranet) -> None:
        self.app = app
        self.contexts: list[AppContext] = []

    def __call__(self, act: Callable[[], T]) -> T:
        with self:
            return act()

    def __enter__(self) -> None:
        self.contexts.append(self.app.app_context())
        self.contexts[-1].push()

    def __exit__(self, fault: object, *_: object) -> None:
        try:
            if fault is None:
                db.session.commit()
        finally:
            self.contexts.pop().pop()


def stored_rows() -> dict[str, list[str]]:
    """Return the rows of all tables, without the log, and without counters, which only go up."""
    rows = {}
    for name, table in db.metadata.tables.items():
        if name not in (*NOT_RESTORED, "account_session", "answered_form", "table_stamp") and not name.startswith(
            "search"
        ):
            columns = [column for column in table.columns if column.name not in COUNTERS]
            rows[name] = sorted(map(repr, db.session.connection().execute(select(*columns))))
    return rows
