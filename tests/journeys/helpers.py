"""Options for starting Chromium, and the key under which a test keeps its browser users."""

import pytest

from tests.journeys.browser_user import BrowserUser

WALKERS: pytest.StashKey[list[BrowserUser]] = pytest.StashKey()

ARGUMENTS = [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-background-networking",
    "--disable-component-update",
    "--host-resolver-rules=MAP xiqiao.test 127.0.0.1",
]
