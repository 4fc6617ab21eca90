"""A night reads each copy of an attachment once, and still finds and repairs damage."""

import os
from datetime import timedelta

import pytest
import time_machine

from tests.operations.backups.helpers import damage, mounted_disk
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.files.disk import is_intact, path_of
from xiqiao.operations import nightly
from xiqiao.operations.backups import readings
from xiqiao.operations.backups.actions import create_backup, list_backups
from xiqiao.operations.backups.attachments import place_in
from xiqiao.operations.job_status import night_problems


@pytest.fixture
def disk(app, tmp_path, monkeypatch):
    return mounted_disk(app, tmp_path / "disk", monkeypatch)


def errors_of_the_next_night():
    db.session.rollback()
    with time_machine.travel(now() + timedelta(days=1)):
        nightly.nightly()
    return [error.subject for error in night_problems()]


def rot(files, digest):
    """Damage an attachment as a disk does: its size and time stay."""
    status = place_in(files, digest).stat()
    damage(files, digest)
    os.utime(place_in(files, digest), ns=(status.st_atime_ns, status.st_mtime_ns))


@pytest.mark.parametrize("has_backup_disk", [False, True])
def test_night_reads_the_original_and_the_copy_once(context, attachment, request, monkeypatch, has_backup_disk):
    if has_backup_disk:
        request.getfixturevalue("disk")
    create_backup()
    paths = []
    monkeypatch.setattr(readings, "is_intact", lambda path: paths.append(path) or is_intact(path))
    assert errors_of_the_next_night() == []
    assert len(paths) == 2


def test_each_night_reads_again_and_repairs_the_data(context, attachment, disk, settings):
    nightly.nightly()
    rot(settings.files_folder, attachment)
    assert errors_of_the_next_night() == []
    assert is_intact(path_of(attachment))


def test_night_repairs_a_rotten_copy_on_the_backup_disk(context, attachment, disk):
    nightly.nightly()
    rot(list_backups()[0].files, attachment)
    assert errors_of_the_next_night() == []
    older, newer = sorted(list_backups(), key=lambda backup: backup.made_at)
    assert [is_intact(place_in(backup.files, attachment)) for backup in (older, newer)] == [True, True]


def test_night_repairs_a_rotten_copy_in_a_backup_made_earlier_that_day(context, attachment, disk):
    rot(create_backup().files, attachment)
    nightly.nightly()
    assert [error.subject for error in night_problems()] == []


def test_attachment_that_changes_during_the_night_is_read_again(context, attachment, settings):
    os.utime(path_of(attachment), (0, 0))
    with readings.reading_each_file_once():
        assert readings.is_found_intact(path_of(attachment))
        damage(settings.files_folder, attachment)
        assert not readings.is_found_intact(path_of(attachment))
