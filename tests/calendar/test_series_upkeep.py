"""The nightly job of the calendar: asked for by the round, done piece by piece, and safe to run again."""

from datetime import date, timedelta

from sqlalchemy import select

from tests.calendar.conftest import events_of
from xiqiao.calendar.holidays import KEEP_UP
from xiqiao.calendar.series import Series
from xiqiao.calendar.series_upkeep import keep_up
from xiqiao.core.clock import today
from xiqiao.core.dates import later
from xiqiao.core.db import db
from xiqiao.jobs.models import Job, JobState
from xiqiao.jobs.worker import run_next_job
from xiqiao.operations.nightly import nightly


def test_the_nightly_round_asks_for_it_once_and_the_worker_does_it(repeat):
    series = repeat(since=date(2025, 1, 1), on=date(2025, 1, 1))
    planned = series.planned_until
    nightly()
    nightly()  # it is tried again after a failure
    assert len(db.session.scalars(select(Job.id).where(Job.kind == KEEP_UP)).all()) == 1
    assert run_next_job()
    states = dict(db.session.execute(select(Job.kind, Job.state).where(Job.kind == KEEP_UP)).all())
    assert states == {KEEP_UP: JobState.DONE}
    assert db.session.get_one(Series, series.id).planned_until > planned


def test_night_after_night_a_late_series_catches_up_and_then_rests(repeat):
    two_years_ago = later(today(), months=-24)
    series = repeat(since=two_years_ago, on=two_years_ago)
    for _ in range(10):
        keep_up()
    assert db.session.get_one(Series, series.id).planned_until >= today() + timedelta(days=330)
    before = [(event.id, event.version) for event in events_of(series)]
    keep_up()
    assert [(event.id, event.version) for event in events_of(series)] == before
