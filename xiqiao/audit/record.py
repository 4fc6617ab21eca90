"""Write entries of the log: in the action's transaction, or after the request if nothing was changed.

Refused people leave an entry too: who tried what, and why not.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from functools import partial
from typing import Any, cast

from flask import Flask, Response, request
from flask_login import current_user
from sqlalchemy import Table, insert, select
from sqlalchemy.orm import Session, SessionTransaction

from xiqiao.audit.catalogue import CATALOGUE
from xiqiao.audit.models import ALGORITHM, GENESIS, NOTHING, Entry, canonical, hash_of, payload_of
from xiqiao.core import clock
from xiqiao.core.app import afterwards
from xiqiao.core.authority import Person, Refused
from xiqiao.core.db import Reference, db, description_of
from xiqiao.core.errors import error_response
from xiqiao.core.phones import masked_phone, without_phones
from xiqiao.core.text import day

#: Text in the log for an empty value.
NONE = "无"
#: Name of the actor if no person acts, as in commands on the server and jobs.
SYSTEM = "系统"
TABLE = cast(Table, Entry.__table__)
INSERT = insert(TABLE)
LAST = select(TABLE.c.seq, TABLE.c.hash).order_by(TABLE.c.seq.desc()).limit(1)
Changes = dict[str, tuple[str, str]]


def apply_changes(row: Any, values: Mapping[str, Any], labels: Mapping[str, str] | None = None) -> Changes:
    """Set the attributes of a row, and return those that changed. `labels`: of those without a described column."""
    changes = {}
    for name, new in values.items():
        old = getattr(row, name)
        if old != new:
            label = (labels or {}).get(name) or description_of(type(row), name).label
            changes[label] = (log_text(old), log_text(new))
            setattr(row, name, new)
    return changes


def changed_values(old_values: Mapping[str, Any], new_values: Mapping[str, Any]) -> Changes:
    """Return the values that changed, by label."""
    return {
        label: (log_text(old), log_text(new_values[label]))
        for label, old in old_values.items()
        if old != new_values[label]
    }


def log_text(value: Any) -> str:
    """Return a value as the log prints it."""
    if value is None or value == "" or value == ():
        return NONE
    if isinstance(value, bool):
        return "是" if value else "否"
    if isinstance(value, date):
        return day(value)
    if isinstance(value, tuple):
        return "、".join(value)
    if isinstance(value, Decimal):
        return f"{value.normalize():f}"
    return str(getattr(value, "label", getattr(value, "name", value)))


def actor_name(by: Person | None) -> str:
    return str(by.name) if by else SYSTEM


def record(act: str, *, by: Person | None, about: Any = None, unit_path: str = NOTHING, **facts: Any) -> None:
    """Append an entry to the log in the current transaction.

    `about`: a Reference, or a record with the attribute `reference`, and with `unit_path` or `unit`. `facts`: exactly
    the keys of the act in the catalogue.
    """
    record_each(act, [facts], by=by, about=about, unit_path=unit_path)


def record_each(
    act: str,
    facts_by_entry: Sequence[Mapping[str, Any]],
    *,
    by: Person | None,
    about: Any = None,
    unit_path: str = NOTHING,
) -> None:
    """Record an act several times, one entry for each of these facts, in one statement."""
    append(db.session(), act, facts_by_entry, shared_columns=_shared_columns(by, about, unit_path))


def record_access(act: str, *, by: Person | None, about: Reference | None = None, **facts: Any) -> None:
    """Record a GET or a refused request, in a transaction of its own after the request.

    If the entry cannot be written, the answer is 503: no sensitive page is shown without an entry.
    """
    afterwards(partial(append, act=act, facts_by_entry=[facts], shared_columns=_shared_columns(by, about, NOTHING)))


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
        "ref_title": about.title[:200] if about else NOTHING,
    }


def append(
    session: Session, act: str, facts_by_entry: Sequence[Mapping[str, Any]], *, shared_columns: Mapping[str, Any]
) -> None:
    """Insert an entry for each of these facts. Only one transaction writes at a time, so the chain cannot fork.

    The entries are inserted past the session: an object that waits there makes the next query flush all others.
    """
    keys = CATALOGUE[act].keys
    rows: list[dict[str, Any]] = []
    first, prev = _end_of_chain(session)
    for seq, facts in enumerate(facts_by_entry, first):
        if facts.keys() != keys:
            raise TypeError(f"{act} needs {sorted(keys)}, got {sorted(facts)}")
        details = canonical(_masked(facts))
        row = {"seq": seq, "act": act, "details": details, "algorithm": ALGORITHM, "prev": prev, **shared_columns}
        prev = hash_of(payload_of(row))
        rows.append({**row, "hash": prev})
    if rows:
        session.connection().execute(INSERT, rows)
    session.info["end_of_chain"] = _transaction(session), first + len(facts_by_entry), prev


def _end_of_chain(session: Session) -> tuple[int, str]:
    """Return the next number and the hash before it. They are read once a transaction, as nobody else can append."""
    transaction, seq, prev = session.info.get("end_of_chain", (None, 0, ""))
    if transaction is not None and transaction is _transaction(session):
        return seq, prev
    session.flush()  # callers read ids of what they made
    last = session.connection().execute(LAST).first()
    return (last.seq + 1, last.hash) if last else (1, GENESIS)


def _transaction(session: Session) -> SessionTransaction | None:
    """Return the innermost transaction. Rolling back a savepoint removes its entries too."""
    return session.get_nested_transaction() or session.get_transaction()


def _masked(facts: Mapping[str, Any]) -> dict[str, Any]:
    """Mask the phone numbers, which the log never holds whole."""
    masked: dict[str, Any] = {key: masked_phone(value) if key == "phone" else value for key, value in facts.items()}
    if "changes" in masked:
        masked["changes"] = {label: [_masked_text(text) for text in pair] for label, pair in masked["changes"].items()}
    return masked


def _masked_text(text: str) -> str:
    """Mask a value that may be a phone number. A column of phones also holds those without an area code."""
    return masked_phone(text) if text.isdecimal() and len(text) > 5 else without_phones(text)


def init_refusals(app: Flask) -> None:
    @app.errorhandler(Refused)
    def answer_refusal(error: Refused) -> Response:
        record_access(
            "access.refused", by=current_user, reason=error.reason, method=request.method, path=request.path[:200]
        )
        return error_response(403, sentence=error.reason)
