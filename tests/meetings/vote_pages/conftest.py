"""Pages of votes, as a recorder uses them on a phone, in a meeting to which everybody came."""

import pytest

from tests.meetings.helpers import loaded, started
from tests.meetings.votes.helpers import mark


@pytest.fixture
def recorder_of(in_db, visitor):
    """Return a function that begins a record of 东一 with all its people marked, and returns its recorder."""

    def begin(absent=(), **more):
        in_db(lambda: mark(started("东一", **more), absent=absent))
        return visitor("feng")

    return begin


@pytest.fixture
def feng(recorder_of):
    """The recorder of a members' meeting."""
    return recorder_of(headings=["修村道"])


@pytest.fixture
def votes(in_db):
    """`votes("subject")`: this column of each vote of the first record."""
    return lambda name: in_db(lambda: [getattr(vote, name) for vote in loaded(1).votes])
