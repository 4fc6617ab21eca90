"""A backup is a second copy: of each attachment, and of the log's head."""

import os
import shutil

import pytest
from sqlalchemy import text

from tests.operations.backups.helpers import damage
from tests.operations.helpers import Disk
from xiqiao.audit.queries import head
from xiqiao.audit.record import audit_log
from xiqiao.core.db import db
from xiqiao.files.disk import is_intact, path_of
from xiqiao.operations.backups.actions import create_backup, list_backups
from xiqiao.operations.backups.attachments import place_in
from xiqiao.operations.job_status import night_problems
from xiqiao.operations.nightly import nightly
from xiqiao.operations.settings import LEAST_FREE_BYTES

pytestmark = pytest.mark.both_engines


def copies(digest):
    return [place_in(backup.files, digest) for backup in list_backups()]


def test_backups_share_a_file_only_among_themselves(backup, attachment, context):
    create_backup()
    first, second = copies(attachment)
    assert (first.samefile(second), first.samefile(path_of(attachment))) == (True, False)


def test_night_separates_the_links_of_an_earlier_release_once(backup, attachment, context):
    path_of(attachment).unlink()
    os.link(place_in(backup.files, attachment), path_of(attachment))
    nightly()
    status = path_of(attachment).stat()
    nightly()
    assert (status.st_nlink, status.st_ino) == (1, path_of(attachment).stat().st_ino)


@pytest.mark.parametrize("is_original", [True, False])
def test_night_repairs_the_original_or_the_copies(backup, attachment, context, settings, is_original):
    create_backup()
    damage(settings.files_folder if is_original else backup.files, attachment)
    nightly()
    assert [is_intact(path) for path in (path_of(attachment), *copies(attachment))] == [True] * 3
    assert (path_of(attachment).stat().st_nlink, list(night_problems())) == (1, [])


def test_without_room_the_backup_links_deletes_none_and_tells(attachment, context, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(shutil, "disk_usage", lambda _: Disk(0, 0, LEAST_FREE_BYTES + 10))
        for _ in range(4):
            create_backup()
        nightly()
    assert [path.samefile(path_of(attachment)) for path in copies(attachment)] == [True] * 4
    assert [problem.subject for problem in night_problems()] == ["附件备份"]
    nightly()
    assert (path_of(attachment).stat().st_nlink, list(night_problems())) == (1, [])


def cut_off_log(engine, seq):
    """Delete the entries from this one on, and put the guard back."""
    if engine == "sqlite":
        guard = db.session.scalar(text("SELECT sql FROM sqlite_master WHERE name = 'audit_entry_no_delete'"))
        off, on = "DROP TRIGGER audit_entry_no_delete", guard
    else:
        off, on = (f"ALTER TABLE audit_entry {verb} TRIGGER USER" for verb in ("DISABLE", "ENABLE"))
    for statement in (off, f"DELETE FROM audit_entry WHERE seq >= {seq}", on):
        db.session.execute(text(statement))


def test_log_that_was_cut_off_alarms_the_auditor_even_after_it_has_grown_again(backup, run, in_db, visitor, engine):
    in_db(lambda: cut_off_log(engine, backup.summary.head["seq"]))
    code, output = run("doctor")
    assert (code, f"备份 {backup.name} 里有第" in output) == (1, True)
    in_db(lambda: [audit_log("backup.drilled", by=None, name="x") for _ in range(3)])
    assert in_db(lambda: head().seq) > backup.summary.head["seq"]
    in_db(nightly)
    assert "日志被删过" in visitor("ashen").open("/")


def test_honest_restore_raises_no_alarm_but_a_later_cut_does(backup, run, in_db, engine):
    in_db(create_backup)
    assert run("backup", "restore", backup.name, "--yes")[0] == 0
    assert "首尾相接" in run("doctor")[1]
    in_db(lambda: audit_log("backup.drilled", by=None, name="x"))
    newest = in_db(create_backup)
    in_db(lambda: cut_off_log(engine, newest.summary.head["seq"]))
    assert "日志被删过" in run("doctor")[1]
