"""Days counted from today."""

from datetime import date, datetime, timedelta

from xiqiao.core import clock
from xiqiao.core.clock import today


def ago(days: int) -> date:
    return today() - timedelta(days)


def soon(days: int = 20) -> date:
    return today() + timedelta(days)


def stop_clock(monkeypatch, moment: datetime) -> None:
    """Let the program's clock stand still at this moment. Cookies, locks and browsers keep the time of the run."""

    class Stopped(datetime):
        @classmethod
        def now(cls, tz=None):
            return moment.astimezone(tz)

    monkeypatch.setattr(clock, "datetime", Stopped)
