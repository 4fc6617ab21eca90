"""Append entries to the log: in the transaction of an action, or after a request that changed nothing."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from functools import partial
from typing import Any, cast

from sqlalchemy import Connection, Table, insert, select
from sqlalchemy.orm import Session, SessionTransaction

from xiqiao.audit.catalogue import CATALOGUE
from xiqiao.audit.models import ALGORITHM, GENESIS, NOTHING, Entry, canonical, hash_of, payload_of
from xiqiao.audit.private_words import facts_to_store
from xiqiao.core import clock
from xiqiao.core.app import write_afterwards
from xiqiao.core.authority import Person
from xiqiao.core.db import Reference, db
from xiqiao.core.text.phones import masked_phone, without_phones

#: Name of the actor if no person acts, as in commands on the server and jobs.
SYSTEM = "系统"
#: Table and statements for the log, which is written without the ORM (`_append`).
TABLE = cast(Table, Entry.__table__)
INSERT = insert(TABLE)
#: Number and hash of the last entry.
LAST = select(TABLE.c.seq, TABLE.c.hash).order_by(TABLE.c.seq.desc()).limit(1)
#: Least number of digits with which a bare number is masked. Local phone numbers have no area code.
PHONE_DIGITS_LEAST = 6
#: Longest title or path that an entry stores.
LONGEST_TEXT = 200

_held_entries: ContextVar[list[dict[str, Any]] | None] = ContextVar("held_entries", default=None)


def actor_name(by: Person | None) -> str:
    return str(by.name) if by else SYSTEM


def audit_log(act: str, *, by: Person | None, about: Any = None, unit_path: str = NOTHING, **facts: Any) -> None:
    """Append an entry to the log in the current transaction.

    The subject `about` is a Reference, or a row that has `reference` and either `unit_path` or `unit`. Only a Reference
    uses the argument `unit_path`. The facts must have exactly the keys that the catalogue lists for the act.
    """
    record_each(act, [facts], by=by, about=about, unit_path=unit_path)


def record_each(
    act: str,
    facts_by_entry: Sequence[Mapping[str, Any]],
    *,
    by: Person | None,
    about: Any,
    unit_path: str = NOTHING,
) -> None:
    """Append one entry for each set of facts, in a single statement. The other arguments are those of `audit_log`."""
    columns = _shared_columns(by, about, unit_path)
    entries = [_entry(act, facts, columns) for facts in facts_by_entry]
    if (held_entries := _held_entries.get()) is None:
        _append(db.session(), entries)
    else:
        held_entries += entries


@contextmanager
def logged_together() -> Iterator[None]:
    """Append the entries of this block in a single statement at its end. The block must not undo a part of itself."""
    entries: list[dict[str, Any]] = []
    token = _held_entries.set(entries)
    try:
        yield
    finally:
        _held_entries.reset(token)
    _append(db.session(), entries)


def record_access(act: str, *, by: Person | None, about: Reference | None = None, **facts: Any) -> None:
    """Record a GET or a refused request, in a transaction of its own after the request.

    If the entry cannot be written, the response is 503: no sensitive page is shown without an entry.
    """
    write_afterwards(partial(_append, entries=[_entry(act, facts, _shared_columns(by, about, NOTHING))]))


def record_elsewhere(act: str, connection: Connection, **facts: Any) -> None:
    """Append an entry of the system to the log of another database. The log's columns have never changed."""
    with Session(connection) as session:
        _append(session, [_entry(act, facts, _shared_columns(None, None, NOTHING))])


def _shared_columns(by: Person | None, about: Any, unit_path: str) -> dict[str, Any]:
    """Return the columns that all entries of one action share."""
    if about is not None and not isinstance(about, Reference):
        unit_path = about.unit_path if hasattr(about, "unit_path") else about.unit.path
        about = about.reference
    return {
        "at": clock.now(),
        "actor_id": by.id if by else None,
        "actor_name": actor_name(by),
        "unit_path": unit_path or NOTHING,
        "ref_kind": about.kind if about else NOTHING,
        "ref_id": about.id if about else 0,
        "ref_title": about.title[:LONGEST_TEXT] if about else NOTHING,
    }


def _entry(act: str, facts: Mapping[str, Any], shared_columns: Mapping[str, Any]) -> dict[str, Any]:
    """Return the columns of an entry, except those of its place in the chain."""
    keys = CATALOGUE[act].keys
    if facts.keys() != keys:
        raise TypeError(f"{act} needs {sorted(keys)}, got {sorted(facts)}")
    details = canonical(_masked(facts_to_store(act, facts)))
    return {"act": act, "details": details, "algorithm": ALGORITHM, **shared_columns}


def _append(session: Session, entries: Sequence[dict[str, Any]]) -> None:
    """Chain the entries and insert them. Only one transaction writes at a time, so the chain cannot fork.

    The insert bypasses the ORM, because a pending object would make the next query flush the whole session.
    """
    first_seq, prev = _end_of_chain(session)
    for seq, entry in enumerate(entries, first_seq):
        entry.update(seq=seq, prev=prev)
        entry["hash"] = prev = hash_of(payload_of(entry))
    if entries:
        session.connection().execute(INSERT, entries)
    session.info["end_of_chain"] = _transaction(session), first_seq + len(entries), prev


def _end_of_chain(session: Session) -> tuple[int, str]:
    """Return the next number and the last hash. Both are cached for the current transaction."""
    transaction, seq, prev = session.info.get("end_of_chain", (None, 0, ""))
    if transaction is not None and transaction is _transaction(session):
        return seq, prev
    session.flush()  # only before the first entry, so do not rely on it for the ids of new rows
    last = session.connection().execute(LAST).first()
    return (last.seq + 1, last.hash) if last else (1, GENESIS)


def _transaction(session: Session) -> SessionTransaction | None:
    """Return the innermost transaction. Rolling back a savepoint removes its entries too."""
    return session.get_nested_transaction() or session.get_transaction()


def _masked(facts: Mapping[str, Any]) -> dict[str, Any]:
    """Mask the phone numbers in the facts `phone` and `changes`. Other facts, such as a reason, stay as typed."""
    masked: dict[str, Any] = {key: masked_phone(value) if key == "phone" else value for key, value in facts.items()}
    if "changes" in masked:
        masked["changes"] = {label: [_masked_text(text) for text in pair] for label, pair in masked["changes"].items()}
    return masked


def _masked_text(text: str) -> str:
    """Mask the phones in a value. A long bare number may be a phone, so it is masked even if it is an amount."""
    return masked_phone(text) if text.isdecimal() and len(text) >= PHONE_DIGITS_LEAST else without_phones(text)
