"""A writer that does not let go makes others wait, then say so; readers notice nothing."""

import threading
from contextlib import contextmanager
from datetime import timedelta
from unittest.mock import Mock

import pytest
from sqlalchemy import event, func, select, update
from sqlalchemy.exc import DBAPIError, OperationalError
from sqlalchemy.exc import TimeoutError as PoolTimeout

from tests.support.database import count_of
from tests.support.machine import PATIENCE
from xiqiao.accounts.models import Session
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import Busy
from xiqiao.core.locking import transactions
from xiqiao.core.locking.transactions import own_transaction
from xiqiao.home.suggestions.models import Suggestion

TEXT = "会议室的投影机打不开，请安排人来看一下。希望以后每个月检查一次，免得主题党日当天耽误大家的时间。"


@pytest.fixture(autouse=True)
def _short_wait(monkeypatch):
    monkeypatch.setattr(transactions, "WAIT_SECONDS", 0.3)


@contextmanager
def held_queue(app):
    """Hold the write queue in another thread."""
    inside, finished = threading.Event(), threading.Event()

    def hold() -> None:
        with app.app_context(), own_transaction(db.engine) as session:
            session.connection()
            inside.set()
            finished.wait(PATIENCE)

    holder = threading.Thread(target=hold)
    holder.start()
    try:
        assert inside.wait(PATIENCE)
        yield
    finally:
        finished.set()
        holder.join()


def age_sessions(app):
    """Date all sessions back by two minutes, so that the next request writes the time again."""
    with app.app_context(), own_transaction(db.engine) as session:
        session.execute(update(Session).values(seen_at=now() - timedelta(minutes=2)))


def seen_at(app):
    with app.app_context():
        return db.session.scalar(select(func.max(Session.seen_at)))


def test_write_lock_timeout_returns_503_and_keeps_the_form_input(app, visitor):
    person = visitor("feng")
    form = person.open("/suggestions/new")
    with held_queue(app):
        response = person.submit(form, "/suggestions/new", status=503, text=TEXT)
    assert response.response.headers["Retry-After"] == "5"
    assert TEXT in response
    again = person.submit(form, "/suggestions/new", status=303, text=TEXT)
    assert again.location == "/suggestions"
    with app.app_context():
        assert count_of(Suggestion, Suggestion.text == TEXT) == 1


def test_pages_skip_the_last_seen_update_instead_of_waiting_for_the_lock(app, visitor):
    person = visitor("feng")
    age_sessions(app)
    before = seen_at(app)
    with held_queue(app):
        for path in ("/", "/suggestions", "/me", "/rules"):
            person.open(path)
    assert seen_at(app) == before
    person.open("/")
    assert seen_at(app) > before


def test_audit_log_page_returns_503_if_its_access_cannot_be_logged(app, visitor):
    auditor = visitor("ashen")
    with held_queue(app):
        response = auditor.open("/log", status=503)
    assert "signed_in" not in response
    auditor.open("/log")
    with app.app_context():
        assert count_of(Entry, Entry.act == "access.log_read") == 1


def test_refused_post_request_still_updates_the_last_seen_time_of_the_session(app, visitor):
    person = visitor("feng")
    token = person.token()
    age_sessions(app)
    before = seen_at(app)
    # her own suggestion: the refusal's page reads her name again, after the roll back
    response = person.client.post("/suggestions/1/answer", data={"csrf_token": token, "answer": TEXT, "version": "1"})
    assert response.status_code == 403
    assert seen_at(app) > before


def test_nested_write_transaction_times_out_and_releases_the_lock(context):
    with own_transaction(db.engine) as outer:
        outer.connection()
        with pytest.raises((Busy, OperationalError)), own_transaction(db.engine) as inner:
            inner.connection()
    with own_transaction(db.engine) as later:
        later.connection()


def error_at_begin(session):
    """Between one's turn and the transaction."""

    def refuse(_connection, _cursor, statement, *_rest):
        if statement.startswith(("BEGIN", "SET TRANSACTION")):
            raise ConnectionError

    event.listen(db.engine, "before_cursor_execute", refuse)
    try:
        session.connection()
    finally:
        event.remove(db.engine, "before_cursor_execute", refuse)


def error_in_a_statement(session):
    session.execute(select(func.no_such_function()))


def error_of_the_connection(session):
    session.connection().invalidate()
    raise ConnectionError


@pytest.mark.parametrize("error", [error_at_begin, error_in_a_statement, error_of_the_connection])
def test_write_lock_is_released_after_a_database_error(app, error):
    with app.app_context():
        with pytest.raises((ConnectionError, DBAPIError)), own_transaction(db.engine) as session:
            error(session)
        with own_transaction(db.engine) as later:
            later.connection()


@pytest.mark.parametrize("trouble", [PoolTimeout, OperationalError("", None, Exception("connection refused"))])
def test_unreachable_database_returns_503_and_keeps_the_form_input(app, visitor, monkeypatch, trouble):
    person = visitor("feng")
    form = person.open("/suggestions/new")
    with app.app_context():
        monkeypatch.setattr(db.engine.pool, "connect", Mock(side_effect=trouble))
    response = person.submit(form, "/suggestions/new", status=503, text=TEXT)
    assert TEXT in response
    assert "系统正忙" in person.submit(form, "/suggestions/new", htmx=True, status=503, text=TEXT)
    person.open("/", status=503)
