"""Restore a backup: into a scratch database as a drill, or in place of the present data."""

import shutil
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from flask import current_app
from sqlalchemy import Connection, Engine

from xiqiao.audit.record import audit_log
from xiqiao.core.db import db
from xiqiao.files.disk import PART, gone_afterwards, path_of, sync_file, sync_folder
from xiqiao.operations.backups.actions import backup_folders, delete_leftovers
from xiqiao.operations.backups.attachments import (
    first_whole,
    is_whole,
    listed_digests,
    place_in,
    records_text,
    registered_digests,
)
from xiqiao.operations.backups.checks import checked_database
from xiqiao.operations.backups.copy_lock import copying
from xiqiao.operations.backups.databases import SQLITE_COPY, refuse_if_in_use
from xiqiao.operations.backups.folder import is_on_our_disk
from xiqiao.operations.backups.manifest import Backup
from xiqiao.operations.backups.replacing import replace_database
from xiqiao.operations.errors import ERRORS, BackupError, as_backup_error, refuse_without_room
from xiqiao.operations.schema import is_older, revision_error, why_not_served
from xiqiao.operations.settings import settings


class DamagedAttachments(BackupError):
    """Attachments of a backup are missing or changed. Its database can be restored all the same."""


def verify(backup: Backup, *, only_listed: bool = False) -> None:
    """Raise BackupError if the database differs from the manifest, and DamagedAttachments if an attachment does.

    `only_listed` skips the attachments that were lost before the backup was made.
    """
    with checked_copy(backup) as copy, copy.connect() as connection:
        digests = listed_digests(backup) | (set() if only_listed else registered_digests(connection))
        if damaged := _damaged_in(backup.files, digests):
            raise DamagedAttachments(
                f"备份 {backup.name} 的数据库完好，可以恢复；"
                f"但有 {len(damaged)} 个附件缺少或被改动过：{records_text(connection, damaged)}。"
            )


def _damaged_in(files: Path, digests: Iterable[str]) -> set[str]:
    return {digest for digest in digests if not is_whole(place_in(files, digest))}


def drill(backup: Backup, *, only_listed: bool = False) -> dict[str, int]:
    """Restore into a scratch database, and return its rows per table. Raises BackupError if anything differs."""
    with as_backup_error("演练"):
        verify(backup, only_listed=only_listed)
    counts: dict[str, int] = backup.manifest["counts"]  # `verify` has compared them
    return counts


def record_drill(backup: Backup) -> None:
    """Log a drill that has passed, and commit."""
    _record_outcome(lambda: audit_log("backup.drilled", by=None, name=backup.name))


def _record_outcome(write_entry: Callable[[], None], *, even_if_older: bool = False) -> None:
    """Write a log entry and commit, if the database can take it. The act itself has succeeded in any case.

    A database that awaits its upgrade gets the entry only with `even_if_older`. The log's columns have never changed.
    """
    try:
        if even_if_older or why_not_served() is None:
            write_entry()
            db.session.commit()
    except ERRORS:
        db.session.rollback()
        current_app.logger.exception("the restore is not in the log")


@contextmanager
def checked_copy(backup: Backup) -> Iterator[Engine]:
    """Restore into a scratch database, which exists within this context. Raises BackupError if anything differs."""
    with copying(backup.folder.parent, delete_leftovers), checked_database(backup) as copy:
        yield copy


def restore(backup: Backup, report: Callable[[str], None] = lambda sentence: None) -> str | None:
    """Check the backup, and replace the present data with it. Return where the former database is kept, if any.

    Attachments that were added after the backup stay on the disk, and `xiqiao doctor` reports them as unregistered.
    Afterwards `report` gets the sentences about damaged attachments. Raises BackupError.
    """
    revision = backup.manifest["revision"]
    if (why_not := revision_error(revision)) and not is_older(revision):  # an older one can be upgraded afterwards
        raise BackupError(f"这份备份不能恢复：{why_not}")
    refuse_if_in_use()
    with as_backup_error("恢复"), checked_copy(backup) as copy:
        with copy.connect() as connection:
            files, sentences = _files_to_restore(backup, connection)
        # PostgreSQL keeps its data elsewhere, so only a SQLite file needs room here.
        database_files = [backup.folder / SQLITE_COPY] if settings().is_sqlite else []
        octets = sum(path.stat().st_size for path in (*database_files, *files))
        advice = "这份备份就在数据盘上：也可以把它移到备份盘，在 config.toml 里写好 backup_folder，再恢复。"
        refuse_without_room(settings().instance, octets, "恢复", advice if is_on_our_disk(backup.folder) else "")
        restore_files(files)  # before the rows that need them
        former_database = replace_database(backup.folder, copy)
    # The dashboards learn of the restore from this entry.
    _record_outcome(lambda: audit_log("backup.restored", by=None, name=backup.name), even_if_older=True)
    for sentence in sentences:
        report(sentence)
    return former_database


def attachment_folders() -> list[Path]:
    """Return the folder `files` of each backup. Those from before a backup disk was set up lie in the instance."""
    return [*(folder / "files" for folder in backup_folders()), *settings().instance.glob("backups/*/files")]


def _files_to_restore(backup: Backup, connection: Connection) -> tuple[list[Path], list[str]]:
    """Return whole copies of the attachments that the instance lacks, and sentences about the backup's damaged ones."""
    registered = registered_digests(connection)
    folders = [backup.files, *attachment_folders()]
    lacking = _damaged_in(settings().files_folder, registered | listed_digests(backup))
    copies = {digest: first_whole(digest, folders) for digest in lacking}
    lost = {digest for digest in lacking & registered if copies[digest] is None}
    sentences = []
    if replaced := _damaged_in(backup.files, registered - lost):
        records = records_text(connection, replaced)
        sentences.append(f"这份备份里有 {len(replaced)} 个附件坏了，已改用别处完好的：{records}。")
    if lost:
        records = records_text(connection, lost)
        sentences.append(f"有 {len(lost)} 个附件已丢失，别的备份里也没有完好的：{records}。请告诉党建办。")
    return [path for path in copies.values() if path], sentences


def restore_files(paths: list[Path]) -> None:
    """Copy attachments back. Each replaces its target by a rename, since backups hard-link the old file."""
    for path in paths:
        target = path_of(path.name)
        target.parent.mkdir(parents=True, exist_ok=True)
        with gone_afterwards(target.with_name(f"{PART}{target.name}")) as part:
            shutil.copyfile(path, part)
            sync_file(part)
            part.replace(target)
        sync_folder(target.parent)
