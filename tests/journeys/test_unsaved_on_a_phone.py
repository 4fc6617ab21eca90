"""A clerk who writes long minutes on a phone sees without scrolling that they are not saved."""

import pytest
from playwright.sync_api import expect
from sqlalchemy import update

from tests.journeys.hands import type_text
from tests.meetings.helpers import started
from tests.support.database import InDatabase
from xiqiao.meetings.models import MINUTES, AgendaItem

TEXT = "\n".join(f"第{number}位党员发言，同意修好水渠。" for number in range(1, 16))
#: The whole screen, and what a keyboard leaves of it.
HEIGHTS = (640, 360)
#: Whether nothing covers the upper and lower edge of the first line in which the status says that nothing was saved.
IS_IN_SIGHT = """words => {
  const range = document.createRange();
  range.selectNodeContents(words);
  const { left, top, bottom } = range.getClientRects()[0];
  return [top + 2, bottom - 2].every(y => document.elementFromPoint(left + 5, y) === words);
}"""


@pytest.mark.parametrize("look", ["", "large"])
def test_unsaved_minutes_say_so_beside_the_caret(walker, house, look):
    with InDatabase(house.app):
        meeting = started("东一", headings=[MINUTES])
        meeting.sitting.items[0].text = TEXT
        path = f"/meetings/{meeting.id}/minutes"
    feng = walker("feng", size="360x640", has_touch=True, is_mobile=True)
    feng.forgiven = ("net::ERR_", "htmx:", "409")
    field = feng.page.locator("#items textarea").first

    def go_on_typing():
        field.evaluate("field => { field.focus(); field.selectionStart = field.value.length; }")
        type_text(feng.page, "好")

    def assert_in_sight(selector, name):
        words = feng.page.locator(f"#items {selector}")
        expect(words).to_be_visible()
        assert words.evaluate(IS_IN_SIGHT), name
        expect(field).not_to_have_css("background-color", saved_colour)

    for height in HEIGHTS:
        feng.page.set_viewport_size({"width": 360, "height": height})
        feng.open(path).page.evaluate("look => document.documentElement.className = look", look)
        feng.page.get_by_text("修改原文").click()
        saved_colour = field.evaluate("field => getComputedStyle(field).backgroundColor")
        with feng.without_network():
            go_on_typing()
            assert_in_sight(".unsaved", f"offline-{height}")
            label = field.evaluate("field => getComputedStyle(field.form, '::before').content")
            assert ("还没有存好" in label) is (height < 640), "the caret may be far above the status line"
        feng.sees("已保存")
        expect(field).to_have_css("background-color", saved_colour)

        changed = update(AgendaItem).values(text=f"{TEXT}\n{height}", version=AgendaItem.version + 1)
        house.change(lambda session, changed=changed: session.execute(changed))
        go_on_typing()
        assert_in_sight(".summary h3", f"conflict-{height}")
        feng.press("保存我的内容")
        feng.sees("已保存")
