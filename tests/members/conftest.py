import pytest

from xiqiao.core.db import db


@pytest.fixture
def stored(app):
    """Return a function that runs a query in a context of its own."""

    def ask(statement):
        with app.app_context():
            return list(db.session.scalars(statement))

    return ask
