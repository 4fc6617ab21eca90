"""Read, verify and export the chain of entries. `tools/verify_ledger.py` verifies an export without the program."""

from collections.abc import Iterator
from dataclasses import dataclass

from sqlalchemy import Connection, select

from xiqiao.audit.models import GENESIS, Entry, canonical, hash_of
from xiqiao.audit.record import LAST
from xiqiao.core.db import db


@dataclass(frozen=True)
class Head:
    """Number and hash of the last entry. A copy kept elsewhere reveals later whether the log was truncated."""

    seq: int
    hash: str


def head(connection: Connection | None = None) -> Head:
    """Return the head of the log, or of the log in another database."""
    row = (connection or db.session).execute(LAST).first()
    return Head(row.seq, row.hash) if row else Head(0, GENESIS)


def entries(batch_size: int = 1000) -> Iterator[Entry]:
    """Yield all entries in order. They are loaded in batches to save memory."""
    with db.session.scalars(select(Entry).order_by(Entry.seq).execution_options(yield_per=batch_size)) as rows:
        yield from rows


def first_error(batch_size: int = 1000) -> str | None:
    """Return a sentence about the first entry that breaks the chain, or None if the chain is intact."""
    number = 1
    prev = GENESIS
    try:
        for entry in entries(batch_size):
            if entry.seq != number:
                return f"第 {number} 条缺失（下一条是第 {entry.seq} 条）"
            if entry.prev != prev:
                return f"第 {number} 条与前一条接不上"
            if hash_of(entry.payload()) != entry.hash:
                return f"第 {number} 条的内容被改动过"
            number += 1
            prev = entry.hash
            db.session.expunge(entry)
    except TypeError, ValueError:  # SQLite accepts any text in a column of times
        # A whole batch fails at once, so read row by row to find the broken entry.
        return first_error(batch_size=1) if batch_size > 1 else f"第 {number} 条读不出来：存的不是日志该有的内容"
    return None


def exported_lines() -> Iterator[str]:
    """Yield each entry with its hash as a line of JSON."""
    for entry in entries():
        yield canonical({**entry.payload(), "hash": entry.hash}) + "\n"
        db.session.expunge(entry)
