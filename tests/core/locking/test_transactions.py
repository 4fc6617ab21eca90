"""Who waits for whom."""

import sqlite3
from contextlib import closing, nullcontext
from datetime import timedelta

import pytest
from sqlalchemy import select, text, update
from sqlalchemy.exc import OperationalError

from tests.support.cast import account
from xiqiao.accounts.models import Account, Session
from xiqiao.core.app import write_afterwards
from xiqiao.core.authority import may, require
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import Busy
from xiqiao.core.locking.transactions import is_reading, reading
from xiqiao.core.locking.write_queue import WriteQueue
from xiqiao.core.storage.engine import engine_options

on_sqlite = pytest.mark.parametrize("engine", ["sqlite"], indirect=True)


@on_sqlite
def test_page_view_does_not_wait_while_another_program_locks_the_database(visitor, in_db, settings, statements):
    """The last-seen stamp, which a page writes now and then, is given up; the next action waits as long as always."""
    person, long_ago = visitor("hebo"), now() - timedelta(minutes=4)
    in_db(lambda: db.session.execute(update(Session).values(seen_at=long_ago)))
    library = engine_options(settings).get("module", sqlite3)  # within a process, another one would not see the lock
    with closing(library.connect(settings.sqlite_path, isolation_level=None)) as other, statements() as seen:
        other.execute("BEGIN IMMEDIATE")
        person.open("/rules")
        assert [line for line in seen if "busy_timeout" in line] == ["PRAGMA busy_timeout=50"]
        assert seen[-1] == "BEGIN IMMEDIATE", "it was not even tried"
        other.execute("ROLLBACK")
        person.post("/session/keep")
        assert [line for line in seen if "busy_timeout" in line][1:2] == ["PRAGMA busy_timeout=5000"]
    assert in_db(lambda: db.session.scalars(select(Session.seen_at)).one()) > long_ago


@on_sqlite
def test_readers_and_writers_use_separate_connections(visitor, statements):
    """Else SQLite would read all statements anew after each change between them."""
    person = visitor("hebo")
    person.open("/rules")
    person.post("/session/keep")
    with statements() as seen:
        person.open("/rules")
        person.post("/session/keep")
        person.open("/rules")
    assert {"BEGIN", "BEGIN IMMEDIATE"} <= {*seen}
    assert not [line for line in seen if "query_only" in line]


@on_sqlite
def test_database_refuses_writes_in_reading_mode_on_any_connection(context):
    change = update(Account).values(version=Account.version)
    with reading(), db.engine.connect() as reader:
        assert is_reading()
        for is_reader in (True, False, True):
            with (
                reading(only=is_reader),
                reader.begin(),
                pytest.raises(OperationalError) if is_reader else nullcontext(),
            ):
                reader.execute(change)


@pytest.mark.parametrize("engine", ["postgresql"], indirect=True)
def test_postgresql_jit_is_off(context):
    for is_reader in (True, False):
        db.session.rollback()
        with reading(only=is_reader):
            assert db.session.scalar(text("SHOW jit")) == "off"


@pytest.mark.own_app
def test_request_commits_only_if_it_checked_a_permission_and_succeeded(app, visitor, in_db):
    @app.post("/rename/<int:status>")
    def rename(status):
        (may if status == 200 else require)("open_dashboard")
        account("feng").name = str(status)
        return "", status

    for status in (204, 400, 409, 422):
        visitor("feng").post(f"/rename/{status}")
    with pytest.raises(RuntimeError):
        visitor("feng").post("/rename/200")
    assert in_db(lambda: account("feng").name) == "204"
    assert visitor().client.options("/rename/200").status_code == 200


@pytest.mark.own_app
def test_deferred_writes_run_in_order_even_if_the_request_is_refused(app, visitor, in_db):
    def append(sign):
        return lambda session: session.execute(update(Account).values(name=Account.name + sign))

    @app.post("/refused")
    def refused():
        write_afterwards(append("甲"), is_essential=False)
        write_afterwards(append("乙"))
        require("open_account")

    visitor("feng").post("/refused", status=403)
    assert in_db(lambda: account("feng").name) == "冯月好甲乙"


def test_write_queue_times_out_while_any_process_is_writing(tmp_path):
    own, other = (WriteQueue(tmp_path / "queue") for _ in range(2))
    turn = own.join(0)
    for queue in (own, other):
        with pytest.raises(Busy):
            queue.join(0.01)
    own.leave(turn)
    for queue in (own, other):
        queue.leave(queue.join(0))
