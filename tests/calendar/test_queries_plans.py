"""What is asked for one person begins at the events that name them or their units, not at all that are to come."""

import pytest
from sqlalchemy import event

from xiqiao.calendar.agenda_criteria import AgendaCriteria, Scope
from xiqiao.calendar.agenda_queries import lines
from xiqiao.calendar.reminders import notices_for
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.clock import now, today
from xiqiao.core.db import db

#: The index that holds everybody's events by day.
ALL_TO_COME = "ix_event_day"

pytestmark = pytest.mark.parametrize("engine", ["sqlite"], indirect=True)  # PostgreSQL plans by the size of its tables


@pytest.fixture
def plans(context):
    """How the database reads what `ask` asks for."""

    def explain(ask):
        asked = []

        def note(_connection, _cursor, statement, values, *_):
            asked.append((statement, values))

        event.listen(db.engine, "before_cursor_execute", note)
        try:
            ask()
        finally:
            event.remove(db.engine, "before_cursor_execute", note)
        connection = db.session.connection()
        reads = [each for each in asked if each[0].startswith("SELECT")]
        return "\n".join(
            row[3] for read in reads for row in connection.exec_driver_sql(f"EXPLAIN QUERY PLAN {read[0]}", read[1])
        )

    return explain


def test_the_bell_begins_at_the_persons_own_events(plans, person):
    hebo = person("hebo")
    viewer = viewer_of(hebo)
    plan = plans(lambda: notices_for(viewer, hebo.id, now()))
    assert "SEARCH event USING INTEGER PRIMARY KEY" in plan
    assert ALL_TO_COME not in plan
    assert "SCAN event " not in plan


def test_so_does_the_own_list_and_the_towns_is_read_by_day(plans, person):
    viewer = viewer_of(person("hebo"))

    def plan(scope):
        return plans(lambda: lines(AgendaCriteria(viewer, scope, today(), today())))

    assert ALL_TO_COME not in plan(Scope.MINE)
    assert ALL_TO_COME in plan(Scope.TOWN)
