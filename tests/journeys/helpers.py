"""Options for starting Chromium, and the browsers of a story."""

from __future__ import annotations

import pytest

from tests.journeys.browser_user import BrowserUser

#: Browsers of a story.
WALKERS: pytest.StashKey[list[BrowserUser]] = pytest.StashKey()

ARGUMENTS = [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-background-networking",
    "--disable-component-update",
    "--host-resolver-rules=MAP xiqiao.test 127.0.0.1",
]
