"""Databases of tests: SQLite refuses what PostgreSQL does, each test begins anew, and a run leaves nothing."""

import os
import signal
import subprocess

import pytest
from sqlalchemy import select, text, update
from sqlalchemy.exc import DataError

from tests.support import engines
from tests.support.forked import forked, until
from tests.support.machine import PATIENCE
from xiqiao.core.db import db
from xiqiao.core.locking.transactions import reading
from xiqiao.organisation.models import Unit


@pytest.mark.both_engines
@pytest.mark.parametrize("values", [{"name": "长" * 1000}, {"name": "\0"}, {"version": 2**31}], ids=str)
def test_value_that_postgresql_cannot_hold_is_refused_on_each_engine(context, values):
    unit = db.session.scalars(select(Unit).limit(1)).one()
    with pytest.raises(DataError), db.session.begin_nested():
        db.session.execute(update(Unit).where(Unit.id == unit.id).values(values))
    with pytest.raises(DataError), db.session.begin_nested():
        for name, value in values.items():
            setattr(unit, name, value)
        db.session.flush()


@pytest.mark.parametrize("change", ["UPDATE unit SET name = 'x'", "DELETE FROM unit_state", "DROP TABLE suggestion"])
def test_resetting_the_test_database_restores_its_initial_data(app, settings, change):
    """Also those that stay from one test to the next."""

    def found():
        for is_reading in (False, True):
            with reading(only=is_reading):
                yield [db.session.scalar(text(f"SELECT {what}")) for what in ASKED]
                db.session.rollback()

    with app.app_context():
        before = list(found())
        db.session.execute(text(change))
        db.session.commit()
        (settings.instance / "files").mkdir()
        if "DROP" not in change:
            assert list(found()) != before
    assert engines.renewed("sqlite") is settings
    assert not (settings.instance / "files").exists()
    with app.app_context():
        assert list(found()) == before
        assert db.session.scalar(text("PRAGMA integrity_check")) == "ok"


def test_snapshot_has_the_rows_that_an_open_connection_keeps_in_the_log(app, settings):
    with app.app_context():
        db.session.execute(update(Unit).values(short_name="改过"))
        db.session.commit()
        kept = engines.keep(settings)
    engines.renewed("sqlite")
    with app.app_context():
        engines.lay(kept, settings)
        assert set(db.session.scalars(select(Unit.short_name))) == {"改过"}


def test_killed_test_run_leaves_no_database_server_or_folder_behind(tmp_path):
    folder = tmp_path / "run"
    (folder / "server").mkdir(parents=True)
    server = subprocess.Popen(["sleep", "300"], preexec_fn=lambda: signal.signal(signal.SIGQUIT, signal.SIG_DFL))
    (folder / "server/postmaster.pid").write_text(f"{server.pid}\nand more")

    def run() -> None:
        engines.clear_afterwards(folder)
        os.kill(os.getpid(), signal.SIGKILL)

    forked(run)
    assert server.wait(PATIENCE) == -signal.SIGQUIT
    until(lambda: not folder.exists())


ASKED = ("group_concat(name) FROM unit", "count(*) FROM unit_state", "count(*) FROM suggestion")
