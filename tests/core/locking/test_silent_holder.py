"""On PostgreSQL, a frozen server loses the write lock, and one that works keeps it."""

import os
import signal
import time
from contextlib import contextmanager

import pytest
from sqlalchemy import text
from sqlalchemy.exc import OperationalError

from tests.support.forked import forked, until
from xiqiao.core.db import db
from xiqiao.core.locking import transactions
from xiqiao.core.locking.transactions import keep_lock_while_silent, own_transaction, reading

pytestmark = pytest.mark.parametrize("engine", ["postgresql"], indirect=True)


def holder_has(condition):
    holders = "SELECT count(*) FROM pg_locks JOIN pg_stat_activity USING (pid) WHERE locktype = 'advisory' AND granted"
    with reading(), db.engine.connect() as connection:
        return connection.scalar(text(f"{holders} AND datname = current_database() AND {condition}"))


def can_write():
    try:
        with own_transaction(db.engine, patience=0.2) as session:
            return session.scalar(text("SELECT true"))
    except OperationalError:
        return False


@contextmanager
def holding(work):
    """Let another process take the write lock, and do this work under it."""
    process = forked(lambda: work(db.session.connection()))
    try:
        yield process
    finally:
        process.kill()
        process.join()


def freeze(_connection):
    os.kill(os.getpid(), signal.SIGSTOP)


def freeze_in_a_bulk_insert(connection):
    def rows():
        yield from [(1,)] * 500
        freeze(connection)

    connection.exec_driver_sql("CREATE TEMPORARY TABLE numbers (number int)")
    connection.connection.driver_connection.cursor().executemany("INSERT INTO numbers VALUES (%s)", rows())


@pytest.mark.parametrize("work", [freeze, freeze_in_a_bulk_insert])
def test_frozen_holder_loses_the_lock_only_after_the_limit(context, monkeypatch, work):
    with holding(work):
        until(lambda: holder_has("state_change < clock_timestamp() - interval '1 s'"))
        assert not can_write()
        monkeypatch.setattr(transactions, "SILENT_SECONDS", 1)
        until(can_write)


def keep_writing(connection):
    while True:
        connection.exec_driver_sql("SELECT pg_sleep(0.05)")


def migrate_slowly(connection):
    keep_lock_while_silent(connection)
    time.sleep(600)


@pytest.mark.parametrize("work", [keep_writing, migrate_slowly])
def test_long_import_or_migration_keeps_the_lock(context, monkeypatch, work):
    monkeypatch.setattr(transactions, "SILENT_SECONDS", 3)
    with holding(work):
        until(lambda: holder_has("xact_start < clock_timestamp() - interval '4 s'"))
        assert not can_write()
