"""Actions that store themes and kinds of events. Their queries are in `queries`."""

from typing import Any

from sqlalchemy import select

from xiqiao.audit.changes import apply_changes
from xiqiao.audit.record import audit_log
from xiqiao.calendar.models import Kind, Palette, Theme, Whose
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken


def save_theme(
    theme: Theme,
    *,
    name: str,
    sign: str,
    palette: Palette,
    position: int,
    since_year: int,
    until_year: int | None,
    needs_teaching: bool,
    explanation: str,
    version: int | None,
    by: Person,
) -> None:
    """Store a new or changed theme."""
    if until_year is not None and until_year < since_year:
        raise RuleBroken("结束的年份早于开始的年份。", "until_year")
    values = {
        "name": name,
        "sign": sign,
        "palette": palette,
        "position": position,
        "since_year": since_year,
        "until_year": until_year,
        "needs_teaching": needs_teaching,
        "explanation": explanation,
    }
    if changes := _store(theme, values, version):
        audit_log("theme.saved", by=by, about=theme.reference, changes=changes)


def save_kind(
    kind: Kind, *, name: str, whose: Whose, position: int, is_active: bool, version: int | None, by: Person
) -> None:
    """Store a new or changed kind."""
    values = {"name": name, "whose": whose, "position": position, "is_active": is_active}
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
