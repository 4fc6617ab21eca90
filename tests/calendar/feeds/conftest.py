"""A personal feed, and an event in it."""

import pytest

from tests.calendar.feeds.helpers import subscribed
from tests.calendar.helpers import published
from xiqiao.calendar.feeds.models import FeedKind


@pytest.fixture
def feed_path(context):
    """The path of 何炳坤's personal feed."""
    return f"/feeds/{subscribed(FeedKind.PERSONAL).code}.ics"


@pytest.fixture
def kept(context):
    """Return the id of an event that is in the feed and asks for replies."""
    return published(wants_reply=True, title="学习会", contact="冯月好", contact_phone="13800001012").id
