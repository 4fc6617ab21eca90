"""The office's dashboard does not pay for past years. `python -m bench.years` measures a whole town."""

import sys
from collections import Counter

from sqlalchemy import event, func, select, text, update

from bench import ageing
from xiqiao.core.db import db
from xiqiao.meetings.models import Meeting


def work_after_a_record_changes(office, in_db):
    """Count the Python calls and the steps of SQLite (in hundreds) for the dashboard."""
    office.open("/")
    with in_db:
        db.session.execute(update(Meeting).values(kept_at=Meeting.kept_at))
        db.session.commit()
        engine = db.engine
    work = Counter()

    def count_steps(connection, *_):
        connection.connection.driver_connection.set_progress_handler(lambda: work.update(["steps"]), 100)

    event.listen(engine, "before_cursor_execute", count_steps)
    sys.setprofile(lambda _frame, kind, _argument: work.update([kind]))
    try:
        office.open("/")
    finally:
        sys.setprofile(None)
        event.remove(engine, "before_cursor_execute", count_steps)
        engine.dispose()  # removes the handlers
    return work["call"], work["steps"]


def test_office_dashboard_does_as_much_work_after_nine_years_as_after_one(visitor, in_db, monkeypatch):
    monkeypatch.setattr(ageing, "ENTRIES", 10)
    office, records, work = visitor("lin"), {}, {}
    for years in (1, 9):
        with in_db:
            ageing.age(years)
            # Scale the limit down with the town. If SQLite sees all of these few records, and all final, it scans them.
            db.session.execute(text("PRAGMA analysis_limit = 30"))
            db.session.execute(text("ANALYZE meeting"))
            db.session.commit()
            records[years] = db.session.scalar(select(func.count(Meeting.id)))
        work[years] = work_after_a_record_changes(office, in_db)
    assert records[9] > 8 * records[1]
    assert max(later / first for first, later in zip(work[1], work[9], strict=True)) < 1.5, work
