"""Replace the content of a SQLite database while its connections stay open.

A new connection reads the whole schema, which takes longer than the queries of most tests. A checkpoint empties the
write-ahead log, and makes each connection drop its cached rows. The file can then be overwritten, provided that no
transaction is open and the schema is unchanged.
"""

import os
from pathlib import Path
from typing import Any

from xiqiao.core.locking.transactions import reading

#: Open file descriptors by path. Closing one would release the locks of all SQLite connections of this process.
_open_files: dict[Path, int] = {}
#: Databases that another process has also written. Overwriting these in place has corrupted them.
shared: set[Path] = set()


def overwrite(engine: Any, path: Path, content: Path) -> bool:
    """Copy `content` over the engine's database file. Return False if the caller must create the file again instead."""
    is_alone = path not in shared and not engine.pool.checkedout()
    if is_alone and _is_as_opened(path) and _is_written(engine, path, content.read_bytes()):
        return True
    shared.discard(path)
    if path in _open_files:
        os.close(_open_files.pop(path))
    return False


def _is_as_opened(path: Path) -> bool:
    """Return whether the database file and those beside it are still the ones that the connections opened."""
    if not path.exists() or not path.with_name(f"{path.name}-shm").exists():
        return False
    if path not in _open_files:
        _open_files[path] = os.open(path, os.O_RDWR)
    return os.fstat(_open_files[path]).st_ino == path.stat().st_ino


def _is_written(engine: Any, path: Path, new: bytes) -> bool:
    with reading():
        reader = engine.raw_connection()
    writer = engine.raw_connection()
    for connection in (reader, writer):  # otherwise earlier tests decide at which request the pool replaces it
        connection.info.pop("statements", None)
    try:
        is_busy, *_ = reader.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()
        (schema,) = reader.execute("PRAGMA schema_version").fetchone()
        if is_busy or schema != int.from_bytes(new[40:44], "big"):
            return False
        os.pwrite(_open_files[path], new, 0)
        os.ftruncate(_open_files[path], len(new))
        # The connection that made the checkpoint would keep its cache. A write by another connection invalidates it.
        writer.execute(f"PRAGMA user_version = {int.from_bytes(new[60:64], 'big')}")
    except engine.dialect.dbapi.DatabaseError:
        return False
    finally:
        reader.close()
        writer.close()
    return True
