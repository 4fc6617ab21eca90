"""`xiqiao move-database`: fill a database of the other engine, and switch over to it.

The switch is one step, the replacement of `config.toml`. Until then the old database is in use, and none of its rows is
changed. What comes after the switch is repeated by a second call.
"""

import json
import os
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace

from flask import Flask
from sqlalchemy import Connection, Engine, NullPool, create_engine, inspect, select
from sqlalchemy.engine import URL, make_url
from sqlalchemy.exc import ArgumentError, OperationalError

from xiqiao.audit.models import Entry
from xiqiao.audit.record import audit_log
from xiqiao.config import POSTGRESQL_SCHEMES, Settings
from xiqiao.core.db import db
from xiqiao.core.locking.transactions import keep_lock_while_silent
from xiqiao.files.disk import PART, delete_path, gone_afterwards, sync_file, sync_folder
from xiqiao.operations.backups.actions import create_backup
from xiqiao.operations.backups.databases import client_path, database_url, octets_of_copy, refuse_if_in_use
from xiqiao.operations.backups.replacing import set_aside
from xiqiao.operations.errors import BackupError, as_backup_error, refuse_without_room
from xiqiao.operations.moving.rows import copy_all_rows
from xiqiao.operations.schema import migrate, why_not_started
from xiqiao.operations.settings import settings

AppFactory = Callable[[Settings], Flask]
#: Line of `config.toml` that names the database.
DATABASE_LINE = re.compile(r"""^[ \t]*["']?database_url["']?[ \t]*=.*\n?""", re.MULTILINE)


def target_settings(target: str, ask_password: Callable[[], str]) -> Settings:
    """Return the settings after a move to `target`, which is "sqlite" or the URL of PostgreSQL. Raises BackupError.

    A password that the URL lacks comes from PGPASSWORD, or else from `ask_password` if the server wants one.
    """
    if os.environ.get("DATABASE_URL") or os.environ.get("XIQIAO_DATABASE_URL"):
        raise BackupError(
            "环境变量 DATABASE_URL 会盖过搬迁的结果。请去掉它；现在用的是 PostgreSQL 的，把网址写到 config.toml 的"
            " database_url 里。然后再执行一次。"
        )
    if target.lower() == "sqlite":
        return replace(settings(), database_url="")
    url = postgresql_url(target)
    if not url.password and "password" not in url.query:
        password = os.environ.get("PGPASSWORD") or (ask_password() if needs_password(url) else None)
        url = url.set(password=password)
    return replace(settings(), database_url=url.render_as_string(hide_password=False))


def postgresql_url(target: str) -> URL:
    error = BackupError("请写 sqlite，或者 PostgreSQL 的网址，例如 postgresql://xiqiao@127.0.0.1/xiqiao。")
    try:
        url = make_url(target)
    except ArgumentError, ValueError:
        raise error from None
    if not target.startswith(POSTGRESQL_SCHEMES) or not url.database:
        raise error
    return url


def needs_password(url: URL) -> bool:
    try:
        create_engine(url.set(drivername="postgresql+psycopg"), poolclass=NullPool).connect().close()
    except OperationalError as error:
        return "no password supplied" in str(error.orig)  # libpq does not translate it
    return False


def move_database(target: Settings, create_app: AppFactory) -> int | None:
    """Copy and compare all rows, and switch over. Return their number, or None if the move was made before.

    Raises BackupError, and then the old database is still in use.
    """
    if target.is_sqlite == settings().is_sqlite:
        if not target.is_sqlite and location(database_url()) != location(make_url(target.sqlalchemy_url)):
            raise BackupError("数据已经在 PostgreSQL 里。要换一个 PostgreSQL 数据库，请用备份和恢复。")
        return None
    with as_backup_error("搬迁"):
        if why_not := why_not_started():
            raise BackupError(why_not)
        refuse_if_in_use()
        create_backup()
        db.session.remove()
        count = fill_sqlite(target, create_app) if target.is_sqlite else fill_postgresql(target, create_app)
        refuse_if_in_use()  # a server that was started meanwhile would go on writing there
        write_database_url(target.database_url)
    return count


