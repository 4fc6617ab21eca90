"""Fixtures for the tests of places, routes and lecturers."""

import pytest

from tests.support.log import log_entries
from xiqiao.core.db import db
from xiqiao.resources.models import Lecturer, Place
from xiqiao.resources.queries import all_lecturers, all_places


@pytest.fixture
def place(context):
    return lambda name: db.session.scalars(all_places().where(Place.name == name)).one()


@pytest.fixture
def lecturer(context):
    return lambda name: db.session.scalars(all_lecturers().where(Lecturer.name == name)).unique().one()


@pytest.fixture
def new_entries(context):
    """Return a function that lists the acts which the audit log has gained since its last call."""
    seen = log_entries()

    def ask():
        entries = log_entries()[len(seen) :]
        seen.extend(entries)
        return [entry.act for entry in entries]

    return ask
