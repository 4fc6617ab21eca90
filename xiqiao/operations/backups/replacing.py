"""Replace the live database by a restored one, and keep the former database beside it."""

import secrets
import shutil
from collections.abc import Callable
from pathlib import Path

from sqlalchemy import Connection, Engine, create_engine, text
from sqlalchemy.exc import DatabaseError
from sqlalchemy.pool import NullPool

from xiqiao.files.disk import gone_afterwards, link_or_copy, sync_file, sync_folder
from xiqiao.operations.backups.databases import SQLITE_COPY, administration_engine, database_url, open_sqlite
from xiqiao.operations.errors import BackupError
from xiqiao.operations.settings import settings

#: Suffix of the copy that is about to replace the database.
RESTORING = ".restoring"


def replace_database(backup_folder: Path, copy: Engine, prepare: Callable[[Connection], None]) -> str | None:
    """Let `prepare` change the new database, and swap it in. Return the path or name of the former one, if any.

    On SQLite the file in `backup_folder` is copied. On PostgreSQL the scratch database `copy` (from `restored_copy`)
    is renamed instead, which saves a second restore. Either swap is one step, so a kill leaves no half-prepared data.
    """
    if settings().is_sqlite:
        return replace_sqlite(backup_folder, prepare)
    with copy.begin() as connection:
        prepare(connection)
    return replace_postgresql(str(copy.url.database))


def former_databases() -> list[Engine]:
    """Return the databases that restores have set aside."""
    if settings().is_sqlite:
        database = settings().sqlite_path
        paths = database.parent.glob(f"{database.name}.before-restore-????????")  # without -wal and -shm
        return [open_sqlite(path, mode="ro") for path in paths]
    url = database_url()
    with administration_engine().connect() as connection:
        names = connection.scalars(text("SELECT datname FROM pg_database")).all()
    prefix = f"{url.database}_before_restore_"
    return [create_engine(url.set(database=name), poolclass=NullPool) for name in names if name.startswith(prefix)]


def replace_sqlite(backup_folder: Path, prepare: Callable[[Connection], None]) -> str | None:
    database = settings().sqlite_path
    with gone_afterwards(database.with_name(database.name + RESTORING)) as new_database:
        shutil.copyfile(backup_folder / SQLITE_COPY, new_database)
        with open_sqlite(new_database).begin() as connection:
            connection.exec_driver_sql("PRAGMA journal_mode=MEMORY")  # a journal file would outlive a kill
            prepare(connection)
        sync_file(new_database)
        former_path = set_aside(database)
        new_database.replace(database)
    sync_folder(database.parent)
    return former_path


def set_aside(database: Path, label: str = "before-restore") -> str | None:
    """Link a SQLite database to a new path, and return that path; None if the database is missing.

    Its -wal and -shm files are moved in either case: SQLite would apply them to the restored database, and corrupt it.
    """
    former_path = database.with_name(f"{database.name}.{label}-{secrets.token_hex(4)}")
    kept_path = None
    if database.exists():
        link_or_copy(database, former_path)
        kept_path = str(former_path)
    for suffix in ("-wal", "-shm"):  # they remain only after a crash
        side_file = database.with_name(database.name + suffix)
        if side_file.exists():
            side_file.rename(former_path.with_name(former_path.name + suffix))
    return kept_path


def replace_postgresql(new_database: str) -> str | None:
    name = database_url().database
    former_name = f"{name}_before_restore_{secrets.token_hex(4)}"
    try:
        engine = administration_engine().execution_options(isolation_level="READ COMMITTED")
        with engine.begin() as connection:  # a rename, unlike CREATE, works in a transaction
            has_former = connection.execute(
                text("SELECT 1 FROM pg_database WHERE datname = :name"), {"name": name}
            ).scalar()
            if has_former:
                connection.execute(text(f'ALTER DATABASE "{name}" RENAME TO "{former_name}"'))
            connection.execute(text(f'ALTER DATABASE "{new_database}" RENAME TO "{name}"'))
    except DatabaseError as error:
        raise BackupError(f"没有换上恢复出来的数据库：{error.orig}") from error
    return former_name if has_former else None
