import os
from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import Any

import pytest
from playwright.sync_api import Browser, Error, sync_playwright

from tests.journeys.browser_user import PHONE, BrowserUser
from tests.journeys.helpers import ARGUMENTS, WALKERS
from tests.journeys.judging import begin, prepare
from tests.journeys.server import Server
from tests.support.browser import chromium


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    for item in items:
        if "journeys" in item.path.parts:
            item.add_marker(pytest.mark.journey)


@pytest.fixture(scope="session")
def browser() -> Iterator[Browser]:
    """Start the installed Chromium. It is never downloaded."""
    path = chromium()
    if path is None:
        if os.environ.get("CI") == "true":
            pytest.fail("没有 Chromium：apt-get install chromium")
        pytest.skip("没有 Chromium：apt-get install chromium")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=path, args=ARGUMENTS)
        yield browser
        browser.close()


@pytest.fixture
def house() -> Iterator[Server]:
    made = Server()
    yield made
    made.close()


@pytest.fixture
def by_name(house: Server) -> None:
    """Serve by a host name without https, as in the network of an office."""
    house.url = f"http://xiqiao.test:{house.server.server_port}"


@pytest.fixture
def walker(browser: Browser, house: Server, request: pytest.FixtureRequest) -> Iterator[Callable[..., BrowserUser]]:
    """Yield a factory of browser users. `walker("feng")` is signed in as 冯月好, and `walker()` is not signed in."""
    walkers = request.node.stash[WALKERS] = []

    def make(login: str | None = None, **options: Any) -> BrowserUser:
        made = BrowserUser(**{"browser": browser, "house": house, "story": request.node.name, **options})
        walkers.append(made)
        return made.enter(login) if login else made

    yield make
    for made in walkers:
        made.close()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo[None]) -> Iterator[Any]:
    """Save a screenshot of each user's last page if a test fails."""
    report = yield
    if report.when == "call" and report.failed:
        for number, person in enumerate(item.stash.get(WALKERS, [])):
            with suppress(Error):  # its page may be gone
                report.sections.append(("photograph", str(person.photograph(f"failed-{number + 1}"))))
    return report


@pytest.fixture
def round_here(house: Server) -> None:
    """Make a round that is open for scoring, with 22 indicators."""
    prepare(house.app)


@pytest.fixture
def gu(walker: Callable[..., BrowserUser], house: Server, by_name: None, round_here: None) -> BrowserUser:
    """Return the judge 顾明德 on a phone, with a sheet begun. The page lacks the APIs that need HTTPS."""
    begin(house.app)
    made = walker("gu", size=PHONE).open("/sheets/1")
    made.sees("0 / 22")
    return made
