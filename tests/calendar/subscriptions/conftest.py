"""订阅 at their real addresses, read as calendar programs read them."""

import pytest

from tests.calendar.conftest import unit_named
from tests.cast import account, one
from xiqiao.calendar.feeds import FeedKind, make_feed
from xiqiao.calendar.models import Theme
from xiqiao.core.clock import now

LOGIN, NAME = "hebo", "何炳坤"


def feed(kind, login=LOGIN, unit=None, about=None):
    """A feed of this person's, made as the page makes it."""
    person = account(login)
    return make_feed(
        kind,
        unit=unit_named(unit) if unit else None,
        theme=one(Theme, name=about) if about else None,
        by=person,
        at=now(),
    )


@pytest.fixture
def address(in_db):
    """The path of 何炳坤's personal feed."""
    return f"/feeds/{in_db(lambda: feed(FeedKind.PERSONAL).code)}.ics"


@pytest.fixture
def client(app):
    """A calendar program: no cookies of anybody."""
    return app.test_client()


def read(client, path, **headers):
    return client.get(path, headers={name.replace("_", "-"): value for name, value in headers.items()})


@pytest.fixture
def kept(hold):
    """An event that stands in the feed, and wants replies."""
    return hold("东一", wants_reply=True, title="学习会", contact="冯月好", contact_phone="13800001012")
