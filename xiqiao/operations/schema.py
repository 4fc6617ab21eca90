"""Compare the schema of the database with the program, and migrate it. A start migrates only an empty database."""

import os
from functools import cache

from alembic.runtime.migration import MigrationContext
from alembic.script import ScriptDirectory
from flask import current_app
from flask_migrate import upgrade
from sqlalchemy import Connection

from xiqiao.config import PACKAGE, start_text
from xiqiao.core.db import db
from xiqiao.core.locking.transactions import reading
from xiqiao.operations.command_lines import upgrade_command

MIGRATIONS = PACKAGE / "migrations"


@cache
def known_revision() -> str:
    """Return the newest migration of the program."""
    return str(ScriptDirectory(str(MIGRATIONS)).get_current_head())


def stored_revision() -> str | None:
    """Return the revision of the database; None if it is empty."""
    with reading(), db.engine.connect() as connection:
        return revision_of(connection)


def revision_of(connection: Connection) -> str | None:
    return MigrationContext.configure(connection).get_current_revision()


def why_not_served() -> str | None:
    """Return the `revision_error` of the program's own database; None if they fit. Visitors may read it."""
    return revision_error(stored_revision())


def is_older(revision: str | None) -> bool:
    """Return whether `xiqiao upgrade` can bring a database with this revision up to date."""
    return revision != known_revision() and revision in _revisions()


def _revisions() -> set[str]:
    return {script.revision for script in ScriptDirectory(str(MIGRATIONS)).walk_revisions()}


def revision_error(revision: str | None) -> str | None:
    """Return why the program must not serve a database with this revision, which may be that of a backup."""
    if revision == known_revision():
        return None
    if revision is None:
        return f"数据库还是空的。请先启动一次（{start_text()}）。"
    if is_older(revision):
        return "数据库比程序旧。"
    # Revisions are numbers with leading zeros, so they sort as text.
    if revision < min(_revisions()):
        return f"数据库（版本 {revision}）来自首次发布以前，请先用首次发布的程序升级它。"
    return f"数据库（版本 {revision}）比程序新，请换用更新的程序。"


def why_not_started() -> str | None:
    """Return `why_not_served` for the administrator: with the upgrade command, whose paths visitors must not see."""
    why_not = why_not_served()
    if not is_older(stored_revision()):
        return why_not
    command = upgrade_command(current_app.config["SETTINGS"].instance)
    environment_note = "（像启动时一样带上 DATABASE_URL）" if os.environ.get("DATABASE_URL") else ""
    return f"{why_not}请停止服务，再执行{environment_note}：{command}\n它先自动备份并核验，再升级。"


def migrate() -> None:
    """Migrate the database to the newest schema."""
    current_app.extensions.pop("is_demo", None)  # cached by process; a new database may differ
    upgrade(directory=str(MIGRATIONS))
