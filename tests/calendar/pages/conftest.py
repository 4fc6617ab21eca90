"""The pages of planning, opened by visitors beside a session that the test itself keeps."""

from contextvars import Context

import pytest

from tests.calendar.conftest import unit_named, week_without_holiday
from tests.cast import one
from tests.visitor import Visitor
from xiqiao.calendar.models import Kind, Theme
from xiqiao.core.db import db

SOON = week_without_holiday(12)
NEW = "/calendar/events/new?unit={}"


class Apart(Visitor):
    """A visitor whose requests have a context, and so a transaction, of their own beside that of the test."""

    def sign_in_as(self, *args, **more):
        return apart(super().sign_in_as, *args, **more)

    def open(self, *args, **more):
        return apart(super().open, *args, **more)

    def submit(self, *args, **more):
        return apart(super().submit, *args, **more)

    def post(self, *args, **more):
        return apart(super().post, *args, **more)


def apart(action, *args, **more):
    db.session.rollback()  # the test is no writer meanwhile
    return Context().run(action, *args, **more)


@pytest.fixture
def visitor(app, context):
    """`visitor("feng")` as everywhere, but apart."""

    def make(login=None):
        made = Apart(app)
        if login is not None:
            made.sign_in_as(login)
        return made

    return make


@pytest.fixture
def ids(context):
    """What forms name by number."""
    return {
        "theme_id": one(Theme, name="主题党日").id,
        "kinds": [one(Kind, key="party_day").id],
        "east": unit_named("东一").id,
        "village": unit_named("樵东村").id,
    }


@pytest.fixture
def stored(publish):
    """A published event of 东一, as its number."""
    return publish("东一", SOON, title="试验的主题党日").id


def offered(page, name):
    """Return the values of the boxes with this name."""
    return " ".join(box["value"] for box in page.document.all("input") if box.get("name") == name)
