"""Fork the test process. A newly started process would need seconds to import the program."""

import os
import sys
import time
from collections.abc import Callable
from multiprocessing import get_context
from multiprocessing.process import BaseProcess
from pathlib import Path
from warnings import catch_warnings

from flask import current_app, has_app_context

from tests.support.in_place import shared
from tests.support.machine import PATIENCE
from xiqiao.core.db import db


def forked(act: Callable[[], object], said: Path = Path(os.devnull)) -> BaseProcess:
    """Run the action in a child process, whose output goes to the file `said`.

    The child gets its own process group. It opens new database connections, since processes cannot share them.
    """
    if has_app_context():
        db.session.rollback()
        db.engine.dispose()
        shared.add(current_app.config["SETTINGS"].sqlite_path)

    def begin() -> None:
        os.setsid()
        sys.stdout = sys.stderr = said.open("w", 1, "utf-8")
        act()

    process = get_context("fork").Process(target=begin)
    with catch_warnings(action="ignore", category=DeprecationWarning):  # forking warns of xdist's threads
        process.start()
    return process


def until(is_so: Callable[[], object], seconds: float = PATIENCE) -> None:
    """Wait until another process or thread has made the condition true."""
    deadline = time.monotonic() + seconds
    while not is_so():
        assert time.monotonic() < deadline, "it did not happen"
        time.sleep(0.05)
