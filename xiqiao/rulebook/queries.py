"""Values of rules on a day, and their history."""

from datetime import date
from typing import Any

from sqlalchemy import func, select

from xiqiao.core.clock import today
from xiqiao.core.db import db, once_a_transaction
from xiqiao.core.text.lists import grouped_rows
from xiqiao.rulebook.definitions import Definition, First
from xiqiao.rulebook.models import RuleRow

ALL_ROWS = select(RuleRow).order_by(RuleRow.id)
CACHE_KEY = "rule_rows"


def in_force[T](definition: Definition[T], on: date | None = None) -> T:
    """Return the value of a rule on a day, by default today."""
    value: T = setting_in_force(definition, on).value
    return value


def setting_in_force(definition: Definition[Any], on: date | None = None) -> First[Any] | RuleRow:
    """Return the built-in value or the stored row that is in force on a day, by default today, with its source."""
    day = definition.effective_day(on or today())
    for setting in history(definition):
        if setting.valid_from <= day:
            return setting
    raise LookupError(f"{definition.key} has no value on {day}")


def history(definition: Definition[Any]) -> list[First[Any] | RuleRow]:
    """Return all values of a rule, the latest `valid_from` first. For the same day, the later change comes first."""
    oldest_first = [*map(First.completed, definition.first), *changed_rows().get(definition.key, ())]
    return sorted(oldest_first, key=lambda setting: setting.valid_from)[::-1]


def timeline[T](definition: Definition[T]) -> dict[date, T]:
    """Map each day on which a value of the rule begins to that value, the earliest day first."""
    return {setting.valid_from: setting.value for setting in reversed(history(definition))}


def changed_rows() -> dict[str, list[RuleRow]]:
    """Return all stored rows by key. They are cached for the transaction, since each page reads several rules."""
    return once_a_transaction(CACHE_KEY, lambda: grouped_rows((row.key, row) for row in db.session.scalars(ALL_ROWS)))


def forget_read_rows() -> None:
    """Drop the cache of `changed_rows`, so that this transaction sees the row that it has added."""
    db.session().info.pop(CACHE_KEY, None)


def last_row_id(definition: Definition[Any]) -> int:
    """Return the id of the rule's newest row, or 0 without one. The editor uses it as the version of the rule."""
    return db.session.scalar(select(func.max(RuleRow.id)).where(RuleRow.key == definition.key)) or 0
