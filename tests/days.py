"""Days counted from today."""

from datetime import date, timedelta

from xiqiao.core.clock import today


def ago(days: int) -> date:
    return today() - timedelta(days)


def soon(days: int = 20) -> date:
    return today() + timedelta(days)