def finish_move(target: Settings, create_app: AppFactory) -> str | None:
    """Make the first backup, since the earlier ones fit only the other engine. Raises BackupError.

    A SQLite file that is left is renamed, so that nobody goes on working in it. Return its new path.
    """
    with as_backup_error("搬迁以后的备份"), opened(target, create_app):
        former_path = None if target.is_sqlite else set_aside(target.sqlite_path, "before-move")
        if former_path:
            target.sqlite_path.unlink()
        create_backup()
    return former_path


def location(url: URL) -> tuple[object, ...]:
    return url.host or url.query.get("host"), url.port or 5432, url.database


@contextmanager
def opened(target: Settings, create_app: AppFactory) -> Iterator[None]:
    """Make the application with these settings the current one, and close its connections afterwards."""
    with create_app(target).app_context():
        try:
            yield
        finally:
            db.session.remove()
            db.engine.dispose()


def fill_sqlite(target: Settings, create_app: AppFactory) -> int:
    """Fill a new file in a scratch folder, then give it the name of the database."""
    source = db.engine
    scratch = replace(target, instance=target.instance / f"{PART}move")
    delete_path(scratch.instance)  # of a move that was killed
    refuse_without_room(target.instance, 4 * octets_of_copy(), "搬迁")  # the file and its -wal, both uncompressed
    with gone_afterwards(scratch.instance):
        scratch.instance.mkdir(mode=0o700)
        with opened(scratch, create_app):
            count = fill(source)
            refuse_if_in_use()  # also writes the -wal file into the database
        sync_file(scratch.sqlite_path)
        set_aside(target.sqlite_path, "before-move")
        scratch.sqlite_path.replace(target.sqlite_path)
    sync_folder(target.instance)
    return count


def fill_postgresql(target: Settings, create_app: AppFactory) -> int:
    source = db.engine
    with opened(target, create_app):
        refuse_if_in_use()
        with source.connect() as old, db.engine.connect() as new:
            client_path("pg_dump", new)  # without it there would be no backups after the move
            if not is_replaceable(old, new):
                raise BackupError("那个数据库里已经有别的数据。请给一个空的。")
        return fill(source)


def is_replaceable(old: Connection, new: Connection) -> bool:
    """Return whether `new` is empty, or holds only an earlier state of `old`, which another move left."""
    names = inspect(new).get_table_names()
    if Entry.__tablename__ not in names:
        return not names
    entries = select(Entry.seq, Entry.hash).where(Entry.act != "installation.moved").order_by(Entry.seq.desc())
    newest = new.execute(entries.limit(1)).first()
    return newest is None or old.scalar(select(Entry.hash).where(Entry.seq == newest.seq)) == newest.hash


def fill(source: Engine) -> int:
    """Make the schema in the current database, copy the rows in one transaction, and return their number."""
    migrate()
    with source.begin() as old, db.engine.begin() as new:  # as a writer, so that nobody changes the source meanwhile
        keep_lock_while_silent(old)
        keep_lock_while_silent(new)
        count = copy_all_rows(old, new)
    audit_log("installation.moved", by=None, engine="SQLite" if settings().is_sqlite else "PostgreSQL", rows=count)
    db.session.commit()
    return count


def write_database_url(url: str) -> None:
    """Replace `config.toml` by one with this URL, or without any. Only its owner may read it: it has the password."""
    config = settings().instance / "config.toml"
    other_lines = DATABASE_LINE.sub("", config.read_text("utf-8-sig") if config.exists() else "")
    with gone_afterwards(config.with_name(f"{PART}{config.name}")) as part:
        part.touch(0o600)
        part.write_text(f"database_url = {json.dumps(url, ensure_ascii=False)}\n" * bool(url) + other_lines, "utf-8")
        sync_file(part)
        part.replace(config)
    sync_folder(config.parent)
