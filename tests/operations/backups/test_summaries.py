"""Lists of backups come from a cache, which never decides what is deleted, restored or called good."""

import json
import os
import weakref
from pathlib import Path
from unittest.mock import Mock

import pytest

from tests.operations.backups.helpers import mounted_disk, stored_file
from xiqiao.operations import nightly
from xiqiao.operations.backups import actions, manifest
from xiqiao.operations.backups.actions import create_backup, list_backups
from xiqiao.operations.backups.restore import drill
from xiqiao.operations.backups.summaries import SUMMARIES
from xiqiao.operations.errors import BackupError


class Manifest(dict):
    """Dictionary to which a weak reference can point."""


@pytest.fixture
def readings(monkeypatch):
    """For each reading of a manifest, the number of earlier ones that were still in memory."""
    counts, references = [], []
    read = manifest._read_manifest

    def counting_read(folder):
        counts.append(sum(reference() is not None for reference in references))
        content = Manifest(read(folder))
        references.append(weakref.ref(content))
        return content

    monkeypatch.setattr(manifest, "_read_manifest", counting_read)
    return counts


@pytest.fixture
def rot(monkeypatch):
    """Return a function that damages a manifest as a disk does: its size and times stay."""
    statuses = {}
    stat = Path.stat
    monkeypatch.setattr(Path, "stat", lambda path, **options: statuses.get(path) or stat(path, **options))

    def damage(backup):
        path = backup.folder / "manifest.json"
        statuses[path] = path.stat()
        path.write_bytes(b"\0" + path.read_bytes()[1:])

    return damage


def summaries():
    return [(backup.name, backup.summary) for backup in list_backups()]


def test_listed_backup_equals_the_one_that_was_made(backup, in_db):
    assert in_db(list_backups) == [backup]
    assert backup != manifest.Backup(backup.folder.parent / "other", summary=backup.summary)


def test_pages_and_the_list_command_read_no_manifest(backup, visitor, run, readings):
    administrator = visitor("axi")
    administrator.open("/")
    assert backup.name in administrator.open("/system")
    assert backup.name in run("backup", "list")[1]
    assert readings == []


def test_no_command_holds_two_manifests_at_once(app, in_db, run, settings, tmp_path, monkeypatch, readings):
    disk = mounted_disk(app, tmp_path / "disk", monkeypatch)
    for _ in range(5):
        in_db(create_backup)
    disk.fill()
    disk.size += 500_000
    name = in_db(create_backup).name
    for command in (("doctor",), ("backup", "list"), ("backup", "drill"), ("backup", "restore", name, "--yes")):
        (settings.instance / SUMMARIES).unlink()
        run(*command)
    in_db(nightly.nightly)
    assert set(readings) == {0}


def test_backup_folder_and_manifest_keep_the_form_that_earlier_releases_restore(context, backup):
    paths = {path.relative_to(backup.folder).as_posix() for path in backup.folder.rglob("*") if path.is_file()}
    content = json.loads((backup.folder / "manifest.json").read_text("utf-8"))
    assert paths == {"manifest.json", *content["contents"]}
    assert content.keys() == {*manifest.MANIFEST_KEYS, "has_made_room", "lacks_links"}
    assert list_backups(reread=True)[0].summary == backup.summary


CACHE_DAMAGES = {
    "lost": lambda path: path.unlink(),
    "empty": lambda path: path.write_bytes(b""),
    "cut": lambda path: path.write_bytes(path.read_bytes()[:-9]),
    "another value": lambda path: path.write_bytes(path.read_bytes().replace(b"false", b"true")),
    "not writable": lambda path: path.unlink() or path.mkdir(),
}


def test_damaged_cache_changes_no_list(context, backup, settings):
    expected = summaries()
    for name, damage in CACHE_DAMAGES.items():
        damage(settings.instance / SUMMARIES)
        assert summaries() == expected, name
    assert not list(settings.instance.glob(".part-*"))


