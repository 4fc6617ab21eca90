"""A full disk: the write is refused in plain words, nothing is half saved, and it goes on when there is room again."""

from __future__ import annotations

import resource
from contextlib import contextmanager
from contextvars import Context
from functools import partial

import pytest
from sqlalchemy import event, func, select
from sqlalchemy.exc import DBAPIError, OperationalError

from tests.forked import forked
from tests.visitor import Visitor
from xiqiao.audit.queries import first_fault
from xiqiao.core.db import db
from xiqiao.core.errors import database_status
from xiqiao.home.suggestions import Suggestion

TEXT = "建议每月主题党日的日子提前两周就能在手机上看到，老党员好安排时间。" * 60
sqlite_only = pytest.mark.parametrize("engine", ["sqlite"], indirect=True)


@contextmanager
def limited_pages(app, spare):
    """The database file may grow by no more than so many pages."""
    with app.app_context():
        pages = db.session.connection().exec_driver_sql("PRAGMA page_count").scalar() + spare
        db.session.rollback()
        engine = db.engine
        engine.dispose()

    def limit(connection, _record):
        connection.execute(f"PRAGMA max_page_count={pages}")

    event.listen(engine, "connect", limit)
    try:
        yield
    finally:
        event.remove(engine, "connect", limit)
        engine.dispose()


@sqlite_only
def test_a_write_on_a_full_disk_keeps_the_text_and_works_again(app, visitor, amount):
    person = visitor("feng")
    saved = 0
    with limited_pages(app, amount(10, 2000)):
        while True:
            form = person.open("/suggestions/new")
            answer = person.submit(form, "/suggestions/new", text=TEXT)
            if answer.status != 303:
                break
            saved += 1
        assert answer.status == 507
        assert TEXT in answer
        assert "磁盘空间不足" in person.submit(form, "/suggestions/new", htmx=True, status=507, text=TEXT)
        person.open("/suggestions")
        with app.app_context():
            assert db.session.scalar(select(func.count()).where(Suggestion.text == TEXT)) == saved > 0
            assert first_fault() is None
    person.submit(form, "/suggestions/new", status=303, text=TEXT)
    with app.app_context():
        assert db.session.scalar(select(func.count()).where(Suggestion.text == TEXT)) == saved + 1
        assert first_fault() is None


def fill_until_refused(app, limit, answered):
    """Writes into the file what the first form that does not fit is answered, where none may grow beyond this size."""
    resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit))
    person = Visitor(app)
    person.sign_in_as("feng")
    for _ in range(5000):
        answer = person.post("/suggestions/new", page="/", text=TEXT)
        if answer.status != 303:
            answered.write_text(str(answer.status))
            return


@sqlite_only
@pytest.mark.skipif(not hasattr(resource, "RLIMIT_FSIZE"), reason="no limit on file sizes here")
def test_a_file_that_may_not_grow_is_a_full_disk(app, settings, amount, tmp_path):
    limit, answered = settings.sqlite_path.stat().st_size + amount(500_000, 8_000_000), tmp_path / "answered"
    with app.app_context():
        # Its requests have contexts of their own, not this one.
        process = forked(partial(Context().run, fill_until_refused, app, limit, answered))
        process.join()
        assert answered.read_text() == "507"
        assert first_fault() is None
        assert db.session.connection().exec_driver_sql("PRAGMA integrity_check").scalar() == "ok"


class Fault(Exception):
    def __init__(self, words: str, sqlstate: str | None = None) -> None:
        super().__init__(words)
        self.sqlstate = sqlstate


@pytest.mark.parametrize(
    ("fault", "status"),
    [
        (Fault("database or disk is full"), 507),
        (Fault("disk I/O error"), 507),
        (Fault("could not extend file", "53100"), 507),
        (Fault("database is locked"), 503),
        (Fault("canceling statement due to lock timeout", "55P03"), 503),
        (Fault("could not serialize access", "40001"), 503),
        (Fault("deadlock detected", "40P01"), 503),
        (Fault("connection to server failed: Connection refused"), 503),
        (Fault("no such column: account.locked_until"), 500),
        (Fault("Key (name)=(connection) already exists", "23505"), 500),
    ],
)
def test_each_fault_of_the_database_has_its_status(fault, status):
    error: DBAPIError = OperationalError("", None, fault)
    assert database_status(error) == status
