"""Several people at the same moment, on both engines: a number is given once, and a step is done by one."""

from concurrent.futures import ThreadPoolExecutor
from functools import partial
from threading import Barrier

import pytest

from tests.matters.telling import accepted, load, reported
from tests.support.cast import account
from tests.support.machine import PATIENCE
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import VersionConflict
from xiqiao.matters.workflow.actions import Edit, finish_step

pytestmark = pytest.mark.both_engines


def at_once(app, acts):
    """Run the acts at the same moment, and return their results."""
    start = Barrier(len(acts))

    def run(act):
        with app.app_context():
            start.wait(PATIENCE)
            try:
                found = act()
                db.session.commit()
                return found
            except VersionConflict:
                return "told"
            finally:
                db.session.remove()

    with ThreadPoolExecutor(len(acts)) as pool:
        return list(pool.map(run, acts))


def test_matters_created_concurrently_get_different_serial_numbers(app):
    assert sorted(at_once(app, [lambda: reported().serial] * 5)) == [1, 2, 3, 4, 5]


def test_only_one_of_two_concurrent_answers_is_saved(app, in_db, matter):
    version = in_db(lambda: accepted(load(matter)).version)

    def answer(login):
        lamp = load(matter)
        finish_step(lamp, lamp.steps[3], login, edit=Edit(account(login), now(), version))
        return login

    results = at_once(app, [partial(answer, login) for login in ("wen", "liang")])
    assert sorted(results) == sorted(["told", in_db(lambda: load(matter).steps[3].text)])
