"""Twenty at once, on both engines: one sheet, one current mark, one submission."""

from concurrent.futures import ThreadPoolExecutor
from threading import Barrier

import pytest
from sqlalchemy.exc import IntegrityError

from tests.appraisal.papers import another_clerk, copied
from tests.appraisal.rounds.helpers import at_hand, filled, indicator, judge_of, loaded_station, office, scoring
from tests.support.database import count_of
from tests.support.machine import PATIENCE
from xiqiao.appraisal.sheets.marks import MarkEntry, begin_sheet, enter_mark
from xiqiao.appraisal.sheets.models import Mark, PaperEntry, ScoreSheet, SheetState
from xiqiao.appraisal.sheets.queries import effective_sheet
from xiqiao.appraisal.sheets.submissions import submit_sheet
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import Busy, RuleBroken, VersionConflict

pytestmark = pytest.mark.both_engines

A = "judge-a"
MANY = 20


@pytest.fixture(autouse=True)
def round_(in_db):
    in_db(scoring)


@pytest.fixture(autouse=True)
def patient_writers(monkeypatch):
    """Let each thread wait for its turn. On a busy machine, the last of twenty would give up after five seconds."""
    monkeypatch.setattr("xiqiao.core.locking.transactions.WAIT_SECONDS", 600)


def at_once(app, action):
    """Run the action in twenty threads at the same moment, and return their results."""
    start = Barrier(MANY)

    def run(_):
        with app.app_context():
            start.wait(PATIENCE)
            try:
                round_, (station,) = at_hand(1, [1])
                found = action(round_, station)
                db.session.commit()
                return found
            except (VersionConflict, Busy) as error:
                return type(error).__name__
            finally:
                db.session.rollback()
                db.session.remove()

    with ThreadPoolExecutor(MANY) as pool:
        return list(pool.map(run, range(MANY)))


def test_concurrent_identical_first_marks_create_one_sheet_and_one_mark(app):
    def action(round_, station):
        sheet = begin_sheet(station, judge_of(round_, A), at=now())
        return enter_mark(sheet, indicator(round_, "3"), MarkEntry("25"), **office(A)).number

    assert set(at_once(app, action)) == {1}
    with app.app_context():
        assert count_of(ScoreSheet) == count_of(Mark) == 1


def test_concurrent_submissions_submit_the_sheet_once(app, in_db):
    with in_db:
        round_, (station,) = at_hand(1, [1])
        version = filled(round_, station, A, {}).version

    def action(round_, station):
        sheet = effective_sheet(station, judge_of(round_, A))
        submit_sheet(sheet, version=version, **office(A))
        return sheet.state

    assert set(at_once(app, action)) == {SheetState.SUBMITTED}
    with app.app_context():
        assert count_of(ScoreSheet, ScoreSheet.is_effective, ScoreSheet.state == SheetState.SUBMITTED) == 1
        assert count_of(Entry, Entry.act == "sheet.submitted") == 1


def test_concurrent_second_paper_entries_submit_the_sheet_only_once(app, in_db):
    with in_db:
        copied(loaded_station(1), A, "zhou")
        another_clerk("clerk-c")
    clerks = ["lin", "clerk-c"] * (MANY // 2)

    def action(round_, station):
        try:
            return copied(station, A, clerks.pop()).is_submitted
        except RuleBroken as error:
            return "已经提交" in error.sentence

    assert set(at_once(app, action)) == {True}
    with app.app_context():
        assert count_of(PaperEntry) == 2
        assert count_of(Entry, Entry.act == "sheet.submitted") == 1


def test_the_database_itself_refuses_a_second_effective_sheet(context):
    round_, (station,) = at_hand(1, [1])
    sheet = begin_sheet(station, judge_of(round_, A), at=now())
    db.session.add(ScoreSheet(station=station, judge=sheet.judge, number=2, nonce="x", began_at=now(), why_again="x"))
    with pytest.raises(IntegrityError, match=r"(?i)unique"):
        db.session.flush()
