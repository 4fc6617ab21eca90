"""Copy and replace the database, on both engines."""

import os
import re
import secrets
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any
from urllib.parse import quote
from zlib import crc32

from flask import current_app
from sqlalchemy import Connection, create_engine, func, inspect, select, table, text
from sqlalchemy.engine import URL, Engine, make_url
from sqlalchemy.exc import DatabaseError, DBAPIError
from sqlalchemy.pool import NullPool

from xiqiao.audit.queries import head
from xiqiao.config import Settings
from xiqiao.core.db import db, sqlite_driver
from xiqiao.core.exceptions import Busy
from xiqiao.core.transactions import reading
from xiqiao.files.store import PART, gone_afterwards, sync_folder
from xiqiao.operations.schema import revision_of

MEGABYTE = 1 << 20
#: Bytes that stay free for people who save meanwhile.
RESERVE = 16 * MEGABYTE
SQLITE_COPY = "database.sqlite3"
POSTGRESQL_COPY = "database.dump"
#: Suffix of the copy that is about to replace the database.
RESTORING = ".restoring"
#: Folders of PostgreSQL's clients by major version, on Debian and on Red Hat.
CLIENTS = ("/usr/lib/postgresql/{}/bin", "/usr/pgsql-{}/bin")
#: Exceptions of copying, besides BackupFault.
FAULTS = (OSError, subprocess.SubprocessError, DBAPIError, Busy)


class BackupFault(Exception):
    """A backup cannot be made or used. The message is a Chinese sentence for the administrator."""


def refuse_without_room(folder: Path, octets: int, purpose: str) -> None:
    """Raise BackupFault if the disk of this folder lacks the room."""
    free = shutil.disk_usage(folder).free
    if octets + RESERVE > free:
        raise BackupFault(
            f"磁盘空间不够：{purpose}需要 {in_megabytes(octets + RESERVE)}，"
            f"{folder} 所在的磁盘只剩 {in_megabytes(free)}。请先清理磁盘。"
        )


def is_full(folder: Path) -> bool:
    """Return whether the disk is full, for which SQLite may say `disk I/O error`."""
    return shutil.disk_usage(folder).free < MEGABYTE


def in_megabytes(octets: int) -> str:
    return f"{octets / MEGABYTE:.0f} MB"


def cause_of(error: Exception) -> str:
    """Return the message of the system or the database, without the SQL."""
    if isinstance(error, Busy):
        return "别的程序一直在写数据库，请稍后再试"
    if isinstance(error, DBAPIError) and is_full(settings().instance):
        return f"{settings().instance} 所在的磁盘已满，请先清理"
    return str(error.orig if isinstance(error, DBAPIError) else error)


def settings() -> Settings:
    configured: Settings = current_app.config["SETTINGS"]
    return configured


def engine_name() -> str:
    return "sqlite" if settings().is_sqlite else "postgresql"


def database_facts(connection: Connection) -> dict[str, Any]:
    """Return rows per table, head of the audit chain and revision. A drill compares them with the manifest."""
    names = inspect(connection).get_table_names()
    return {
        "counts": {
            name: connection.execute(select(func.count()).select_from(table(name))).scalar_one() for name in names
        },
        "head": head(connection).__dict__ if "audit_entry" in names else None,
        "revision": revision_of(connection),
    }


def dump(folder: Path) -> dict[str, Any]:
    """Write a consistent copy of the database into the folder. Return its `database_facts`."""
    return dump_sqlite(folder / SQLITE_COPY) if settings().is_sqlite else dump_postgresql(folder / POSTGRESQL_COPY)


def octets_of_copy() -> int:
    """Return the size of a copy of the database; of a compressed PostgreSQL dump, an upper estimate."""
    if settings().is_sqlite:
        with open_sqlite(settings().sqlite_path).connect() as connection:
            pages = connection.exec_driver_sql("PRAGMA page_count").scalar_one()
            free_pages = connection.exec_driver_sql("PRAGMA freelist_count").scalar_one()
            page_size = connection.exec_driver_sql("PRAGMA page_size").scalar_one()
        return int((pages - free_pages) * page_size)
    with reading(), db.engine.connect() as connection:
        return int(connection.execute(text("SELECT pg_database_size(current_database()) / 2")).scalar_one())


