"""Read, verify and export the log. `tools/verify_ledger.py` verifies an export without the program."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, select, tuple_

from xiqiao.audit.models import GENESIS, Entry, canonical, hash_of
from xiqiao.audit.record import LAST
from xiqiao.core.db import db

#: `condition` and `explanation` of `register_redaction`.
_redaction: dict[str, Callable[[], Any]] = {}


@dataclass(frozen=True)
class Head:
    """Number and hash of the last entry. A copy kept elsewhere shows later whether the end of the log was cut."""

    seq: int
    hash: str


def head(connection: Connection | None = None) -> Head:
    """Return the head of the log, or of the log in another database."""
    row = (connection or db.session).execute(LAST).first()
    return Head(row.seq, row.hash) if row else Head(0, GENESIS)


def entries(batch: int = 1000) -> Iterator[Entry]:
    """Yield all entries in order, in batches that do not fill the memory."""
    with db.session.scalars(select(Entry).order_by(Entry.seq).execution_options(yield_per=batch)) as rows:
        yield from rows


def first_fault(batch: int = 1000) -> str | None:
    """Return a sentence about the first entry that breaks the chain; None if it is whole."""
    number = 1
    prev = GENESIS
    try:
        for entry in entries(batch):
            if entry.seq != number:
                return f"第 {number} 条缺失（下一条是第 {entry.seq} 条）"
            if entry.prev != prev:
                return f"第 {number} 条与前一条接不上"
            if hash_of(entry.payload()) != entry.hash:
                return f"第 {number} 条的内容被改动过"
            number += 1
            prev = entry.hash
            db.session.expunge(entry)
    except (TypeError, ValueError):  # SQLite lets anybody write a word where a time belongs
        # A batch fails as a whole, a row by itself: read again to know which row it was.
        return first_fault(batch=1) if batch > 1 else f"第 {number} 条读不出来：存的不是日志该有的内容"
    return None


def exported_lines() -> Iterator[str]:
    """Yield each entry with its hash as a line of JSON."""
    for entry in entries():
        yield canonical({**entry.payload(), "hash": entry.hash}) + "\n"
        db.session.expunge(entry)


def register_redaction(condition: Callable[[], ColumnElement[bool]], explanation: Callable[[], str]) -> None:
    """Hide entries from readers while they meet the condition, and show the explanation. They stay in the chain."""
    _redaction.update(condition=condition, explanation=explanation)


def why_withheld() -> str:
    return str(_redaction["explanation"]())


def newest_entries(*conditions: ColumnElement[bool], before_number: int | None = None) -> Select[Entry]:
    """Select the entries that match, newest first. `before_number`: number of the last entry of the page before.

    The order (time, number) is the end of each index, so that the cost does not grow with the log.
    """
    statement = select(Entry).where(~_redaction["condition"](), *conditions)
    at = None if before_number is None else db.session.scalar(select(Entry.at).where(Entry.seq == before_number))
    if at is not None:
        statement = statement.where(tuple_(Entry.at, Entry.seq) < (at, before_number))
    return statement.order_by(Entry.at.desc(), Entry.seq.desc())
