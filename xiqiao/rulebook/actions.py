"""Change a rule of the office."""

from datetime import date, datetime
from typing import Any

from xiqiao.audit.record import actor_name, audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import Reference, db
from xiqiao.core.display.formatting import day
from xiqiao.core.exceptions import RuleBroken, VersionConflict
from xiqiao.rulebook.definitions import Definition
from xiqiao.rulebook.models import RuleRow
from xiqiao.rulebook.queries import forget_read_rows, last_row_id, setting_in_force


def change_rule(
    definition: Definition[Any],
    value: Any,
    valid_from: date,
    *,
    source: str,
    reason: str,
    version: int,
    by: Person | None,
    at: datetime,
) -> RuleRow:
    """Store a new value or source of a rule. Raises RuleBroken if nothing would change.

    Raises VersionConflict unless `version` is still the rule's `last_row_id`.
    """
    if version != last_row_id(definition):
        raise VersionConflict
    old_setting = setting_in_force(definition, valid_from)
    if (old_setting.value, old_setting.source) == (value, source):
        raise RuleBroken("与当天已生效的内容相同，没有需要保存的改动。", "value")
    row = RuleRow(
        key=definition.key,
        value=value,
        valid_from=valid_from,
        source=source,
        reason=reason,
        changed_by_id=by.id if by else 0,  # no account has the id 0
        changed_by_name=actor_name(by),
        changed_at=at,
    )
    db.session.add(row)
    db.session.flush()
    forget_read_rows()
    if definition.follow_up:
        definition.follow_up(at)
    audit_log(
        "rule.changed",
        by=by,
        about=Reference("rule", row.id, definition.label),
        valid_from=day(valid_from),
        old=definition.kind.show(old_setting.value),
        new=definition.kind.show(value),
        source=source,
        reason=reason,
    )
    return row
