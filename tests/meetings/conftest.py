import pytest
from flask_login import login_user

from tests.meetings.helpers import loaded, started
from tests.meetings.votes.helpers import mark


@pytest.fixture
def as_recorder(app, person):
    """Open a request context as 冯月好, for functions that build URLs or check her permissions."""
    with app.test_request_context():
        login_user(person("feng"))
        yield


@pytest.fixture
def start(context):
    return started


@pytest.fixture
def hold(in_db):
    """Return a function that makes a record and returns its id: `hold(ready, "东一")`."""
    return lambda make, *args, **more: in_db(lambda: make(*args, **more).id)


@pytest.fixture
def begin(in_db):
    """Return a function that begins a record and returns its id: `begin("东一", kinds=(…))`."""
    return lambda *units, **more: in_db(lambda: started(*units, **more).id)


@pytest.fixture
def recorder_of(in_db, visitor):
    """Return a function that begins a record of 东一 with complete attendance, and returns its signed-in recorder."""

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
    """`votes("subject")` returns that column of each vote of the first record."""
    return lambda name: in_db(lambda: [getattr(vote, name) for vote in loaded(1).votes])
