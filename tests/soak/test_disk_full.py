"""A full disk: the write is refused in plain words, nothing is half saved, and it goes on when there is room again."""

from contextlib import contextmanager

import pytest
from sqlalchemy import event
from sqlalchemy.exc import OperationalError

from tests.support.database import count_of
from xiqiao.audit.queries import first_error
from xiqiao.core.db import db
from xiqiao.core.http.errors import database_status
from xiqiao.home.suggestions.models import Suggestion

TEXT = "建议每月主题党日的日子提前两周就能在手机上看到，老党员好安排时间。" * 60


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


@pytest.mark.parametrize("engine", ["sqlite"], indirect=True)
def test_form_keeps_its_text_on_a_full_disk_and_saves_once_there_is_space(app, visitor, amount):
    person = visitor("feng")
    saved = 0
    with limited_pages(app, amount(10, 2000)):
        while True:
            form = person.open("/suggestions/new")
            response = person.submit(form, "/suggestions/new", text=TEXT)
            if response.status != 303:
                break
            saved += 1
        assert response.status == 507
        assert TEXT in response
        assert "磁盘空间不足" in person.submit(form, "/suggestions/new", htmx=True, status=507, text=TEXT)
        person.open("/suggestions")
        with app.app_context():
            assert count_of(Suggestion, Suggestion.text == TEXT) == saved > 0
            assert first_error() is None
    person.submit(form, "/suggestions/new", status=303, text=TEXT)
    with app.app_context():
        assert count_of(Suggestion, Suggestion.text == TEXT) == saved + 1
        assert first_error() is None


class Error(Exception):
    def __init__(self, words: str, sqlstate: str | None = None) -> None:
        super().__init__(words)
        self.sqlstate = sqlstate


@pytest.mark.parametrize(
    ("error", "status"),
    [
        (Error("database or disk is full"), 507),
        (Error("disk I/O error"), 507),
        (Error("could not extend file", "53100"), 507),
        (Error("database is locked"), 503),
        (Error("canceling statement due to lock timeout", "55P03"), 503),
        (Error("could not serialize access", "40001"), 503),
        (Error("deadlock detected", "40P01"), 503),
        (Error("connection to server failed: Connection refused"), 503),
        (Error("no such column: account.locked_until"), 500),
        (Error("Key (name)=(connection) already exists", "23505"), 500),
    ],
)
def test_each_database_error_maps_to_its_http_status(error, status):
    assert database_status(OperationalError("", None, error)) == status
