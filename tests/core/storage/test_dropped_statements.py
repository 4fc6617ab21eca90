"""Statements that have left SQLAlchemy's cache are freed after a response."""

import gc
import weakref

import pytest
from sqlalchemy import literal_column, select

from tests.support import engines
from xiqiao.core.db import db
from xiqiao.organisation.models import Unit


@pytest.fixture
def no_automatic_collection():
    gc.disable()
    yield
    gc.enable()


def dropped_statement(app, numbers):
    """Run a query for each number, empty their cache, and return a weak reference to a part of the statements."""
    units = Unit.__table__.alias()  # like those of joined loads, it forms a cycle with its columns
    cache = {}
    with app.app_context(), db.engine.connect().execution_options(compiled_cache=cache) as connection:
        for number in numbers:
            connection.scalar(select(units.c.id).where(units.c.id == literal_column(str(number))))
    cache.clear()
    return weakref.ref(units)


def test_dropped_statements_are_freed_after_a_response_once_500_were_compiled(no_automatic_collection):
    with engines.running(engines.fresh("sqlite")) as app:
        statement = dropped_statement(app, range(500))
        with app.test_client().get("/sign-in"):
            assert statement() is not None, "the visitor does not wait for the collection"
        assert statement() is None

        statement = dropped_statement(app, [1] * 500)
        app.test_client().get("/sign-in").close()
        assert statement() is not None, "the count begins anew, and leaves out hits of the cache"
