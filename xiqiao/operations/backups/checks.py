"""Checks of a backup's database, which alone decides whether the backup can be restored."""

from collections.abc import Iterator
from contextlib import contextmanager

from sqlalchemy import Engine

from xiqiao.core.db import db
from xiqiao.operations.backups.databases import POSTGRESQL_COPY, SQLITE_COPY, database_facts, restored_copy
from xiqiao.operations.backups.manifest import Backup, manifest_entry
from xiqiao.operations.errors import ERRORS, BackupError

#: Values of the manifest that a restored database must have, with their labels.
COMPARED_FACTS = {"counts": "行数", "head": "审计链头", "revision": "数据库版本"}


def database_error(backup: Backup) -> str:
    """Return a sentence if the file of the database is missing or has changed since the backup was made; else ""."""
    name = SQLITE_COPY if backup.manifest["engine"] == "sqlite" else POSTGRESQL_COPY
    path = backup.folder / name
    if not path.exists():
        return f"备份缺少 {name}。"
    if path.is_symlink() or manifest_entry(path) != backup.manifest["contents"].get(name):
        return f"备份里的 {name} 被改动过。"
    return ""


@contextmanager
def checked_database(backup: Backup) -> Iterator[Engine]:
    """Open the database of a backup, and compare it with the manifest. Raises BackupError if anything differs.

    The caller holds the copy lock.
    """
    if backup.manifest["engine"] != db.engine.name:
        raise BackupError(
            "这份备份来自另一种数据库，在这里不能恢复。搬过数据库的，请用搬完以后的备份；"
            "换了机器的，请先把原来 config.toml 里 database_url 那一行写回去。"
        )
    if error := database_error(backup):
        raise BackupError(error)
    with restored_copy(backup.folder) as copy:
        with copy.connect() as connection:
            facts = database_facts(connection)
        for key, label in COMPARED_FACTS.items():
            if facts[key] != backup.manifest[key]:
                raise BackupError(f"恢复出来的{label}与备份时不一致。")
        yield copy


def is_restorable(backup: Backup) -> bool:
    try:
        with checked_database(backup):
            return True
    except (BackupError, *ERRORS):
        return False
