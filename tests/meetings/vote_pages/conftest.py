"""Pages of votes, as a recorder uses them on a phone, in a meeting to which everybody came."""

import pytest

from tests.meetings.conftest import loaded, started
from tests.meetings.votes import mark


@pytest.fixture
def hold(in_db):
    """`hold("东一", …)`: the id of a record of a meeting to which everybody came, made beside the pages."""
    return lambda *args, absent=(), **more: in_db(lambda: mark(started(*args, **more), absent=absent).id)


@pytest.fixture
def key(hold):
    """A members' meeting of 东一."""
    return hold("东一", headings=["修村道"])


@pytest.fixture
def feng(visitor, key):
    """Its recorder."""
    return visitor("feng")


@pytest.fixture
def votes(in_db):
    """`votes("subject")`: this column of each vote of the first record."""
    return lambda name: in_db(lambda: [getattr(vote, name) for vote in loaded(1).votes])


def fields_of(page):
    """Return the values in the form of the vote."""
    return next(form["fields"] for form in page.document.forms if "dissent" in form["fields"])


EDIT = "/meetings/1/votes/1/edit"


def url(decision="resolution", part="new"):
    return f"/meetings/1/votes/{part}?decision=voting.{decision}"


def take(feng, decision="resolution", status=303, **values):
    return feng.fill_in(url(decision), status=status, **{"subject": "修村道", **values})
