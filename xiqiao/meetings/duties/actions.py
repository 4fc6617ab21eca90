"""Actions on duties: remind units, waive a duty, and undo both."""

from collections.abc import Collection, Sequence
from datetime import datetime

from sqlalchemy import delete, select

from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.text.lists import grouped_rows
from xiqiao.meetings.duties.kind_table import kind_names
from xiqiao.meetings.duties.models import DutyReminder, Waiver
from xiqiao.meetings.duties.periods import Period
from xiqiao.meetings.duties.rules import Duty
from xiqiao.organisation.models import Unit


def remind_unit(unit: Unit, duties: Sequence[Duty], *, by: Person, at: datetime) -> int:
    """Put these duties on the dashboards of their units; return the number of units. Raises RuleBroken without duties.

    The log names `unit`, which the person chose. The duties may be those of units below it.
    """
    if not duties:
        raise RuleBroken("都已完成，不用提醒。")
    for (kind_key, period), unit_ids in _units_by_duty(duties).items():
        _delete_reminders(kind_key, period, unit_ids)
        db.session.add_all(
            DutyReminder(unit_id=unit_id, kind_key=kind_key, period_since=period.since, at=at, by_name=by.name)
            for unit_id in unit_ids
        )
        kind = kind_names()[kind_key]
        audit_log("duty.reminded", by=by, about=unit, period=period.label, kind=kind, count=len(unit_ids))
    return len({duty.debtor.unit_id for duty in duties})


def withdraw_reminder(unit: Unit, duties: Sequence[Duty], *, by: Person) -> None:
    """Undo `remind_unit`."""
    for (kind_key, period), unit_ids in _units_by_duty(duties).items():
        _delete_reminders(kind_key, period, unit_ids)
        audit_log("duty.reminder_withdrawn", by=by, about=unit, period=period.label, kind=kind_names()[kind_key])


def _units_by_duty(duties: Sequence[Duty]) -> dict[tuple[str, Period], list[int]]:
    return grouped_rows(((duty.rule.kind_key, duty.period), duty.debtor.unit_id) for duty in duties)


def _delete_reminders(kind_key: str, period: Period, unit_ids: Collection[int]) -> None:
    reminders = delete(DutyReminder).filter_by(kind_key=kind_key, period_since=period.since)
    db.session.execute(reminders.where(DutyReminder.unit_id.in_(unit_ids)))


def waive_duties(duties: Collection[Duty], reason: str, *, by: Person, at: datetime) -> int:
    """Waive these duties (免计) and return their number. Raises RuleBroken unless each one is still lacking."""
    if not duties:
        raise RuleBroken("没有勾选会议，或者勾选的已经有了记录。")
    names = kind_names()
    for duty in duties:
        if duty.why_not:
            raise RuleBroken(f"这一项本来就不计：{duty.why_not}")
        if duty.is_met:
            raise RuleBroken("这一项已经有了记录，不用免计。")
        unit_id, kind_key, _ = duty.key
        db.session.add(Waiver(**_waiver_key(duty), reason=reason, at=at, by_name=by.name))
        unit = db.session.get_one(Unit, unit_id)
        audit_log("duty.waived", by=by, about=unit, period=duty.period.label, kind=names[kind_key], reason=reason)
    return len(duties)


def unwaive_duty(duty: Duty, *, by: Person) -> None:
    """Undo the waiver of a duty. Raises RuleBroken if there is none."""
    unit_id, kind_key, _ = duty.key
    waiver = db.session.scalar(select(Waiver).filter_by(**_waiver_key(duty)))
    if waiver is None:
        raise RuleBroken("这一项没有免计。")
    unit = db.session.get_one(Unit, unit_id)
    kind = kind_names()[kind_key]
    audit_log("duty.unwaived", by=by, about=unit, period=duty.period.label, kind=kind, reason=waiver.reason)
    db.session.delete(waiver)


def _waiver_key(duty: Duty) -> dict[str, object]:
    unit_id, kind_key, since = duty.key
    return {"unit_id": unit_id, "kind_key": kind_key, "period_since": since, "period_months": duty.period.months}
