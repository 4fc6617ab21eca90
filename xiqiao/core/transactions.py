"""Transactions with the same guarantees on both engines: readers see a snapshot, writers queue, no update is lost.

Safe requests read in transactions in which the database refuses to write (`PRAGMA query_only`, `READ ONLY`). All others
write, one at a time, since SQLite has a single writer and the hash chain of the log needs an order. SQLite uses
`BEGIN IMMEDIATE` behind a queue, PostgreSQL an advisory lock. A township writes less in a day than this can in a
minute.
"""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache
from pathlib import Path
from threading import Lock
from typing import IO, Any

from sqlalchemy import Connection, Engine, event
from sqlalchemy.orm import Session
from sqlalchemy.pool import PoolProxiedConnection, QueuePool

from xiqiao.core.exceptions import Busy

try:
    import fcntl
except ImportError:  # Windows
    fcntl = None  # type: ignore[assignment]  # the other branch is never taken there
    import msvcrt

WAIT_SECONDS = 5.0
#: Number of the advisory lock that all writers take. Any constant will do.
ADVISORY_LOCK = 7_160_001
#: PostgreSQL would compile long queries each time, which takes much longer than to run them.
NO_JIT = "SET LOCAL jit = off"

_reading: ContextVar[bool] = ContextVar("reading", default=False)


@contextmanager
def reading(only: bool = True) -> Iterator[None]:
    """Make transactions that begin within this block read-only. `only=False` allows writing again within it."""
    token = _reading.set(only)
    try:
        yield
    finally:
        _reading.reset(token)


def is_reading() -> bool:
    """Return whether transactions that begin now are read-only."""
    return _reading.get()


@contextmanager
def own_transaction(engine: Engine, patience: float | None = None) -> Iterator[Session]:
    """Open a short writing transaction beside that of the request.

    The request's own transaction must not be writing, or this one times out. `patience` is the timeout in seconds,
    by default WAIT_SECONDS.
    """
    patient_engine = engine.execution_options(patience=WAIT_SECONDS if patience is None else patience)
    with reading(only=False), Session(patient_engine) as session, session.begin():
        yield session


def _patience(connection: Connection) -> float:
    return float(connection.get_execution_options().get("patience", WAIT_SECONDS))


class WriteQueue:
    """Queue of writers: a lock within the process, and a locked file between processes.

    SQLite's own back-off is unfair: without this queue the slowest writer waits ten times longer.
    """

    def __init__(self, path: Path) -> None:
        self.path = path
        self.inside = Lock()

    def join(self, patience: float) -> IO[bytes]:
        """Wait for a turn, and return the locked file for `leave`. Raises Busy after `patience` seconds."""
        deadline = time.monotonic() + patience
        if not self.inside.acquire(timeout=patience):
            raise Busy
        try:
            return self._lock_file(deadline)
        except BaseException:
            self.inside.release()
            raise

    def _lock_file(self, deadline: float) -> IO[bytes]:
        file = self.path.open("ab")
        while not _try_lock(file):
            if time.monotonic() > deadline:
                file.close()
                raise Busy
            time.sleep(0.001)
        return file

    def leave(self, file: IO[bytes]) -> None:
        _unlock(file)
        self.inside.release()


def _try_lock(file: IO[bytes]) -> bool:
    try:
        if fcntl is not None:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        else:
            file.seek(0)
            msvcrt.locking(file.fileno(), msvcrt.LK_NBLCK, 1)
    except OSError:
        return False
    return True


def _unlock(file: IO[bytes]) -> None:
    if fcntl is not None:
        fcntl.flock(file, fcntl.LOCK_UN)  # closing alone would not do if a forked child has the file too
    file.close()


def translate(text: str | None, characters: str, replacements: str) -> str | None:
    """Implement PostgreSQL's translate(): replace each character, or drop it if it has no replacement."""
    return text.translate(_table(characters, replacements)) if text is not None else None


@cache
def _table(characters: str, replacements: str) -> dict[int, int | None]:
    return str.maketrans(characters[: len(replacements)], replacements, characters[len(replacements) :])


class ReadWritePool(QueuePool):
    """Pool with separate connections for readers and writers.

    After a change of `query_only` SQLite prepares all statements of a connection anew, which takes a fifth of the time
    of a page.
    """

    def __init__(self, creator: Any, **options: Any) -> None:
        super().__init__(creator, **options)
        self.readers = QueuePool(creator, **options)
        self.readers.dispatch = self.dispatch

    def connect(self) -> PoolProxiedConnection:
        return self.readers.connect() if is_reading() else super().connect()

    def checkedout(self) -> int:
        return super().checkedout() + self.readers.checkedout()

    def dispose(self) -> None:
        super().dispose()
        self.readers.dispose()


def prepare_sqlite(engine: Engine, path: Path) -> None:
    """Set the pragmas of each connection, and begin transactions as described above."""
    queue = WriteQueue(path.with_name(path.name + ".queue"))

    @event.listens_for(engine, "connect")
    def connect(dbapi_connection: Any, _record: Any) -> None:
        dbapi_connection.isolation_level = None  # BEGIN is ours, see below
        for pragma in (
            "journal_mode=WAL",
            "synchronous=FULL",  # an answered request survives a power cut
            "foreign_keys=ON",
            "recursive_triggers=ON",  # INSERT OR REPLACE fires delete triggers
            f"busy_timeout={int(WAIT_SECONDS * 1000)}",
            "trusted_schema=OFF",
            "cache_size=-16000",
            "journal_size_limit=67108864",
        ):
            dbapi_connection.execute(f"PRAGMA {pragma}")
        dbapi_connection.create_function("translate", 3, translate, deterministic=True)

    @event.listens_for(engine, "begin")
    def begin(connection: Connection) -> None:
        # Other programs do not know our queue: the same patience holds for SQLite's own lock.
        patience = WAIT_SECONDS if is_reading() else _patience(connection)
        if connection.info.get("patience", WAIT_SECONDS) != patience:
            connection.exec_driver_sql(f"PRAGMA busy_timeout={int(patience * 1000)}")
            connection.info["patience"] = patience
        if connection.info.get("is_reading") is not is_reading():
            connection.exec_driver_sql(f"PRAGMA query_only={'ON' if is_reading() else 'OFF'}")
            connection.info["is_reading"] = is_reading()
        if is_reading():
            connection.exec_driver_sql("BEGIN")
            return
        if "queue" not in connection.info:
            connection.info["queue"] = queue.join(patience)
        connection.exec_driver_sql("BEGIN IMMEDIATE")

    @event.listens_for(engine, "checkin")
    def checkin(_dbapi_connection: Any, record: Any) -> None:
        # After COMMIT or ROLLBACK, when the connection goes back to the pool.
        if "queue" in record.info:
            queue.leave(record.info.pop("queue"))


def prepare_postgresql(engine: Engine) -> None:
    @event.listens_for(engine, "begin")
    def begin(connection: Connection) -> None:
        if is_reading():
            connection.exec_driver_sql(f"SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY;{NO_JIT}")
            return
        # READ COMMITTED by name: with a snapshot from before the wait, the queue would protect nothing.
        connection.exec_driver_sql(
            f"SET TRANSACTION ISOLATION LEVEL READ COMMITTED, READ WRITE;{NO_JIT};"
            "SET LOCAL synchronous_commit = on;"  # as synchronous=FULL above, whatever the server's default
            f"SET LOCAL lock_timeout = {int(_patience(connection) * 1000)};"
            f"SELECT pg_advisory_xact_lock({ADVISORY_LOCK})"
        )
