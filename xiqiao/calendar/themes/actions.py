"""Actions that store themes and kinds of events. Their queries are in `queries`."""

from typing import Any

from sqlalchemy import select

from xiqiao.audit.changes import apply_changes
from xiqiao.audit.record import audit_log
from xiqiao.calendar.models import Kind, Theme
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken


def save_theme(theme: Theme, values: dict[str, Any], *, version: int | None, by: Person) -> None:
    """Store a new or changed theme. `values` maps column names to their new values."""
    if values["until_year"] is not None and values["until_year"] < values["since_year"]:
        raise RuleBroken("结束的年份早于开始的年份。", "until_year")
    if changes := _store(theme, values, version):
        audit_log("theme.saved", by=by, about=theme.reference, changes=changes)


def save_kind(kind: Kind, values: dict[str, Any], *, version: int | None, by: Person) -> None:
    if changes := _store(kind, values, version):
        audit_log("event_kind.saved", by=by, about=kind.reference, changes=changes)


def _store(row: Theme | Kind, values: dict[str, Any], version: int | None) -> dict[str, tuple[str, str]]:
    """Write the values, and return the changes. Raises VersionConflict, and RuleBroken for a name that is taken."""
    is_new = row.id is None
    model = type(row)
    if not is_new:
        row.check_version(version)
    if db.session.scalar(select(model.id).where(model.name == values["name"], model.id.is_distinct_from(row.id))):
        raise RuleBroken("已有这个名称。", "name")
    changes = apply_changes(row, values)
    if is_new:
        db.session.add(row)
        db.session.flush()
        return {label: ("", new) for label, (_, new) in changes.items()}
    if changes:
        row.bump_version()
    return changes
