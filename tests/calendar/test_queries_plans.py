"""What is asked for one person begins at the events that name them or their units, not at all that are to come."""

import re

import pytest
from sqlalchemy import event

from xiqiao.calendar.agenda.criteria import AgendaCriteria, Scope
from xiqiao.calendar.agenda.queries import lines
from xiqiao.calendar.reminders.queries import notices_for
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.clock import now, today
from xiqiao.core.db import db

#: The index that holds everybody's events by day.
ALL_TO_COME = "ix_event_day"

pytestmark = pytest.mark.parametrize("engine", ["sqlite"], indirect=True)  # PostgreSQL plans by the size of its tables


def plans_of(query, *arguments):
    """Return SQLite's plan for each read of this query."""
    statements = []

    def note(_connection, _cursor, statement, values, *_):
        if statement.startswith("SELECT"):
            statements.append((f"EXPLAIN QUERY PLAN {statement}", values))

    event.listen(db.engine, "before_cursor_execute", note)
    query(*arguments)
    event.remove(db.engine, "before_cursor_execute", note)
    return [str(db.session.connection().exec_driver_sql(*statement).all()) for statement in statements]


def test_queries_for_notices_and_the_personal_calendar_do_not_scan_all_events(person):
    hebo = person("hebo")
    viewer = viewer_of(hebo)
    bell = plans_of(notices_for, viewer, hebo.id, now())
    own_list = plans_of(lines, AgendaCriteria(viewer, Scope.MINE, today(), today()))
    assert len(bell) == 3
    assert not re.search(f"{ALL_TO_COME}|SCAN event ", str(bell + own_list))
    assert ALL_TO_COME in str(plans_of(lines, AgendaCriteria(viewer, Scope.TOWN, today(), today())))