def dump_sqlite(target: Path) -> dict[str, Any]:
    with open_sqlite(settings().sqlite_path).connect() as connection:
        connection.exec_driver_sql("VACUUM INTO ?", (str(target),))
    with open_sqlite(target).connect() as connection:
        verdict = connection.execute(text("PRAGMA integrity_check")).scalar()
        if verdict != "ok":
            raise BackupFault(f"备份出来的数据库不完整：{verdict}")
        if connection.execute(text("PRAGMA foreign_key_check")).first():
            raise BackupFault("备份出来的数据库有悬空的引用。")
        return database_facts(connection)


def dump_postgresql(target: Path) -> dict[str, Any]:
    """Dump the same snapshot whose rows are counted, so that they agree while people write."""
    with reading(), db.engine.connect() as connection:
        program = client_path("pg_dump", connection)
        client_path("pg_restore", connection)  # fails now if restoring would fail later
        snapshot = connection.execute(text("SELECT pg_export_snapshot()")).scalar()
        facts = database_facts(connection)
        run_postgres_tool(program, "--format=custom", f"--snapshot={snapshot}", f"--file={target}")
        return facts


def client_path(tool: str, connection: Connection) -> str:
    """Return the path of pg_dump or pg_restore that fits the server. Raises BackupFault.

    pg_dump refuses newer servers, and pg_restore 17 sends settings that older servers do not know.
    """
    server = int(connection.execute(text("SHOW server_version_num")).scalar_one()) // 10000
    advice = f"请安装 PostgreSQL {server} 的客户端（Debian：apt-get install postgresql-client-{server}）。"
    folders = os.pathsep.join(folder.format(server) for folder in CLIENTS)
    program = shutil.which(tool, path=folders) or shutil.which(tool)
    if program is None:
        raise BackupFault(f"没有找到 {tool}。{advice}")
    output = subprocess.run([program, "--version"], capture_output=True, text=True, check=True, timeout=60).stdout
    numbers = re.search(r"\d+", output)
    version = int(numbers[0]) if numbers else server
    is_too_new = version >= 17 and server < 17
    if version < server or is_too_new:
        raise BackupFault(f"{tool} 是 {version} 版，服务器是 PostgreSQL {server}，这样的备份恢复不了。{advice}")
    return program


def run_postgres_tool(program: str, *arguments: str, database: str | None = None) -> None:
    """Run pg_dump or pg_restore. The password goes into the environment: everybody can read command lines."""
    url = make_url(settings().sqlalchemy_url)
    password = url.password or url.query.get("password")
    # `set(password=None)` would leave the password in: there None means "as it was".
    safe_url = url._replace(drivername="postgresql", password=None, database=database or url.database)
    safe_url = safe_url.difference_update_query(["password"])
    process = subprocess.run(
        [
            program,
            *arguments,
            "--no-password",
            f"--dbname={safe_url.render_as_string(hide_password=False)}",
        ],
        env={**os.environ, **({"PGPASSWORD": str(password)} if password else {})},
        capture_output=True,
        text=True,
        errors="replace",
        check=False,
        timeout=6 * 3600,
    )
    if process.returncode:
        raise BackupFault(f"{Path(program).name} 失败：{process.stderr.strip()[:300]}")


def open_sqlite(path: Path) -> Engine:
    """Open a SQLite file without the transaction rules of the application."""
    return create_engine(f"sqlite:///{path}", poolclass=NullPool, **sqlite_driver())


def administration_engine() -> Engine:
    """Connect to the database `postgres`: ours may be missing, or about to be renamed."""
    url = make_url(settings().sqlalchemy_url).set(database="postgres")
    return create_engine(url, isolation_level="AUTOCOMMIT", poolclass=NullPool)


@contextmanager
def restored_copy(backup_folder: Path) -> Iterator[Engine]:
    """Open the database of a backup: SQLite's file read-only, a dump restored into a scratch database."""
    if settings().is_sqlite:
        file_uri = f"file:{quote(str(backup_folder / SQLITE_COPY))}"
        url = URL.create("sqlite", database=file_uri, query={"uri": "true", "immutable": "1"})
        yield create_engine(url, poolclass=NullPool, **sqlite_driver())
        return
    name = restore_dump(backup_folder)
    try:
        yield create_engine(make_url(settings().sqlalchemy_url).set(database=name), poolclass=NullPool)
    finally:
        drop_database(name)


