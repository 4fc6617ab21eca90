"""Set-up for the pages of planning."""

import pytest

from tests.calendar.helpers import published
from tests.calendar.pages.helpers import SOON
from tests.support.cast import one, unit
from xiqiao.calendar.models import Kind, Theme


@pytest.fixture
def ids(context):
    """What forms name by number."""
    return {
        "theme_id": one(Theme, name="主题党日").id,
        "kinds": [one(Kind, key="party_day").id],
        "east": unit("东一").id,
        "village": unit("樵东村").id,
    }


@pytest.fixture
def stored(context):
    """A published event of 东一, as its number."""
    return published("东一", SOON, title="试验的主题党日").id
