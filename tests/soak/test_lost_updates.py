"""Eight writers read, then write: nobody's update is lost, on either engine, between threads and between processes."""

import os
import threading
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from tests.support.cast import account
from tests.support.forked import forked, until
from tests.support.machine import PATIENCE
from xiqiao.audit.queries import first_error
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import VersionConflict
from xiqiao.home.suggestions.models import Suggestion

WRITERS = 8


def count_up(app, times, go=None):
    """Read a number, add one, write it back, in the program's own transactions."""
    if go is not None:
        go.wait(PATIENCE)
    for _ in range(times):
        with app.app_context():
            suggestion = db.session.get_one(Suggestion, 1)
            suggestion.text = str(int(suggestion.text) + 1)
            db.session.commit()


def set_to_zero(app):
    with app.app_context():
        db.session.get_one(Suggestion, 1).text = "0"
        db.session.commit()


def counted(app):
    with app.app_context():
        return int(db.session.get_one(Suggestion, 1).text)


def in_threads(function, *arguments):
    go = threading.Barrier(WRITERS)
    with ThreadPoolExecutor(WRITERS) as pool:
        futures = [pool.submit(function, *arguments, go) for _ in range(WRITERS)]
        return [future.result() for future in futures]


class FileBarrier:
    """A barrier for processes. That of `multiprocessing` needs /dev/shm, which a container may lack."""

    def __init__(self, folder, parties):
        self.folder, self.parties = folder, parties

    def wait(self, seconds):
        (self.folder / str(os.getpid())).touch()
        until(lambda: len(list(self.folder.iterdir())) == self.parties, seconds)


def test_concurrent_processes_do_not_lose_updates(app, amount, tmp_path):
    set_to_zero(app)
    times, processes = amount(20, 400), amount(2, WRITERS)
    go = FileBarrier(tmp_path, processes)
    with app.app_context():
        started = [forked(partial(count_up, app, times, go)) for _ in range(processes)]
    for process in started:
        process.join()
    assert [process.exitcode for process in started] == [0] * processes
    assert counted(app) == processes * times


def edit_with_version(app, times, go):
    """Two people have the same form. An edit counts only if nobody saved since it was rendered."""
    go.wait(PATIENCE)
    outcomes = Counter()
    for _ in range(times):
        with app.app_context():
            version = db.session.get_one(Suggestion, 1).version
            db.session.rollback()
            try:
                suggestion = db.session.get_one(Suggestion, 1)
                suggestion.give_answer("好的", version=version, by=account("lin"), at=now())
                db.session.commit()
                outcomes["saved"] += 1
            except VersionConflict:
                db.session.rollback()
                outcomes["outdated"] += 1
    return outcomes


def test_concurrent_edits_never_overwrite_each_other(app, amount):
    outcomes = sum(in_threads(edit_with_version, app, amount(10, 300)), Counter())
    with app.app_context():
        assert db.session.get_one(Suggestion, 1).version == 1 + outcomes["saved"]
        assert first_error() is None
    assert outcomes.total() == WRITERS * amount(10, 300)


def test_concurrent_threads_neither_lose_updates_nor_starve(app, amount):
    """Each has its turn about as often as the others: the slowest at least a tenth of the quickest."""
    times = amount(240, 8000)
    left, turns, lock = [times], Counter(), threading.Lock()

    def write(go):
        go.wait(PATIENCE)
        while True:
            with lock:
                if left[0] == 0:
                    return
                left[0] -= 1
            count_up(app, 1)
            turns[threading.get_ident()] += 1

    set_to_zero(app)
    in_threads(write)
    assert counted(app) == times
    assert len(turns) == WRITERS
    assert min(turns.values()) * 10 >= max(turns.values()), turns