def test_changed_manifest_is_read_again_even_if_size_and_date_are_put_back(context, backup):
    path = backup.folder / "manifest.json"
    status = path.stat()
    path.write_bytes(b"x" * status.st_size)
    os.utime(path, ns=(status.st_atime_ns, status.st_mtime_ns))
    assert list_backups() == []


def test_unreadable_manifest_is_tried_again(context, backup, settings, monkeypatch):
    (settings.instance / SUMMARIES).unlink()
    with monkeypatch.context() as patch:
        patch.setattr(manifest, "_read_manifest", Mock(side_effect=OSError))
        assert list_backups() == []
    assert len(list_backups()) == 1


@pytest.mark.parametrize(
    ("command", "sentence"), [(("doctor",), "有 1 份缺少清单"), (("backup", "drill"), "里没有完整备份")]
)
def test_doctor_and_drill_notice_a_rotten_manifest_and_correct_the_list(backup, rot, run, command, sentence):
    rot(backup)
    assert backup.name in run("backup", "list")[1]
    output = run(*command)[1]
    assert (sentence in output, "最近一份：" in output) == (True, False)
    assert backup.name not in run("backup", "list")[1].split()


@pytest.mark.parametrize("is_cached", [False, True])
def test_damaged_head_in_one_manifest_leaves_the_others_listed(backup, in_db, run, visitor, monkeypatch, is_cached):
    intact = in_db(create_backup)
    path = backup.folder / "manifest.json"
    path.write_text(path.read_text("utf-8").replace('"seq"', '"sep"'), "utf-8")
    if is_cached:
        with monkeypatch.context() as earlier_release:
            earlier_release.setattr(manifest, "is_head", bool)
            in_db(list_backups)
    code, output = run("backup", "list")
    listed, warning = output.splitlines()
    assert (code, listed.split()[0], warning) == (0, intact.name, f"清单缺少或坏了，不能用来恢复：{backup.name}")
    assert intact.name in visitor("axi").open("/system")


def test_listed_backup_with_a_rotten_manifest_fails_its_drill(context, backup, rot):
    rot(backup)
    with pytest.raises(BackupError, match="清单坏了"):
        drill(list_backups()[0])


def test_night_makes_a_new_backup_if_todays_manifest_is_rotten(context, backup, rot):
    rot(backup)
    nightly.nightly()
    (new_backup,) = list_backups()
    assert new_backup.name != backup.name


def test_backup_with_a_rotten_manifest_does_not_count_among_those_kept(context, rot, monkeypatch):
    monkeypatch.setattr(actions, "BACKUPS_KEPT", 2)
    oldest, rotten = create_backup(), create_backup()
    rot(rotten)
    newest = create_backup()
    assert [backup.name for backup in list_backups()] == [newest.name, oldest.name]


def test_full_disk_keeps_three_backups_that_restore_besides_a_rotten_one(context, app, rot, tmp_path, monkeypatch):
    disk = mounted_disk(app, tmp_path / "disk", monkeypatch)
    stored_file(1)
    backups = [create_backup() for _ in range(4)]
    rot(backups[-1])
    disk.fill()
    disk.size += 500_000
    with pytest.raises(BackupError, match="磁盘空间不够"):
        create_backup()
    assert all(backup.folder.exists() for backup in backups)


@pytest.mark.parametrize("name", ["manifest.json", "database"])
def test_doctor_does_not_approve_a_newest_backup_whose_database_differs_from_its_manifest(backup, run, name):
    (database,) = backup.folder.glob("database.*")
    digest = manifest.manifest_entry(database)["sha256"]
    (path,) = backup.folder.glob(f"{name}*")
    path.write_bytes(path.read_bytes().replace(digest.encode(), digest[::-1].encode()) + b"\n")
    output = run("doctor")[1]
    assert f"[问题] 备份：最近一份 {backup.name} 不能用来恢复。备份里的 {database.name} 被改动过。请执行：" in output
    assert "[正常] 备份：" not in output
