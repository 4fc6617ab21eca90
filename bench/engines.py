"""Copies of an installation on either engine. ENGINE=postgresql chooses the engine of `make bench`."""

import os
import secrets
import shutil
import tempfile
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path

from tests.support.engines import ENGINES, create_database, drop
from xiqiao import create_app
from xiqiao.config import Settings, load_settings
from xiqiao.operations.moving.actions import move_database


def chosen_engine() -> str:
    engine = os.environ.get("ENGINE", "sqlite")
    if engine not in ENGINES:
        raise SystemExit(f"ENGINE is one of: {', '.join(ENGINES)}")
    return engine


def on_engine(engine: str, sqlite: Settings, stack: ExitStack) -> Settings:
    """Return this SQLite installation, or for PostgreSQL a copy that is dropped with the stack."""
    if engine == "sqlite":
        return sqlite
    postgresql = on_postgresql(copied(sqlite.instance))
    stack.callback(drop, postgresql)
    return postgresql


def copied(instance: Path) -> Settings:
    copy = shutil.copytree(instance, tempfile.mkdtemp(prefix="xiqiao-bench-"), dirs_exist_ok=True)
    return load_settings({"XIQIAO_INSTANCE": copy})


def on_postgresql(settings: Settings) -> Settings:
    """Move the installation into a new database of the tests' server."""
    target = replace(settings, database_url=create_database(f"xiqiao_bench_{secrets.token_hex(4)}"))
    with create_app(settings).app_context():
        move_database(target, create_app)
    return target