def restore_dump(backup_folder: Path) -> str:
    """Restore a dump into a new PostgreSQL database, and return its name. The role needs CREATEDB."""
    name = f"{scratch_prefix()}{secrets.token_hex(4)}"
    try:
        with administration_engine().connect() as connection:
            program = client_path("pg_restore", connection)
            connection.execute(text(f"CREATE DATABASE \"{name}\" TEMPLATE template0 ENCODING 'UTF8'"))
    except DatabaseError as error:
        raise BackupFault(f"不能建立临时数据库（数据库角色需要 CREATEDB 权限）：{error.orig}") from error
    try:
        dump_path = str(backup_folder / POSTGRESQL_COPY)
        run_postgres_tool(program, "--no-owner", "--exit-on-error", dump_path, database=name)
    except BaseException:
        drop_database(name)
        raise
    return name


def scratch_prefix() -> str:
    """Return the prefix of our scratch databases. Other installations may use the same server."""
    name = make_url(settings().sqlalchemy_url).database or ""
    return f"xiqiao_drill_{crc32(name.encode()):08x}_"


def drop_scratch_databases() -> None:
    """Drop the scratch databases that a crash left behind. Only for the holder of the exclusive lock."""
    with suppress(DBAPIError):
        with administration_engine().connect() as connection:
            names = connection.scalars(text("SELECT datname FROM pg_database")).all()
        for name in names:
            if name.startswith(scratch_prefix()):
                drop_database(name)


def drop_database(name: str) -> None:
    with administration_engine().connect() as connection:
        connection.execute(text(f'DROP DATABASE IF EXISTS "{name}"'))


def refuse_if_in_use() -> None:
    """Raise BackupFault while another process has the database open: a server would go on writing into the old one."""
    db.session.remove()
    db.engine.dispose()
    if settings().is_sqlite:
        is_in_use = is_sqlite_in_use(settings().sqlite_path)
    else:
        with administration_engine().connect() as connection:
            sessions = text(
                "SELECT count(*) FROM pg_stat_activity WHERE datname = :name AND pid <> pg_backend_pid()"
                " AND backend_type = 'client backend'"  # not its background processes
            )
            name = make_url(settings().sqlalchemy_url).database
            is_in_use = bool(connection.execute(sessions, {"name": name}).scalar())
    if is_in_use:
        raise BackupFault("数据库正在使用。请先停止服务和后台任务（以及其他连着它的程序），然后再试。")


def is_sqlite_in_use(path: Path) -> bool:
    """Try to leave WAL mode, which only a single connection may do. The -wal file is written into the database."""
    if not path.exists():
        return False
    try:
        with open_sqlite(path).connect() as connection:
            connection.exec_driver_sql("PRAGMA busy_timeout=500")
            connection.exec_driver_sql("PRAGMA journal_mode=DELETE")
    except DatabaseError as error:  # or it is damaged, which is why it is being replaced
        return "locked" in str(error.orig)
    return False


def replace_database(backup_folder: Path, copy: Engine) -> str | None:
    """Replace the database in one step. Return where the former one is kept, if there was one.

    `copy` is the result of `restored_copy`. On PostgreSQL it takes the place, which saves a second restore.
    """
    return replace_sqlite(backup_folder) if settings().is_sqlite else replace_postgresql(str(copy.url.database))


def replace_sqlite(backup_folder: Path) -> str | None:
    database = settings().sqlite_path
    former_path = None
    with gone_afterwards(database.with_name(database.name + RESTORING)) as new_database:
        shutil.copyfile(backup_folder / SQLITE_COPY, new_database)
        sync_file(new_database)
        if database.exists():
            former_path = set_aside(database)
        new_database.replace(database)
    sync_folder(database.parent)
    return str(former_path) if former_path else None


def set_aside(database: Path) -> Path:
    """Keep a SQLite database under another name too, and return that. Its -wal and -shm files go along."""
    former_path = database.with_name(f"{database.name}.before-restore-{secrets.token_hex(4)}")
    link_or_copy(database, former_path)
    for suffix in ("-wal", "-shm"):  # a damaged database leaves them
        part = database.with_name(database.name + suffix)
        if part.exists():
            part.rename(former_path.with_name(former_path.name + suffix))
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


def link_or_copy(source: Path, target: Path) -> None:
    """Make a hard link, or a copy on another disk. Only for files that are never changed in place."""
    try:
        os.link(source, target)
    except OSError:
        with gone_afterwards(target.with_name(f"{PART}{target.name}")) as part:
            shutil.copy2(source, part)
            sync_file(part)
            part.rename(target)


def sync_file(path: Path) -> None:
    with path.open("rb+") as file:
        os.fsync(file.fileno())
