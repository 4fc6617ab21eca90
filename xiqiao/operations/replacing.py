"""Replace the live database by a restored one, and keep the former database beside it."""

import secrets
import shutil
from pathlib import Path

from sqlalchemy import Engine, text
from sqlalchemy.engine import make_url
from sqlalchemy.exc import DatabaseError

from xiqiao.files.disk import gone_afterwards, link_or_copy, sync_file, sync_folder
from xiqiao.operations.databases import SQLITE_COPY, administration_engine
from xiqiao.operations.faults import BackupFault
from xiqiao.operations.settings import settings

#: Suffix of the copy that is about to replace the database.
RESTORING = ".restoring"


def replace_database(backup_folder: Path, copy: Engine) -> str | None:
    """Replace the database in one step. Return the path or name of the former one, if there was one.

    On PostgreSQL the scratch database `copy` (from `restored_copy`) is renamed, which saves a second restore.
    """
    return replace_sqlite(backup_folder) if settings().is_sqlite else replace_postgresql(str(copy.url.database))


def replace_sqlite(backup_folder: Path) -> str | None:
    database = settings().sqlite_path
    former_path = None
    with gone_afterwards(database.with_name(database.name + RESTORING)) as new_database:
        shutil.copyfile(backup_folder / SQLITE_COPY, new_database)
        sync_file(new_database)
        if database.exists():
            former_path = str(set_aside(database))
        new_database.replace(database)
    sync_folder(database.parent)
    return former_path


def set_aside(database: Path) -> Path:
    """Link a SQLite database to a new path, move its -wal and -shm files there, and return the path."""
    former_path = database.with_name(f"{database.name}.before-restore-{secrets.token_hex(4)}")
    link_or_copy(database, former_path)
    for suffix in ("-wal", "-shm"):  # they remain only beside a damaged database
        side_file = database.with_name(database.name + suffix)
        if side_file.exists():
            side_file.rename(former_path.with_name(former_path.name + suffix))
    return former_path


def replace_postgresql(new_database: str) -> str | None:
    name = make_url(settings().sqlalchemy_url).database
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
        raise BackupFault(f"没有换上恢复出来的数据库：{error.orig}") from error
    return former_name if has_former else None
