"""Restoring on both engines: exactly what was, in one step, with the former database set aside."""

import os
import stat
from dataclasses import replace

import pytest
from click.testing import CliRunner
from sqlalchemy import create_engine, select, text
from sqlalchemy.engine import make_url
from sqlalchemy.pool import NullPool

from tests.support import engines
from xiqiao.accounts.models import Account
from xiqiao.audit.queries import first_error
from xiqiao.cli import main
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.files.models import File
from xiqiao.files.store import path_of
from xiqiao.operations.backups import databases
from xiqiao.operations.backups.actions import create_backup, list_backups
from xiqiao.operations.backups.replacing import replace_sqlite
from xiqiao.operations.schema import known_revision

pytestmark = pytest.mark.both_engines
#: What goes wrong before any database is replaced, and what becomes of files.
of_either = pytest.mark.parametrize("engine", ["sqlite"], indirect=True)


def everything(app) -> dict[str, list[tuple[object, ...]]]:
    with app.app_context():
        rows = {
            table.name: sorted(map(tuple, db.session.execute(select(table))), key=repr)
            for table in db.metadata.sorted_tables
        }
        db.session.remove()
        db.engine.dispose()
        return rows


def test_restore_brings_back_the_exact_data_and_files(run, app, attachment, engine, settings):
    former_data = everything(app)
    assert run("backup", "create")[0] == 0
    with app.app_context():
        name = list_backups()[0].name
        db.session.scalars(select(Account).where(Account.login == "feng")).one().name = "别人"
        db.session.add(
            File(digest="f" * 64, name="b.pdf", mime="application/pdf", octets=1, stored_by_id=1, stored_at=now())
        )
        db.session.commit()
        path_of(attachment).unlink()
    assert everything(app) != former_data  # the control

    code, output = run("backup", "restore", name, "--yes")
    assert code == 0, output
    assert "现在可以启动服务" in output
    assert ("扩展、授权和数据库设置不保证恢复" in output) is (engine == "postgresql")
    restored_data = everything(app)
    (entry,) = set(restored_data["audit_entry"]) - set(former_data["audit_entry"])
    assert "backup.restored" in entry
    assert restored_data | {"audit_entry": former_data["audit_entry"]} == former_data
    with app.app_context():
        assert path_of(attachment).read_bytes() == b"minutes of the meeting"
        assert first_error() is None
    assert names_in(former_database(output, engine, settings)) >= {"别人"}


def former_database(output: str, engine: str, settings) -> str:
    """The URL of the database that was set aside."""
    place = output.split("保留在 ")[1].split("。")[0]
    if engine == "sqlite":
        return f"sqlite:///{place}"
    return make_url(settings.sqlalchemy_url).set(database=place).render_as_string(hide_password=False)


def names_in(url: str) -> set[str]:
    engine = create_engine(url, poolclass=NullPool)
    with engine.connect() as connection:
        return set(connection.scalars(select(Account.name)))


@of_either
def test_restore_needs_the_yes_option(run, backup):
    code, output = run("backup", "restore", backup.name)
    assert code == 1
    assert "先停止服务" in output


def test_restore_refuses_while_the_database_is_open(run, app, backup, settings):
    server = engines.test_app(settings)
    with server.app_context():
        db.session.execute(text("SELECT count(*) FROM account"))
        db.session.rollback()  # idle, as a server is between two requests
    code, output = run("backup", "restore", backup.name, "--yes")
    assert code == 1
    assert "正在使用" in output
    with server.app_context():
        db.engine.dispose()
    assert run("backup", "restore", backup.name, "--yes")[0] == 0  # the control


@pytest.mark.parametrize("is_there", [True, False])
def test_a_damaged_or_lost_database_can_be_restored(run, app, backup, settings, engine, is_there):
    with app.app_context():
        db.session.remove()
        db.engine.dispose()
        if engine == "postgresql":
            databases.drop_database(make_url(settings.database_url).database)
        elif is_there:
            settings.sqlite_path.write_bytes(b"not a database at all" * 500)
        else:
            settings.sqlite_path.unlink()
    code, output = run("backup", "restore", backup.name, "--yes")
    assert code == 0, output
    assert ("保留在" in output) is (is_there and engine == "sqlite")
    assert len(everything(app)["account"]) == 15


@of_either
def test_failed_restore_leaves_the_current_data_unchanged(run, app, backup, monkeypatch):
    former_data = everything(app)

    def disk_full(*_: object) -> None:
        raise OSError(28, "No space left on device")

    monkeypatch.setattr("xiqiao.operations.backups.restore.replace_database", disk_full)
    code, output = run("backup", "restore", backup.name, "--yes")
    assert code == 1
    assert "恢复没有完成" in output
    assert everything(app) == former_data


@of_either
def test_restore_refuses_a_backup_from_a_newer_version(run, app):
    with app.app_context():
        db.session.execute(text("UPDATE alembic_version SET version_num = '9999'"))
        db.session.commit()
        newer = create_backup()
        db.session.execute(text("UPDATE alembic_version SET version_num = :today"), {"today": known_revision()})
        db.session.commit()
    former_data = everything(app)
    code, output = run("backup", "restore", newer.name, "--yes")
    assert (code, "比程序新" in output) == (1, True), output
    assert everything(app) == former_data


@of_either
def test_restored_attachment_is_not_hard_linked_to_the_backup(run, app, backup, attachment):
    with app.app_context():
        path_of(attachment).write_bytes(b"damaged in place.....!")
    assert run("backup", "restore", backup.name, "--yes")[0] == 0
    with app.app_context():
        assert path_of(attachment).read_bytes() == b"minutes of the meeting"
        backup_file = backup.folder / "files" / attachment[:2] / attachment
        assert path_of(attachment).stat().st_ino != backup_file.stat().st_ino


@pytest.mark.parametrize("engine", ["sqlite"], indirect=True)
def test_backup_and_restore_write_files_with_mode_600(app, settings, monkeypatch):
    monkeypatch.setattr("xiqiao.cli.create_app", lambda: app)
    former_umask = os.umask(0o022)  # as in most shells
    try:
        assert CliRunner().invoke(main, ["backup", "create"]).exit_code == 0
        with app.app_context():
            (backup,) = list_backups()
            db.engine.dispose()
        restored = CliRunner().invoke(main, ["backup", "restore", backup.name, "--yes"])
        assert restored.exit_code == 0, restored.output
    finally:
        os.umask(former_umask)
    paths = settings.sqlite_path, backup.folder / "manifest.json", backup.folder / databases.SQLITE_COPY
    assert {path.name: stat.S_IMODE(path.stat().st_mode) for path in paths} == {path.name: 0o600 for path in paths}


def test_restore_deletes_the_leftover_wal_of_a_missing_sqlite_file(tmp_path, settings, monkeypatch):
    monkeypatch.setattr("xiqiao.operations.backups.replacing.settings", lambda: replace(settings, instance=tmp_path))
    (tmp_path / databases.SQLITE_COPY).touch()
    log = tmp_path / "xiqiao.sqlite3-wal"
    log.write_text("left by a crash")
    assert replace_sqlite(tmp_path, lambda connection: None) is None
    assert not log.exists()


def test_sqlite_file_with_special_characters_in_its_name_opens(tmp_path):
    path = tmp_path / "备份 a%20b?c"
    databases.open_sqlite(path).connect().close()
    assert path.exists()
