"""Pages of votes, as a recorder uses them on a phone, in a meeting to which everybody came."""

from types import SimpleNamespace

import pytest
from sqlalchemy import select

from tests.meetings.conftest import loaded, started
from tests.meetings.votes import mark, voters
from xiqiao.core.db import db
from xiqiao.meetings.votes.models import Vote


@pytest.fixture
def hold(in_db):
    """`hold("东一", …)`: the id of a record of a meeting to which everybody came, made beside the pages."""
    return lambda *args, **more: in_db(lambda: mark(started(*args, **more)).id)


@pytest.fixture
def key(hold):
    """A members' meeting of 东一."""
    return hold("东一", headings=["修村道"])


@pytest.fixture
def many(key, in_db):
    """How many have a vote there."""
    return in_db(lambda: len(voters(loaded(key))))


@pytest.fixture
def votes(in_db):
    """`votes()`: what is stored of each vote, the earliest first."""
    return lambda: in_db(lambda: [stored(vote) for vote in db.session.scalars(select(Vote).order_by(Vote.id))])


def stored(vote):
    candidates = [(one.name, one.in_favour) for one in vote.candidates]
    return SimpleNamespace(id=vote.id, subject=vote.subject, candidates=candidates)


def url(key, decision="resolution", part="new"):
    return f"/meetings/{key}/votes/{part}?decision=voting.{decision}"


def take(feng, key, decision="resolution", status=303, **values):
    named = {"person_name": "黄示例"} if decision == "admission" else {}
    fields = {"subject": "修村道", "method": "hands", **named, **{name: str(value) for name, value in values.items()}}
    return feng.fill_in(url(key, decision), status=status, **fields)
