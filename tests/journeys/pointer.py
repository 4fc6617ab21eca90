"""A finger or a mouse whose presses are an exact time apart, because the page's clock moves only between them."""

import time

from playwright.sync_api import expect

from tests.clock import install_page_clock

#: Milliseconds within which the system counts clicks on one spot as a double click.
DOUBLE_CLICK = 500
#: Milliseconds that htmx needs to settle a response. A press that first saves the page waits as long for its turn.
SETTLING = 25


class Pointer:
    """A person on a phone (`device` is "finger") or at a PC ("mouse")."""

    def __init__(self, walker, device, login, path):
        self.is_mouse = device == "mouse"
        phone = {} if self.is_mouse else {"size": "360x700", "has_touch": True, "is_mobile": True}
        self.person = walker(login, reduced_motion="reduce", **phone)
        self.page = self.person.page
        install_page_clock(self.page, time.time())
        self.page.clock.pause_at(time.time() + 300)
        self.person.open(path)
        self.spot, self.clicks = None, 0
        self.rest()

    def find(self, selector):
        return self.page.locator(selector).filter(visible=True).first

    def aim(self, selector, across=0.5, down=0.5):
        """Scroll an element into the middle of the window, and return a point at these fractions of its size."""
        self.find(selector).evaluate("element => element.scrollIntoView({ block: 'center' })")
        return self.point(selector, across, down)

    def point(self, selector, across=0.5, down=0.5):
        box = self.find(selector).bounding_box()
        return box["x"] + across * box["width"], box["y"] + down * box["height"]

    def press(self, spot, after=1000):
        """Press this point so many milliseconds after the last press, and wait for the response."""
        self.page.clock.run_for(after - 2 * SETTLING)
        self.clicks = self.clicks + 1 if spot == self.spot and after <= DOUBLE_CLICK else 1
        self.spot = spot
        if self.is_mouse:
            self.page.mouse.move(*spot)
            self.page.mouse.down(click_count=self.clicks)
            self.page.mouse.up(click_count=self.clicks)
        else:
            self.page.touchscreen.tap(*spot)
        self.page.clock.run_for(SETTLING)
        self.rest(SETTLING)

    def once(self, selector):
        self.press(self.aim(selector))
        self.rest()

    def twice(self, selector, apart=350):
        self.press(self.aim(selector))
        self.again(apart)
        self.rest()

    def again(self, after):
        self.press(self.spot, after)

    def put_under(self, selector):
        """Move an element to the last press, where another screen size or a longer text may put it."""
        move = """(element, [x, y]) => {
          element.style.cssText = `position: fixed; z-index: 6; margin: 0; left: ${x - 15}px; top: ${y - 15}px`;
        }"""
        self.find(selector).evaluate(move, self.spot)

    def rest(self, milliseconds=3000):
        """Let time pass, and wait for the requests that run before and after it."""
        self._await_responses()
        self.page.clock.run_for(milliseconds)
        self._await_responses()

    def _await_responses(self):
        expect(self.page.locator(".htmx-request, [data-renewing], [data-unread], [data-pending]")).to_have_count(0)
        self.page.wait_for_load_state()
