import pytest
from flask_login import login_user

from tests.meetings.helpers import started


@pytest.fixture
def as_recorder(app, person):
    """Open a request of 冯月好, for functions that make addresses or ask for her rights."""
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
