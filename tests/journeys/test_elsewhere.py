"""Copying a record into the platform of the level above."""

from playwright.sync_api import expect

from tests.journeys.browser_user import PHONE
from tests.meetings.ready import finalised


def test_each_record_field_can_be_copied_to_the_clipboard_on_plain_http(by_name, walker, house):
    """The platform has no import: people paste field by field."""
    with house.app.app_context():
        meeting_id = finalised("东一").id
    feng = walker("feng", size=PHONE)
    feng.open(f"/meetings/{meeting_id}/documents")
    assert not feng.page.evaluate("window.isSecureContext")
    feng.step("fields")
    feng.page.evaluate("document.body.prepend(document.createElement('textarea'))")  # stands for the platform's page
    text = feng.page.locator("body > textarea")
    fields, pasted = feng.page.locator(".copy-field"), ""
    names = fields.locator("h3").all_inner_texts()
    assert {"会议类型", "开始时间", "应到人数", "缺席人员及原因", "会议内容", "会议决议"} <= set(names)
    for number, name in enumerate(names):
        field = fields.nth(number)
        field.get_by_role("button", name=f"复制 {name}", exact=True).click()
        expect(field.get_by_role("status")).to_have_text("已复制")
        pasted += field.locator("p").text_content()
        text.press("Control+V")
        assert text.input_value() == pasted, name
