"""kill -9 at any moment of an import: the register has all of the batch or nothing of it, and the work goes on."""

import random
import time
from functools import partial
from pathlib import Path

from sqlalchemy import delete, func, select, update

from bench.rosters import workbook
from tests.support.cast import account
from tests.support.database import count_of
from tests.support.forked import forked, until
from xiqiao.audit.queries import first_error
from xiqiao.core.clock import now, today
from xiqiao.core.dates import PartialDate
from xiqiao.core.db import db
from xiqiao.demo.random_township import invent_member
from xiqiao.imports.batches.actions import confirm, receive
from xiqiao.imports.batches.files import folder
from xiqiao.imports.importers import importers
from xiqiao.imports.models import Batch, BatchState, StagedRow
from xiqiao.jobs.models import Job
from xiqiao.jobs.worker import run_next_job
from xiqiao.members.models import Fact, Member
from xiqiao.organisation.models import Unit


class Office:
    """A roster of new people, and what the register holds of them."""

    def __init__(self, rows: int) -> None:
        self.rows = rows
        chance, taken = random.Random(rows), set()
        branch = db.session.scalars(select(Unit.name).where(Unit.short_name == "东二")).one()
        for name, birth in db.session.execute(select(Member.name, Member.birth).where(Member.birth.is_not(None))):
            taken.add((name, birth.iso[:7]))
        self.content = workbook([(life_of(chance, taken), branch) for _ in range(rows)])

    def upload(self) -> int:
        key = receive(self.content, "名册.xlsx", importers()["members"], today(), by=account("lin"), at=now()).id
        db.session.commit()
        return key

    def written(self, key: int) -> tuple[int, int, BatchState]:
        """Members and facts of the batch, and its state."""
        facts = count_of(Fact, Fact.batch_id == key)
        people = db.session.scalar(select(func.count(Fact.member_id.distinct())).where(Fact.batch_id == key))
        state = db.session.scalars(select(Batch.state).where(Batch.id == key)).one()
        assert first_error() is None
        db.session.rollback()
        return people, facts, state

    def staged(self, key: int) -> int:
        found = count_of(StagedRow, StagedRow.batch_id == key, StagedRow.number > 0, StagedRow.action.is_not(None))
        db.session.rollback()
        return found


def responded(key: int) -> Path:
    """A file that is there when somebody may have been told that all is written."""
    return folder() / f"{key}.responded"


def write(key: int) -> None:
    confirm(db.session.get_one(Batch, key), by=account("lin"), at=now())
    db.session.commit()
    responded(key).touch()


def life_of(chance: random.Random, taken: set[tuple[str, str]]) -> dict[str, object]:
    dates = {"joined": PartialDate(2015, 7, 1), "confirmed": PartialDate(2016, 7, 1)}
    return {**invent_member(chance, taken, today()), **dates, "phone": None}


def read() -> None:
    """What the next worker does, without the minutes that it waits after a broken attempt."""
    db.session.execute(update(Job).values(due_at=now()))
    db.session.commit()
    while run_next_job():
        pass


def kill_while_reading(office: Office, key: int) -> None:
    """Kill the worker at any moment of reading; the next one finishes."""
    worker, wanted = forked(run_next_job), random.randint(0, office.rows)
    until(lambda: office.staged(key) >= wanted)
    worker.kill()
    worker.join()
    assert office.written(key)[:2] == (0, 0)
    read()
    assert office.written(key)[2] is BatchState.READY
    assert office.staged(key) == office.rows


def kill_while_confirming(office: Office, key: int, seconds: float) -> None:
    """Killed at any moment of writing. All is there or nothing."""
    server = forked(partial(write, key))
    server.join(random.uniform(0, 1.4 * seconds))
    server.kill()
    server.join()
    if responded(key).exists() or office.written(key) != (0, 0, BatchState.READY):
        assert office.written(key) == (office.rows, office.rows * 3, BatchState.CONFIRMED)


def test_killed_import_writes_all_of_its_rows_or_none(context, amount):
    office = Office(amount(100, 3_000))
    seconds = undisturbed(office)
    for _ in range(amount(1, 25)):
        key = office.upload()
        kill_while_reading(office, key)
        kill_while_confirming(office, key, seconds)
        clear(key)


def undisturbed(office: Office) -> float:
    """How long confirming takes when nobody is killed."""
    key = office.upload()
    read()
    begun = time.monotonic()
    forked(partial(write, key)).join()
    seconds = time.monotonic() - begun
    assert responded(key).exists()
    assert office.written(key) == (office.rows, office.rows * 3, BatchState.CONFIRMED)
    clear(key)
    return seconds


def clear(key: int) -> None:
    """As if the batch had never been, for the next round."""
    mine = db.session.scalars(select(Fact.member_id).where(Fact.batch_id == key).distinct()).all()
    db.session.execute(delete(Fact).where(Fact.batch_id == key))
    for start in range(0, len(mine), 500):
        db.session.execute(delete(Member).where(Member.id.in_(mine[start : start + 500])))
    db.session.execute(delete(StagedRow).where(StagedRow.batch_id == key))
    db.session.execute(delete(Batch).where(Batch.id == key))
    db.session.commit()
    responded(key).unlink(missing_ok=True)
    assert not list(folder().glob("*.xlsx"))
