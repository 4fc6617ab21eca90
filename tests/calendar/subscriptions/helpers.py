"""订阅 at their real addresses, read as calendar programs read them."""

from flask import current_app

from tests.calendar.helpers import apart
from tests.support import cast
from tests.support.cast import account, one
from xiqiao.calendar.feeds.actions import make_feed
from xiqiao.calendar.models import Theme
from xiqiao.core.clock import now

LOGIN, NAME = "hebo", "何炳坤"


def subscribed(kind, login=LOGIN, unit=None, about=None):
    """Make a feed of this person's, as the page does."""
    theme = about and one(Theme, name=about)
    return make_feed(kind, unit=unit and cast.unit(unit), theme=theme, by=account(login), at=now())


def read(path, **options):
    """Fetch a feed as a calendar program does, without cookies."""
    return apart(current_app.test_client().open, path, **options)
