"""A person at a real browser: what goes wrong behind the page fails the story.

A page error, a console error, a violation of the content policy, a response of 500 or more, or a request to another
host ends the story. At each step the page must not scroll sideways, and axe-core examines it.

With `PHOTOGRAPHS=1` each step is photographed (tests/screenshots); the last pages of a story that fails always are.
"""

import os
import re
import secrets
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import Browser, BrowserContext, ConsoleMessage, Locator, Page, Request, Response, expect

from tests.clock import BROWSER_SCRIPT, machine_time
from tests.journeys.hands import type_over
from tests.journeys.server import Server
from tests.support.machine import PATIENCE
from tests.support.visitor import Visitor
from xiqiao.accounts.sign_in.devices import DEVICE_COOKIE
from xiqiao.demo.township import PASSWORD

SCREENSHOTS = Path(__file__).parent.parent / "screenshots"
PHOTOGRAPHS = os.environ.get("PHOTOGRAPHS") == "1"
#: Number of photographs of each story.
TAKEN: Counter[str] = Counter()
PHONE, DESKTOP = "360x740", "1280x800"
#: Messages on the console that are no errors: refusals, requests that ended with their page, a server without https.
REFUSAL = re.compile(
    r"status of 4\d\d|Response Status Error Code 4\d\d|htmx:(sendAbort|afterRequest)|Cross-Origin-Opener-Policy"
)
#: Messages on the console about a missing network.
NO_NETWORK = re.compile(r"ERR_INTERNET_DISCONNECTED|htmx:(sendError|afterRequest)")
#: 400 kbit/s down and 150 up, in octets a second; 0.6 s for each response.
SLOW_LINE = {"offline": False, "downloadThroughput": 50_000, "uploadThroughput": 18_750, "latency": 600}
#: Leave out the paths of elements and the fetching of styles: both take as long as the rules.
AXE_OPTIONS = {"resultTypes": ["violations"], "selectors": False, "preload": False}
#: Checking colours takes several times as long as all other rules.
NO_COLOURS = {"rules": {"color-contrast": {"enabled": False}}}
#: Replace the page by another one, with its own styles and scripts, and return the status of the response.
RENDER = """async path => {
  const response = await fetch(path), page = await response.text();
  history.replaceState(null, '', response.url);
  document.open();
  const isThere = new Promise(loaded => addEventListener('load', loaded));
  document.write(page);
  document.close();
  await isThere;
  return response.status;
}"""
PATIENCE_MS = 1000 * PATIENCE

expect.set_options(timeout=PATIENCE_MS)


