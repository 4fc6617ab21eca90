"""Another content for a SQLite database whose connections stay: beginning one reads the whole schema, which takes longer
than what most tests ask.

A checkpoint empties the log beside the file, and each connection then forgets what it knew of rows. So the file can be
written anew while nobody reads or writes, if the schema is still the one that the connections know.
"""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

from xiqiao.core.locking.transactions import reading

#: The files that are written to, by their paths. To close one would take the locks from the connections of this process.
_open_files: dict[Path, int] = {}
#: Those that another process wrote too: written anew in place, they were found damaged after it had ended.
shared: set[Path] = set()


def overwrite(engine: Any, path: Path, content: Path) -> bool:
    """Copy a database file over that of the engine. Return False if it has to be made anew."""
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
    try:
        is_busy, *_ = reader.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()
        (schema,) = reader.execute("PRAGMA schema_version").fetchone()
        if is_busy or schema != int.from_bytes(new[40:44], "big"):
            return False
        os.pwrite(_open_files[path], new, 0)
        os.ftruncate(_open_files[path], len(new))
        # Who made the checkpoint would take what it knows for what still holds; so another writes.
        writer.execute(f"PRAGMA user_version = {int.from_bytes(new[60:64], 'big')}")
    except engine.dialect.dbapi.DatabaseError:
        return False
    finally:
        reader.close()
        writer.close()
    return True
