"""The nightly job of the calendar: asked for by the round, done piece by piece, and safe to run again."""

from datetime import date

from tests.cast import one
from xiqiao.calendar.holidays import KEEP_UP
from xiqiao.jobs.models import Job, JobState
from xiqiao.jobs.worker import run_next_job
from xiqiao.operations.nightly import nightly


def test_the_nightly_round_asks_for_it_once_and_the_worker_does_it(repeat):
    series = repeat(since=date(2025, 1, 1), on=date(2025, 1, 1))
    nightly()
    nightly()  # it is tried again after a failure
    assert run_next_job()
    assert (one(Job, kind=KEEP_UP).state, series.planned_until) == (JobState.DONE, date(2026, 4, 3))
