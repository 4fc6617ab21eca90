"""Uploads and buttons on a slow network that breaks."""

from playwright.sync_api import expect
from sqlalchemy import select

from tests.journeys.browser_user import PHONE
from tests.journeys.hands import noisy_photograph
from tests.meetings.helpers import loaded, task_given
from tests.meetings.ready import ready
from xiqiao.meetings.models import TaskNote

GATE = {"content_type": "text/html", "body": "<html><title>gate</title><form></form></html>"}


def test_uploads_resume_after_a_network_failure(walker, house):
    with house.app.app_context():
        key = ready("东一").id
    feng = walker("feng", size=PHONE).open(f"/meetings/{key}/files").on_a_slow_line()
    scan = {"name": "签到表.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.4\n" + b"0" * 40_000}
    picture = noisy_photograph(1, (200, 250))
    text = {"name": "说明.exe", "mimeType": "application/octet-stream", "buffer": b"MZ"}
    feng.forgiven = ("ERR_",)
    with house.breaking():
        feng.page.locator("#file").set_input_files([scan, text, picture])
        feng.sees("正在上传第 1 个，共 3 个")
        feng.look("on-its-way")
        feng.sees("网络断了，还有 3 个没有传上去")
    feng.sees("共 2 个附件")
    feng.sees("说明.exe：")
    feng.step("sent")
    with house.app.app_context():
        assert [each.file.name for each in loaded(key).files] == ["签到表.pdf", "IMG_0001.jpg"]


def test_resubmitting_a_form_after_a_lost_response_saves_only_once(walker, house):
    """The login page of a foreign network responds, then a proxy; then the response is lost after the work is done."""
    with house.app.app_context():
        key = task_given("东一").id
    feng = walker("feng").open(f"/tasks/{key}")
    feng.forgiven = ("ERR_FAILED", "htmx:", "502")
    feng.fill("情况", "走访了三户。")
    for happens in (
        lambda route: route.fulfill(status=200, **GATE),
        lambda route: route.fulfill(status=502, **GATE),
        lambda route: (route.fetch(max_redirects=0), route.abort()),
    ):
        feng.page.route(lambda url: True, happens, times=1)
        feng.press("登记进展")
        feng.sees("请稍后再按一次")
        feng.page.locator("#notices").evaluate("notices => notices.replaceChildren()")  # so that the next one is seen
    for text in ("", "又走访了两户。"):  # the same form once more, then a new one on the same page
        if text:
            feng.fill("情况", text)
        feng.press("登记进展")
        feng.sees("已登记进展。")
        expect(feng.field("情况")).to_have_value("")
    assert house.ask(select(TaskNote.text).order_by(TaskNote.id)) == ["走访了三户。", "又走访了两户。"]
