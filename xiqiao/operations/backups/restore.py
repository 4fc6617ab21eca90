"""Restore a backup: into a scratch database as a drill, or in place of the present data."""

import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from flask import current_app
from sqlalchemy import Engine

from xiqiao.audit.record import audit_log
from xiqiao.core.db import db
from xiqiao.files.disk import PART, gone_afterwards, sync_file, sync_folder
from xiqiao.files.store import is_intact, path_of
from xiqiao.operations.backups.actions import Backup, delete_leftovers, files_below, manifest_entry, octets_of
from xiqiao.operations.backups.copy_lock import copying
from xiqiao.operations.backups.databases import SQLITE_COPY, database_facts, refuse_if_in_use, restored_copy
from xiqiao.operations.backups.replacing import replace_database
from xiqiao.operations.faults import FAULTS, BackupFault, as_backup_fault, refuse_without_room
from xiqiao.operations.schema import is_older, revision_fault, why_not_served
from xiqiao.operations.settings import settings

#: Values of the manifest that a restored database must have, with their labels.
COMPARED_FACTS = {"counts": "行数", "head": "审计链头", "revision": "数据库版本"}


def verify(backup: Backup) -> None:
    """Raise BackupFault if a file is missing, changed or added since the backup was made.

    Names in the manifest are only compared, never opened, so it cannot point outside its folder.
    """
    expected = backup.manifest["contents"]
    actual_files = {path.relative_to(backup.folder).as_posix(): path for path in files_below(backup.folder)}
    for name in sorted(expected.keys() | actual_files.keys()):
        if name not in actual_files:
            raise BackupFault(f"备份缺少 {name}。")
        if name not in expected:
            raise BackupFault(f"备份里多出了 {name}。")
        if actual_files[name].is_symlink() or manifest_entry(actual_files[name]) != expected[name]:
            raise BackupFault(f"备份里的 {name} 被改动过。")


def drill(backup: Backup) -> dict[str, int]:
    """Restore into a scratch database, and return its rows per table. Raises BackupFault if anything differs."""
    with as_backup_fault("演练"), checked_copy(backup):
        counts: dict[str, int] = backup.manifest["counts"]  # `checked_copy` has compared them
    return counts


def record_drill(backup: Backup) -> None:
    """Log a drill that has passed, and commit."""
    _record_outcome(lambda: audit_log("backup.drilled", by=None, name=backup.name))


def _record_outcome(write_entry: Callable[[], None]) -> None:
    """Write a log entry and commit, if the database can take it. The act itself has succeeded in any case."""
    try:
        if why_not_served() is None:  # an older database must be upgraded first
            write_entry()
            db.session.commit()
    except FAULTS:
        db.session.rollback()
        current_app.logger.exception("the restore is not in the log")


@contextmanager
def checked_copy(backup: Backup) -> Iterator[Engine]:
    """Restore into a scratch database, which exists within this context. Raises BackupFault if anything differs."""
    if backup.manifest["engine"] != db.engine.name:
        raise BackupFault(
            "这份备份来自另一种数据库，在这里不能恢复。搬过数据库的，请用搬完以后的备份；"
            "换了机器的，请先把原来 config.toml 里 database_url 那一行写回去。"
        )
    verify(backup)
    with copying(backup.folder.parent, delete_leftovers), restored_copy(backup.folder) as copy:
        with copy.connect() as connection:
            facts = database_facts(connection)
        for key, label in COMPARED_FACTS.items():
            if facts[key] != backup.manifest[key]:
                raise BackupFault(f"恢复出来的{label}与备份时不一致。")
        yield copy


def restore(backup: Backup) -> str | None:
    """Check the backup, and replace the present data with it. Return where the former database is kept, if any.

    Attachments that were added after the backup stay on the disk, and `xiqiao doctor` reports them as unregistered.
    Raises BackupFault.
    """
    revision = backup.manifest["revision"]
    if (why_not := revision_fault(revision)) and not is_older(revision):  # an older one can be upgraded afterwards
        raise BackupFault(f"这份备份不能恢复：{why_not}")
    refuse_if_in_use()
    with as_backup_fault("恢复"), checked_copy(backup) as copy:
        # Attachments that are missing or damaged here; the others need no copy.
        lost_files = [path for path in files_below(backup.folder / "files") if not is_intact(path_of(path.name))]
        # PostgreSQL keeps its data elsewhere, so only a SQLite file needs room here.
        database_files = [backup.folder / SQLITE_COPY] if settings().is_sqlite else []
        refuse_without_room(settings().instance, octets_of([*database_files, *lost_files]), "恢复")
        restore_files(lost_files)  # before the rows that need them
        former_database = replace_database(backup.folder, copy)
    _record_outcome(lambda: audit_log("backup.restored", by=None, name=backup.name))
    return former_database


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
