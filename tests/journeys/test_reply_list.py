"""回复和签到 in a browser: its names are in sight, also for somebody who uses the keyboard."""

import pytest

from tests.calendar.helpers import published
from tests.journeys.browser_user import PHONE

#: Whether the name of a box lies wholly between the top of the window and the bar.
IS_IN_SIGHT = """box => {
  const name = box.labels[0].getBoundingClientRect();
  return name.top >= 0 && name.bottom <= document.querySelector('.action-bar').getBoundingClientRect().top;
}"""


@pytest.mark.parametrize("size", [PHONE, "1366x650"])
def test_link_shows_the_first_names_and_the_bar_covers_no_focused_name(walker, house, size):
    with house.app.app_context():
        path = f"/calendar/events/{published(wants_reply=True).id}"
    feng = walker("feng", size=size).open(path)
    feng.page.get_by_role("link", name="未回复").click()
    feng.arrives("回复和签到")
    boxes = feng.page.locator("#names .names > input").all()
    assert boxes[4].evaluate(IS_IN_SIGHT)
    for look in ("", "large"):
        feng.page.evaluate("look => { document.documentElement.className = look; scrollTo(0, 0); }", look)
        feng.page.get_by_role("button", name="核对接龙").focus()
        for number, box in enumerate(boxes):
            feng.page.keyboard.press("Tab")
            assert box.evaluate(IS_IN_SIGHT), (look, number)
