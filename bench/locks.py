"""The longest write lock of each bulk job, and the growth of its calls: `python -m bench.locks [JOB ...]`.

Each job runs at its usual size and at ten times that, in a fresh copy of a township. A lock is given in seconds on
the clock, and in CPU seconds, which leave out the disk and PostgreSQL's own work. Calls are counted in a second run,
on SQLite only. ENGINE=postgresql chooses the engine; see --help for the other options.
"""

import argparse
import cProfile
import shutil
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from functools import partial
from itertools import count
from pathlib import Path

from sqlalchemy import Engine, event
from sqlalchemy.exc import DBAPIError

from bench.bulk_jobs import BULK_JOBS, staged_transfers
from bench.calendar_jobs import CALENDAR_JOBS
from bench.client import Browser
from bench.data import installation, kept_installation
from bench.engines import chosen_engine, copied, on_engine
from bench.import_jobs import IMPORT_JOBS
from bench.report import mark
from bench.rosters import done, wait_for
from bench.rounds import bring_in_judges, fill_crowd, open_places
from bench.saving import Post, crowd
from bench.serving import serving
from bench.steps import Job
from bench.usage import until_at_rest
from tests.support.engines import drop
from xiqiao import create_app
from xiqiao.config import Settings
from xiqiao.core.app import Intranet
from xiqiao.core.db import db
from xiqiao.core.locking.transactions import is_reading

LONGEST_LOCK, MOST_GROWTH = 2, 12
JOBS = BULK_JOBS | IMPORT_JOBS | CALENDAR_JOBS


@dataclass
class Cost:
    lock: float = 0
    lock_cpu: float = 0
    statements: int = 0
    calls: int = 0


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("jobs", nargs="*", metavar="JOB", help=", ".join(JOBS))
    parser.add_argument("--times", type=int, nargs="+", default=[1, 10], help="multiples of the usual size")
    parser.add_argument("--no-calls", action="store_true", help="skip the run that counts calls")
    parser.add_argument("--judge", action="store_true", help="time a judge's marks on a real server instead")
    parser.add_argument("--folder", type=Path, help="keep the generated township here, for later runs")
    options = parser.parse_args()
    with ExitStack() as stack:
        folder = options.folder or Path(stack.enter_context(tempfile.TemporaryDirectory()))
        township = kept_installation(1, folder, partial(installation, is_filled=False))
        settings = copied(township.instance)
        stack.callback(drop, settings)
        if options.judge:
            _measure_judge(on_engine(chosen_engine(), settings, stack))
            return
        fresh_app = partial(_fresh_app, township, create_app(settings))
        print(f"{'':30}{'size':>7}{'lock':>7}{'CPU':>7}{'SQL':>8}{'calls':>12}{'growth':>8}")
        for name in options.jobs or JOBS:
            has_calls = not options.no_calls and chosen_engine() == "sqlite"
            try:
                _report(JOBS[name], sorted(options.times), fresh_app, has_calls=has_calls)
            except (AssertionError, RuntimeError, DBAPIError) as error:
                print(f"{name} failed: {str(error)[:600]}", flush=True)


@contextmanager
def _fresh_app(township: Settings, app: Intranet) -> Iterator[Intranet]:
    """Yield an application with the untouched township. On SQLite it is always `app`, whose templates stay compiled."""
    with ExitStack() as stack:
        if chosen_engine() == "sqlite":
            shutil.copyfile(township.sqlite_path, app.config["SETTINGS"].sqlite_path)
        else:
            app = create_app(on_engine(chosen_engine(), township, stack))
        try:
            yield app
        finally:
            with app.app_context():
                db.engine.dispose()


def _report(job: Job, multiples: list[int], fresh_app: Callable, *, has_calls: bool) -> None:
    """Run a job at each size, and print a line for each of its steps and sizes."""
    costs: dict[str, dict[int, Cost]] = {}
    for measure in (_timed, _counted) if has_calls else (_timed,):
        for size in (job.usual_size * multiple for multiple in multiples):
            with fresh_app() as app, closing(job.steps(app, size)) as steps:
                for label, step in steps:
                    with app.app_context():
                        engine = db.engine
                    measure(step, engine, costs.setdefault(label, {}).setdefault(size, Cost()))
    for label, by_size in costs.items():
        first = by_size[min(by_size)]
        for size, cost in by_size.items():
            growth = cost.calls / first.calls if first.calls else 0
            calls = f"{cost.calls:12,}{growth:8.1f}" if has_calls else ""
            is_good = cost.lock <= LONGEST_LOCK and growth <= MOST_GROWTH
            locks = f"{cost.lock:7.2f}{cost.lock_cpu:7.2f}"
            print(f"{label:30}{size:7,}{locks}{cost.statements:8,}{calls} {mark(is_good)}", flush=True)


def _timed(step: Callable[[], object], engine: Engine, cost: Cost) -> None:
    """Note the longest writing transaction of a step, from its BEGIN until its connection is returned."""

    def begin(connection) -> None:
        if not is_reading():
            connection.info["locked_at"] = time.perf_counter(), time.process_time()

    def checkin(_connection, record) -> None:
        if start := record.info.pop("locked_at", None):
            cost.lock = max(cost.lock, time.perf_counter() - start[0])
            cost.lock_cpu = max(cost.lock_cpu, time.process_time() - start[1])

    def execute(*_: object) -> None:
        cost.statements += 1

    with ExitStack() as stack:
        for name, listener in {"begin": begin, "checkin": checkin, "before_cursor_execute": execute}.items():
            event.listen(engine, name, listener)
            stack.callback(event.remove, engine, name, listener)
        step()


def _counted(step: Callable[[], object], _engine: Engine, cost: Cost) -> None:
    with cProfile.Profile() as profile:
        step()
    cost.calls = sum(entry.callcount for entry in profile.getstats())


def _measure_judge(settings: Settings) -> None:
    """Let a judge save five marks a second while the office confirms 6,000 transfers."""
    app = create_app(settings)
    with app.app_context():
        fill_crowd(bring_in_judges(), open_places(1))
        db.session.commit()
    batch = staged_transfers(app, 6000)
    with app.app_context():
        db.engine.dispose()
    posts, old_count = crowd(settings)
    login = min(posts)
    marks = ((post, number) for number in count(1) for post in posts[login])
    with serving(settings, processes=1) as server, ThreadPoolExecutor(1) as pool:
        judge, office = Browser(server.port, login), Browser(server.port, "lin", timeout=300)
        _mark_seconds(judge, *next(marks))  # compiles its statements and templates
        until_at_rest(server.process.pid)
        confirmation = pool.submit(office.post, f"{batch}/confirm", **wait_for(office, batch))
        times = []
        while wait([confirmation], timeout=0.2).not_done:
            times.append(_mark_seconds(judge, *next(marks)))  # raises if the mark is refused
        done(confirmation.result())
    stored_count = crowd(settings)[1] - old_count - 1
    print(f"{len(times)} marks sent, {stored_count} stored; the slowest took {max(times):.2f} s")


def _mark_seconds(judge: Browser, post: Post, number: int) -> float:
    """Save an indicator's mark of this number, which differs from the last, and return how long that took."""
    fields = {"entry": str(1 + number % 2), "reason": "现场看到", "drawn_from": str(number), "token": post.token}
    begun = time.monotonic()
    response = judge.post(post.path, **fields)
    if response.status != 200:
        raise RuntimeError(f"{post.path}: {response.status}")
    return time.monotonic() - begun


if __name__ == "__main__":
    main()
