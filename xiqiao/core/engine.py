"""Driver, pool and transaction rules of the database engine."""

from typing import Any

from xiqiao.config import Settings
from xiqiao.core.db import db
from xiqiao.core.transactions import ReadWritePool, prepare_postgresql, prepare_sqlite


def engine_options(settings: Settings) -> dict[str, Any]:
    """Return SQLAlchemy's options: a connection for each thread of the server, of which five stay open."""
    pool = {"pool_size": 5, "max_overflow": 15, "pool_use_lifo": True}
    if not settings.is_sqlite:
        return {**pool, "pool_pre_ping": True}
    return {**pool, **sqlite_driver(), "poolclass": ReadWritePool, "connect_args": {"cached_statements": 512}}


def sqlite_driver() -> dict[str, Any]:
    """Return pysqlite3 as an option of engines, if it is installed: Debian 12's SQLite can corrupt a database."""
    try:
        from pysqlite3 import dbapi2
    except ImportError:
        return {}
    return {"module": dbapi2}


def prepare_engine(settings: Settings) -> None:
    """Attach our transaction rules to the engine of the current application."""
    if settings.is_sqlite:
        prepare_sqlite(db.engine, settings.sqlite_path)
    else:
        prepare_postgresql(db.engine)
