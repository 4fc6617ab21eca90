"""The nightly job of the calendar: asked for by the round, done piece by piece, and safe to run again."""

from datetime import date, timedelta

from sqlalchemy import select

from tests.calendar.conftest import AUGUST, events_of
from tests.calendar.test_holidays import enter
from tests.calendar.test_series_actions import SPRING_2027
from xiqiao.calendar import series_upkeep
from xiqiao.calendar.holidays import KEEP_UP
from xiqiao.calendar.models import EventState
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


def test_a_notice_that_came_in_is_followed_the_next_night(repeat, monkeypatch):
    monkeypatch.setattr(series_upkeep, "today", lambda: AUGUST)
    series = repeat(on=AUGUST)
    enter(2027, SPRING_2027)
    db.session.commit()
    keep_up()
    event = next(each for each in events_of(series) if each.nominal == date(2027, 2, 5))
    assert (event.day, event.state) == (date(2027, 2, 12), EventState.MOVED)
