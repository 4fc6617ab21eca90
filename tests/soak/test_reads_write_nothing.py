"""A GET writes nothing but the two things that may be: the entry of a sensitive page, and last-seen.

The database refuses the rest. That every page keeps to it is seen by those who walk all routes (test_authority.py).
"""

import pytest
from sqlalchemy import select, text
from sqlalchemy.exc import DBAPIError

from xiqiao.core.db import db
from xiqiao.core.locking.transactions import own_transaction, reading
from xiqiao.home.suggestions.models import Suggestion


@pytest.fixture
def trespasser(app):
    """The application with a view that tries to write, whatever the method."""

    def write():
        db.session.execute(text("UPDATE suggestion SET text = 'x' WHERE id = 1"))
        return "written"

    write.is_public = True
    app.add_url_rule("/trespass", "trespass", write, methods=["GET", "HEAD", "POST"])
    return app


@pytest.mark.own_app
def test_database_refuses_writes_during_get_requests_but_allows_them_during_post(trespasser, visitor):
    def is_written():
        with trespasser.app_context():
            return db.session.get_one(Suggestion, 1).text == "x"

    person = visitor("feng")
    for method in (person.client.get, person.client.head):
        with pytest.raises(DBAPIError, match=r"readonly|read-only"):
            method("/trespass")
        assert not is_written()
    assert person.post("/trespass").status == 200
    assert is_written()


def test_connection_can_alternate_between_read_only_and_writing(app):
    change = text("UPDATE suggestion SET text = 'x' WHERE id = 1")
    with app.app_context():
        for _ in range(3):
            with reading(), pytest.raises(DBAPIError, match=r"readonly|read-only"):
                db.session.execute(change)
            db.session.rollback()
            db.session.execute(change)
            db.session.rollback()


def test_read_only_transaction_sees_a_consistent_snapshot(app):
    with app.app_context(), reading():
        first = db.session.scalar(select(Suggestion.text).where(Suggestion.id == 1))
        with own_transaction(db.engine) as other:
            other.get_one(Suggestion, 1).text = "changed meanwhile"
        assert db.session.scalar(select(Suggestion.text).where(Suggestion.id == 1)) == first
        db.session.rollback()
        assert db.session.scalar(select(Suggestion.text).where(Suggestion.id == 1)) == "changed meanwhile"
