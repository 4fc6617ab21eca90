"""Reading the audit log."""

from sqlalchemy import or_, select

from xiqiao.audit.models import Entry
from xiqiao.core.db import db


def log_entries(*acts: str, about=None) -> list[Entry]:
    """Return entries of the log, the oldest first.

    `acts`: only entries whose act begins with one of these. `about`: only entries about this row.
    """
    query = select(Entry).order_by(Entry.seq)
    if acts:
        query = query.where(or_(*map(Entry.act.startswith, acts)))
    if about is not None:
        query = query.filter_by(ref_kind=about.reference.kind, ref_id=about.id)
    return list(db.session.scalars(query))


def logged(*acts: str, about=None) -> list[str]:
    """Return each of these entries as one text: actor, sentence and changes."""
    entries = log_entries(*acts, about=about)
    return [f"{entry.actor_name}{entry.sentence}{entry.facts.get('changes', '')}" for entry in entries]


def logged_facts(*acts: str) -> list[tuple]:
    """Return a tuple for each of these entries: its actor, and then its facts in the order of their keys."""
    return [(entry.actor_name, *entry.facts.values()) for entry in log_entries(*acts)]
