"""Read and write the database between the requests of a test."""

import hashlib
from collections.abc import Callable

from flask.ctx import AppContext
from sqlalchemy import func, inspect, select

from xiqiao.audit.models import Entry
from xiqiao.core.app import Intranet
from xiqiao.core.db import Base, db
from xiqiao.core.storage.undo import COUNTERS, NOT_RESTORED


class InDatabase:
    """Application context that commits at its end. Use `with in_db:`, or `in_db(act)`, which returns the result."""

    def __init__(self, app: Intranet) -> None:
        self.app = app
        self.contexts: list[AppContext] = []

    def __call__[T](self, act: Callable[[], T]) -> T:
        with self:
            return act()

    def __enter__(self) -> None:
        self.contexts.append(self.app.app_context())
        self.contexts[-1].push()

    def __exit__(self, error: object, *_: object) -> None:
        try:
            if error is None:
                db.session.commit()
        finally:
            self.contexts.pop().pop()


def count_of(model, *conditions) -> int:
    return db.session.scalar(select(func.count()).select_from(model).where(*conditions))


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


#: SQLite's full-text table and its internal tables. They have no models, since PostgreSQL lacks them.
SEARCH_TABLES = {"search_text", *(f"search_text_{part}" for part in ("data", "idx", "docsize", "config"))}


def digests(app):
    """Return a digest of each table, without last-seen times and log entries of access."""
    found = {}
    with app.app_context(), db.engine.connect() as connection:
        for table in Base.metadata.sorted_tables:
            columns = [column for column in table.columns if column.name != "seen_at"]
            query = select(*columns).order_by(*table.primary_key.columns)
            if table is Entry.__table__:
                query = query.where(~Entry.act.startswith("access."))
            rows = repr(connection.execute(query).all())
            found[table.name] = hashlib.sha256(rows.encode()).hexdigest()
        assert set(found) >= set(inspect(connection).get_table_names()) - {"alembic_version"} - SEARCH_TABLES
    return found
