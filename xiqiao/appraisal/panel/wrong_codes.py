"""Limit on wrong codes of slips at the public server.

All phones share the gateway's address, so there is one count for everybody, and only wrong codes are ever refused by
it. Each process counts in memory: strangers must not cause writes to the database.
"""

from collections import deque
from datetime import datetime, timedelta

from flask import current_app

MOST_WRONG_CODES = 20
PERIOD = timedelta(minutes=5)


def count_wrong_code(at: datetime) -> bool:
    """Count a wrong code, and return whether there were too many before it."""
    times: deque[datetime] = current_app.extensions.setdefault("wrong_slip_codes", deque(maxlen=MOST_WRONG_CODES))
    is_too_many = len(times) == MOST_WRONG_CODES and at - times[0] < PERIOD
    times.append(at)
    return is_too_many
