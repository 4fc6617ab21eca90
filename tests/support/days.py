"""Days counted from today."""

import os
from datetime import date, datetime, timedelta
from pathlib import Path

from xiqiao.core import clock
from xiqiao.core.clock import today


def ago(days: int) -> date:
    return today() - timedelta(days)


def soon(days: int = 20) -> date:
    return today() + timedelta(days)


def set_age(path: Path, age: timedelta) -> None:
    """Set a file's modification time to `age` before now."""
    wanted = (clock.now() - age).timestamp()
    os.utime(path, (wanted, wanted))
    shift = path.stat().st_mtime - wanted  # libfaketime shifts the times that are read, but not those that are set
    os.utime(path, (wanted, wanted - shift))


def stop_clock(monkeypatch, moment: datetime) -> None:
    """Freeze the program's clock at this moment. Cookies, locks and browsers keep the time of the run."""

    class Stopped(datetime):
        @classmethod
        def now(cls, tz=None):
            return moment.astimezone(tz)

    monkeypatch.setattr(clock, "datetime", Stopped)
