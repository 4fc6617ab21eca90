"""Backups and restores on a full disk, and those that are ended half-way: nothing is left, and it says why."""

import os
import resource
import signal
import sqlite3
import sys
from datetime import timedelta
from unittest.mock import Mock

import pytest
from sqlalchemy.exc import OperationalError

from tests.jobs.helpers import never_ends
from tests.operations.helpers import Disk
from tests.support.days import set_age
from tests.support.forked import forked, until
from tests.support.machine import PATIENCE
from xiqiao.files import store
from xiqiao.operations.backups import actions as backup
from xiqiao.operations.backups import databases
from xiqiao.operations.backups.actions import create_backup, delete_leftovers
from xiqiao.operations.backups.copy_lock import copying
from xiqiao.operations.errors import cause_of
from xiqiao.operations.opening import why_not_opened


def left_in(settings) -> set[str]:
    """Unfinished files and folders, wherever they may lie."""
    return {path.name for path in settings.instance.rglob("*") if ".part-" in path.name or "restoring" in path.name}


@pytest.mark.both_engines
def test_backup_and_restore_are_refused_early_without_disk_space(run, backup, settings, monkeypatch):
    monkeypatch.setattr(databases.shutil, "disk_usage", lambda _: Disk(1 << 30, 0, 15 << 20))
    for command, sentence in ((("create",), "备份需要"), (("restore", backup.name, "--yes"), "没有改动现有数据。")):
        code, output = run("backup", *command)
        assert (code, "磁盘空间不够：" in output, "只剩 15 MB" in output, sentence in output) == (1, True, True, True)
        assert ("备份请留着" in output, "清理" in output, "移到备份盘" in output) == (True, False, "restore" in command)
        assert [*settings.backups.iterdir()] == [backup.folder]
        assert not left_in(settings)


@pytest.mark.parametrize("command", [("create",), ("restore", "{name}", "--yes")])
def test_full_disk_during_a_copy_is_reported_and_leaves_no_partial_files(app, run, backup, settings, tmp_path, command):
    """The driver's own error: here files may not grow beyond half of the database."""
    arguments, output_file = [word.format(name=backup.name) for word in command], tmp_path / "said"
    limit = settings.sqlite_path.stat().st_size // 2

    def on_a_full_disk() -> None:
        resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit))
        code, output = run("backup", *arguments)
        print(output)
        sys.exit(code)

    with app.app_context():
        process = forked(on_a_full_disk, output_file)
    process.join(PATIENCE)
    assert (process.exitcode, "没有完成" in output_file.read_text("utf-8")) == (1, True), output_file.read_text("utf-8")
    assert not left_in(settings)


@pytest.mark.parametrize("ended_by", [signal.SIGTERM, signal.SIGHUP, signal.SIGINT, signal.SIGKILL])
@pytest.mark.usefixtures("file_clock")
def test_interrupted_backup_leaves_no_files_once_the_next_backup_has_run(
    context, settings, tmp_path, monkeypatch, ended_by
):
    sign = tmp_path / "copying"

    def copies() -> None:
        for number in (signal.SIGTERM, signal.SIGHUP):
            signal.signal(number, signal.SIG_DFL)
        signal.signal(signal.SIGINT, signal.default_int_handler)  # ignored in what a shell started in the background
        create_backup()

    with monkeypatch.context() as patch:
        patch.setattr(backup, "copy_files", lambda _: never_ends(sign))
        process = forked(copies, tmp_path / "said")
    try:
        until(sign.exists)
        create_backup()
        assert len(left_in(settings)) == 1  # the other's, who is at work
        os.kill(process.pid, ended_by)
        process.join(PATIENCE)
    finally:
        process.kill()
    assert len(left_in(settings)) == (ended_by is signal.SIGKILL)
    create_backup()
    assert not left_in(settings)


@pytest.mark.both_engines
@pytest.mark.usefixtures("file_clock")
def test_backup_deletes_leftover_files_unless_another_backup_is_running(app, attachment, settings):
    """A restore's copy of the database, too: nobody else would ever remove it."""
    settings.backups.mkdir()
    upload = settings.files_folder / attachment[:2] / ".part-abc"
    leftovers = {
        settings.backups / ".part-x",
        settings.sqlite_path.with_name("xiqiao.sqlite3.restoring"),
        upload.with_name(f".part-{attachment}"),
    }
    for path in (upload, *leftovers):
        path.write_bytes(b"x")
    with app.app_context():
        with copying(settings.backups, lambda _: None):
            create_backup()
        assert all(path.exists() for path in leftovers)
        create_backup()
    assert not any(path.exists() for path in leftovers)
    assert upload.exists()  # somebody may be writing it


def test_backup_deletes_only_old_leftovers_if_file_locks_are_unavailable(app, attachment, settings, monkeypatch):
    monkeypatch.setattr("xiqiao.operations.backups.copy_lock.fcntl", None)
    for name, age in ((".part-old", 3 * 86400), (".part-young", 3600), (".part-ahead", -400 * 86400)):
        part = settings.backups / name
        part.mkdir(parents=True)
        set_age(part, timedelta(seconds=age))
    with app.app_context():
        create_backup()
    assert left_in(settings) == {".part-young"}


@pytest.mark.parametrize("engine", ["postgresql"], indirect=True)
def test_database_left_by_a_killed_restore_drill_is_dropped(context, backup, settings):
    database = databases.restore_dump(backup.folder)
    with copying(settings.backups, lambda _: None):
        create_backup()
        assert database in names()
    delete_leftovers(is_alone=True)
    assert database not in names()


def names() -> list[str]:
    with databases.administration_engine().connect() as connection:
        return list(connection.exec_driver_sql("SELECT datname FROM pg_database").scalars())


def test_upload_to_a_full_disk_leaves_no_partial_file(context, settings, monkeypatch):
    monkeypatch.setattr(store.os, "fsync", Mock(side_effect=OSError(28, "No space left on device")))
    with pytest.raises(OSError, match="No space"):
        store.store_content(b"a photograph")
    assert not [path for path in settings.files_folder.rglob("*") if path.is_file()]


def test_full_disk_error_returns_507(app):
    with app.test_request_context("/"):
        assert app.handle_user_exception(OSError(28, "No space left on device")).status_code == 507
        with pytest.raises(OSError, match="other"):
            app.handle_user_exception(OSError(5, "other"))


def test_full_disk_is_not_reported_as_a_damaged_database(context, settings, monkeypatch):
    """SQLite says `disk I/O error` where it cannot even make the file beside its log."""
    error = OperationalError("", {}, sqlite3.OperationalError("disk I/O error"))
    assert "从备份恢复" in why_not_opened(settings, error)
    monkeypatch.setattr(databases.shutil, "disk_usage", lambda _: Disk(1 << 30, 1 << 30, 0))
    assert why_not_opened(settings, error).startswith("磁盘已满")
    assert "磁盘已满" in cause_of(error)
