"""Room on a backup disk: attachments take it once, and a full disk pushes out the oldest backups."""

import shutil

import pytest

from tests.operations.backups.helpers import damage, mounted_disk, stored_file
from xiqiao.core.db import db
from xiqiao.files.disk import path_of
from xiqiao.operations.backups.actions import create_backup, list_backups
from xiqiao.operations.backups.restore import drill
from xiqiao.operations.doctor import examine
from xiqiao.operations.errors import BackupError


@pytest.fixture
def disk(app, tmp_path, monkeypatch):
    return mounted_disk(app, tmp_path / "disk", monkeypatch)


def names() -> list[str]:
    """Return the names of the backups, the oldest first."""
    return [backup.name for backup in reversed(list_backups())]


def made(count: int) -> list[str]:
    return [create_backup().name for _ in range(count)]


def warnings() -> str:
    sentences = [finding.sentence for finding in examine(quick=True) if finding.level == "warn"]
    db.session.rollback()
    return "".join(sentences)


def test_each_backup_is_complete_although_attachments_are_shared_by_hard_links(context, disk):
    old = stored_file(1).digest
    made(2)
    new = stored_file(2).digest
    made(2)
    copies = [*disk.folder.glob("*/files/??/*")]
    assert sorted(path.name for path in copies) == sorted([old] * 4 + [new] * 2)
    assert len({path.stat().st_ino for path in copies}) == 2
    for backup in list_backups()[1:]:
        shutil.rmtree(backup.folder)
    drill(list_backups()[0])
    assert "硬链接" not in warnings()


def test_new_backup_contains_intact_copies_of_damaged_or_lost_attachments(context, disk, settings):
    digests = [stored_file(seed).digest for seed in range(3)]
    first = create_backup()
    damage(first.files, digests[0])
    damage(settings.files_folder, digests[1])
    path_of(digests[2]).unlink()
    drill(create_backup())


@pytest.mark.parametrize("has_links", [True, False])
def test_oldest_backups_are_removed_when_the_disk_is_full_and_doctor_warns(context, disk, has_links):
    disk.has_links = has_links
    stored_file(1, 4_000_000)
    former_names = made(5)
    assert "应留" not in warnings()
    disk.fill()
    disk.size += 500_000
    new_names = made(2)
    assert names() == former_names[2:] + new_names
    assert "只留着 5 份，应留 30 份" in warnings()
    assert ("每份备份都要把附件再存一遍" in warnings()) is not has_links
    for backup in list_backups():
        drill(backup)


def test_upgrade_without_a_migration_goes_on_and_removes_no_backup_when_the_disk_is_full(run, in_db, disk):
    former_names = in_db(lambda: made(5))
    disk.fill()
    code, output = run("upgrade")
    assert (code, in_db(names)) == (0, former_names)
    for part in ("磁盘空间不够", f"此前最新的备份是 {former_names[-1]}，", "检索已重建"):
        assert part in output


def test_dashboard_warns_when_too_few_backups_are_kept(in_db, disk, visitor):
    in_db(lambda: made(5))
    assert "备份留得不够" not in visitor("axi").open("/")
    disk.fill()
    in_db(lambda: made(1))
    assert "应留 30 份" in visitor("axi").open("/")


@pytest.mark.both_engines
def test_last_three_restorable_backups_are_never_removed_for_space(context, disk):
    former_names = made(3)
    disk.fill()
    with pytest.raises(BackupError, match="磁盘空间不够"):
        create_backup()
    assert names() == former_names


def test_damaged_backup_is_removed_before_an_older_intact_one(context, disk):
    former_names = made(4)
    with (disk.folder / former_names[2] / "database.sqlite3").open("ab") as file:
        file.write(b"x")
    disk.fill()
    disk.size += 500_000
    new_names = made(1)
    assert names() == [*former_names[:2], former_names[3], *new_names]


def test_no_backup_is_removed_if_that_would_not_free_enough_space(context, disk):
    """The old backups seem large, but the last three keep their attachment."""
    stored_file(1, 12_000_000)
    former_names = made(5)
    stored_file(2, 12_000_000)
    disk.fill()
    with pytest.raises(BackupError, match="磁盘空间不够"):
        create_backup()
    assert names() == former_names


def test_freeing_space_never_removes_the_last_intact_copy_of_an_attachment(context, disk):
    disk.has_links = False
    digest = stored_file(1).digest
    made(5)
    for backup in list_backups()[:4]:
        damage(backup.files, digest)
    path_of(digest).unlink()
    disk.fill()
    disk.size += 500_000
    drill(create_backup())
