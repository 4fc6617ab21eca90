"""Rows that depend on an event. They are found by the foreign keys, so those of later packages count too."""

from collections.abc import Collection

from sqlalchemy import Column, ColumnElement, exists, or_, select, union_all

from xiqiao.calendar.models import Event
from xiqiao.core.db import db
from xiqiao.core.storage.foreign_keys import keys_to

#: Tables that only describe an event. A row in any other table that refers to it is somebody's work.
PLAN_TABLES = ("event_unit", "event_to_kind", "event_invitee", "event_change")
#: Tables of the planner's own work: attachments and the days of an appraisal's visits.
PLANNER_TABLES = ("event_to_file", "tour_day")


def work_columns() -> list[Column[int]]:
    """Return the columns by which replies, arrivals, files, records and the like refer to an event."""
    return [key.parent for key in keys_to(Event.__table__) if key.parent.table.name not in PLAN_TABLES]


def is_in_use() -> ColumnElement[bool]:
    """SQL: the event has replies, arrivals, files, a record or the like, in this package or a later one."""
    return or_(*(exists().where(column == Event.id) for column in work_columns()))


def responded_ids(event_ids: Collection[int]) -> set[int]:
    """Return the ids of those events that have a reply, a record (even a void one) or the like."""
    return _ids_in([column for column in work_columns() if column.table.name not in PLANNER_TABLES], event_ids)


def is_deletable(event: Event) -> bool:
    """Return whether the database lets the event be deleted. It keeps one that has a record."""
    return not _ids_in([key.parent for key in keys_to(Event.__table__) if not key.ondelete], [event.id])


def _ids_in(columns: Collection[Column[int]], event_ids: Collection[int]) -> set[int]:
    return set(db.session.scalars(union_all(*(select(column).where(column.in_(event_ids)) for column in columns))))