class BrowserUser:
    """A browser with its own cookies. `size` is PHONE or DESKTOP."""

    def __init__(self, browser: Browser, house: Server, story: str, size: str = DESKTOP, **options: Any) -> None:
        self.house, self.story, self.size = house, story, size
        self.errors: list[str] = []
        self.forgiven: tuple[str, ...] = ()  # what the browser may say in this story
        self.context: BrowserContext = browser.new_context(
            base_url=house.url, viewport=measures(size), locale="zh-CN", timezone_id="Asia/Shanghai", **options
        )
        self.context.add_init_script(BROWSER_SCRIPT)
        self.context.set_default_timeout(PATIENCE_MS)
        self.context.on("page", self._watch)
        self.page: Page = self.context.new_page()
        self.has_scripts = options.get("java_script_enabled", True)

    def _watch(self, page: Page) -> None:
        page.on("pageerror", lambda error: self.errors.append(f"page error: {error}"))
        page.on("console", self._hear)
        page.on("response", self._note_response)
        page.on("request", self._asked)

    def _hear(self, message: ConsoleMessage) -> None:
        if any(words in message.text for words in self.forgiven):
            return
        if "Content Security Policy" in message.text or (
            message.type in ("error", "warning") and not REFUSAL.search(message.text)
        ):
            self.errors.append(f"console: {message.text}")

    def _note_response(self, response: Response) -> None:
        if response.status >= 500:
            self.errors.append(f"{response.status} from {response.url}")

    def _asked(self, request: Request) -> None:
        if not request.url.startswith((self.house.url, "data:", "blob:")):
            self.errors.append(f"request to another host: {request.url}")

    @contextmanager
    def without_network(self) -> Iterator[None]:
        """Cut the network meanwhile."""
        self.context.set_offline(True)
        yield
        self.errors = [error for error in self.errors if not NO_NETWORK.search(error)]
        self.context.set_offline(False)

    def on_a_slow_line(self) -> BrowserUser:
        """Slow the network down to that of a village. Open the page before: that takes long."""
        self.context.new_cdp_session(self.page).send("Network.emulateNetworkConditions", SLOW_LINE)
        return self

    def close(self) -> None:
        self.context.close()
        errors = [error for error in self.errors if not any(words in error for words in self.forgiven)]
        assert not errors, "\n".join(errors)

    def enter(self, login: str) -> BrowserUser:
        let_in(self.context, self.house, login)
        return self

    @property
    def session_cookie(self) -> str:
        return str(self.house.app.config["SESSION_COOKIE_NAME"])

    def waits_until_idle(self) -> None:
        """Wait until the page has loaded, and neither htmx nor the judge's day has a request under way."""
        self.page.wait_for_load_state()
        expect(self.page.locator(".htmx-request, [data-renewing]")).to_have_count(0)

    def end_session(self, login: str) -> None:
        """End the session on the server. A request that is still under way would open the sign-in dialog too early."""
        self.waits_until_idle()
        self.house.end_sessions(login)

    def forget_session(self) -> None:
        """Drop the session, as a closed browser does, and keep the cookie of the device."""
        self.waits_until_idle()
        self.context.clear_cookies(name=self.session_cookie)

    def open(self, path: str) -> BrowserUser:
        self.page.goto(path)
        return self

    def render(self, path: str) -> BrowserUser:
        """Show a page that is only looked at: it takes two thirds of the time of `open`."""
        status = self.page.evaluate(RENDER, path)
        assert status == 200, f"{path} returns {status}"
        return self

    def heading(self, name: str) -> Locator:
        return self.page.get_by_role("heading", level=1, name=name, exact=True)

    def arrives(self, heading: str) -> None:
        self.waits_for(self.heading(heading))

    def sees(self, text: str) -> None:
        self.waits_for(self.page.get_by_text(text).first)

    def waits_for(self, shown: Locator) -> None:
        """Wait for an element, and for the scripts of the page: before they have run it does not react."""
        expect(shown).to_be_visible()
        self.page.wait_for_load_state("domcontentloaded")

    def comes_true(self, expression: str) -> None:
        """Wait until the expression is true. It may be a promise, which `wait_for_function` takes for true."""
        for _ in range(PATIENCE_MS // 100):
            if self.page.evaluate(expression):
                return
            self.page.wait_for_timeout(100)
        raise AssertionError(f"never true: {expression}")

    def sees_not(self, text: str) -> None:
        expect(self.page.get_by_text(text)).to_have_count(0)

    def field(self, label: str) -> Locator:
        return self.page.locator("#main").get_by_label(re.compile(f"^{re.escape(label)}(（选填）)?$"))

    def fill(self, label: str, text: str) -> None:
        """Replace the content of a field; type Chinese as an input method does."""
        field = self.field(label)
        if text.isascii() or not self.has_scripts:
            field.fill(text)
        else:
            type_over(field, text)

    def press(self, name: str, within: str = "#main") -> None:
        self.page.locator(within).get_by_role("button", name=name, exact=True).click()

    def follow(self, name: str, within: str = "body") -> None:
        self.page.locator(within).get_by_role("link", name=name, exact=True).first.click()

    def step(self, name: str) -> None:
        """Examine the page as it stands now."""
        self.look(name)
        if self.has_scripts:
            self.examine(name)
        assert not self.errors, "\n".join(self.errors)

    def look(self, name: str) -> None:
        """Photograph the page for whoever asked for it."""
        if PHOTOGRAPHS:
            self.photograph(name)

    def photograph(self, name: str) -> Path:
        """Take a picture of the whole page, with the window enlarged to hold it."""
        path = photograph_of(self.story, f"{name}-{self.size}.png")
        window = self.page.viewport_size or measures(DESKTOP)
        height = self.page.locator("html").evaluate("page => page.scrollHeight") if self.has_scripts else 0
        is_dialog = self.page.locator(".overlay").count() > 0
        if height > window["height"] and not is_dialog:
            self.page.set_viewport_size({"width": window["width"], "height": min(height, 8000)})
        # The caret stays: hiding it would leave a style attribute, which htmx would copy.
        self.page.screenshot(path=path, full_page=not self.has_scripts, animations="disabled", caret="initial")
        self.page.set_viewport_size(window)
        return path

    def examine(self, name: str, with_colours: bool = False) -> None:
        self.page.wait_for_load_state("domcontentloaded")  # a page that has just been asked for has nothing to measure
        assert not self.scrolls_sideways(), f"{name} ({self.page.url}) scrolls sideways at {self.size}"
        found = self.axe({} if with_colours else NO_COLOURS)
        assert not found, f"{name} ({self.page.url}):\n" + "\n".join(found)

    def scrolls_sideways(self) -> bool:
        return bool(self.page.evaluate("document.scrollingElement.scrollWidth > document.scrollingElement.clientWidth"))

    def axe(self, rules: dict[str, Any]) -> list[str]:
        """Return a line for each error. The script is evaluated, since the content policy refuses its tag."""
        if not self.page.evaluate("'axe' in window"):
            self.page.evaluate(AXE_SCRIPT)
        examine = "async options => (await axe.run(document, options)).violations"
        return [
            f"{violation['impact']} {violation['id']}: {node['html'][:160]} {node['failureSummary'][:300]}"
            for violation in self.page.evaluate(examine, {**AXE_OPTIONS, **rules})
            for node in violation["nodes"]
        ]


def let_in(context: BrowserContext, house: Server, login: str) -> None:
    """Sign in without the form and the cost of hashing the password."""
    visitor = Visitor(house.app)
    visitor.sign_in_as(login)
    name = house.app.config["SESSION_COOKIE_NAME"]
    cookie = visitor.client.get_cookie(name)
    assert cookie
    session = {"name": name, "value": cookie.value, "url": house.url}
    # That of the device outlives the browser, as the door gives it.
    device = {
        "name": DEVICE_COOKIE,
        "value": secrets.token_urlsafe(24),
        "url": house.url,
        "expires": machine_time() + 3600,
    }
    context.add_cookies([session, device])


def sign_in_again(page: Page, password: str = PASSWORD) -> None:
    """Answer the dialog that appears when a sign-in has ended."""
    dialog = page.get_by_role("dialog", name="请重新登录")
    dialog.get_by_label("密码").fill(password)
    dialog.get_by_role("button", name="登录", exact=True).click()


def measures(size: str) -> Any:
    width, height = map(int, size.split("x"))
    return {"width": width, "height": height}


def photograph_of(story: str, name: str) -> Path:
    """Return the path of the story's next photograph."""
    TAKEN[story] += 1
    folder = SCREENSHOTS / re.sub(r"[^\w-]+", "-", story).strip("-")
    folder.mkdir(parents=True, exist_ok=True)
    return folder / f"{TAKEN[story]:02}-{name}"
