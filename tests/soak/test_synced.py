"""Both engines are set to have a write on the disk before they commit it."""

import pytest

from xiqiao.core.db import db


@pytest.mark.parametrize("engine", ["sqlite"], indirect=True)
def test_sqlite_uses_wal_with_full_synchronisation(context):
    assert db.session.connection().exec_driver_sql("PRAGMA synchronous").scalar() == 2
    assert db.session.connection().exec_driver_sql("PRAGMA journal_mode").scalar() == "wal"


@pytest.mark.parametrize("engine", ["postgresql"], indirect=True)
def test_postgresql_commits_synchronously(context):
    for setting in ("fsync", "synchronous_commit"):
        assert db.session.connection().exec_driver_sql(f"SHOW {setting}").scalar() == "on"
