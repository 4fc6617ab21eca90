"""Read, verify and export the log. `tools/verify_ledger.py` verifies an export without the program."""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, or_, select, tuple_

from xiqiao.audit.models import GENESIS, Entry, canonical, hash_of
from xiqiao.audit.record import LAST
from xiqiao.core.clock import start_of_day
from xiqiao.core.db import db

#: Filter for an actor by the id of the account: `#12`.
ACTOR_ID = re.compile(r"#(\d{1,9})", re.ASCII)
#: Filter for a subject by its kind and id: `member 9`.
REFERENCE = re.compile(r"([a-z_-]+)\s+(\d{1,9})")
#: The two functions that `register_redaction` stores.
_redaction: dict[str, Callable[[], Any]] = {}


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


def first_fault(batch_size: int = 1000) -> str | None:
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
    except (TypeError, ValueError):  # SQLite accepts any text in a column of times
        # A whole batch fails at once, so read row by row to find the broken entry.
        return first_fault(batch_size=1) if batch_size > 1 else f"第 {number} 条读不出来：存的不是日志该有的内容"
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
    """Select the matching entries, newest first. A page continues after the entry `before_number`.

    Each index ends with the sort columns, so the cost does not grow with the log.
    """
    statement = select(Entry).where(~_redaction["condition"](), *conditions)
    at = None if before_number is None else db.session.scalar(select(Entry.at).where(Entry.seq == before_number))
    if at is not None:
        statement = statement.where(tuple_(Entry.at, Entry.seq) < (at, before_number))
    return statement.order_by(Entry.at.desc(), Entry.seq.desc())


def filter_conditions(
    *, actor: str, act: str, subject: str, since: date | None, until: date | None
) -> Iterator[ColumnElement[bool]]:
    """Yield a condition for each filter that is filled in."""
    if account_id := ACTOR_ID.fullmatch(actor):
        yield Entry.actor_id == int(account_id[1])
    elif actor:
        yield Entry.actor_name == actor
    if act:
        yield Entry.act == act
    if reference := REFERENCE.fullmatch(subject):
        yield Entry.ref_kind == reference[1]
        yield Entry.ref_id == int(reference[2])
    elif subject:
        yield or_(Entry.ref_kind == subject, Entry.ref_title.contains(subject, autoescape=True))
    if since:
        yield Entry.at >= start_of_day(since)
    if until:
        yield Entry.at < start_of_day(until + timedelta(days=1))
