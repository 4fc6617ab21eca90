"""Enter in a line of a form presses its first button, which must not answer for other people."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from tests.calendar.helpers import published
from tests.journeys.hands import type_over
from xiqiao.calendar.models import Reply
from xiqiao.core.clock import today


@pytest.mark.parametrize("scripts", [True, False])
def test_pressing_enter_in_the_reason_field_does_not_submit_the_reply(walker, house, scripts):
    with house.app.app_context():
        event = published("东一", today() + timedelta(days=5), title="主题党日", wants_reply=True).id
    feng = walker("feng", java_script_enabled=scripts).open(f"/calendar/events/{event}/replies")
    feng.page.locator("#main").locator("label", has_text="李丽华").click()
    type_over(feng.page.locator("#main").get_by_label("请假原因"), "住院")
    feng.page.keyboard.press("Enter")
    feng.page.wait_for_timeout(300)
    assert house.ask(select(Reply.answer).where(Reply.event_id == event)) == []
    feng.press("请假")
    feng.sees("已代 1 人回复：请假。")
