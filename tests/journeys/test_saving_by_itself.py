"""Forms that save themselves, with a broken network, an expired sign-in and an input method."""

import pytest
from playwright.sync_api import expect

from tests.journeys.browser_user import sign_in_again
from tests.journeys.hands import type_chinese, type_over
from tests.meetings.helpers import loaded, started

UNSAVED = "不知道存上了没有（内容留在这里，会再试）"
ALL = "xiqiao.storeAll().then(forms => forms.map(form => form.getAttribute('action')))"


@pytest.fixture
def record(house):
    with house.app.app_context():
        return started("东一", headings=["学习"]).id


@pytest.fixture
def item(house, record):
    """Read the only item of the agenda from the database."""

    def ask():
        with house.app.app_context():
            return loaded(record).sitting.items[0]

    return ask


def test_autosave_shows_success_only_after_the_server_confirms_it(walker, record, item):
    """Without a network; the response is lost after the server did its work, or the attempt on its way; then a proxy
    and the gate of a foreign network speak instead. It is saved without another key."""
    feng = walker("feng").open(f"/meetings/{record}/minutes")
    feng.forgiven = ("ERR_", "htmx:", "502")
    line, text, late = feng.page.locator("#items [data-state]"), feng.field("内容"), []
    text.fill("先")
    assert feng.page.evaluate(ALL) == []
    assert item().text == "先"
    with feng.without_network():
        text.fill("先学习")
        assert feng.page.evaluate(ALL) == [f"/meetings/{record}/items/{item().id}"]
        expect(line).to_have_text(UNSAVED)
    expect(line).to_contain_text("已保存")
    assert item().text == "先学习"

    def lose(route):
        route.fetch()
        route.abort()

    feng.on_a_slow_line()
    foreign = {"content_type": "text/html", "body": "<html><title>gate</title><form></form></html>"}
    steps = {
        "学习": lose,
        "学": lambda route: (late.append(route.request), route.abort()),
        "学习文件": lambda route: route.fulfill(status=502, **foreign),
        "学习文件，": lambda route: route.fulfill(status=200, **foreign),
    }
    for typed, happens in steps.items():
        feng.page.route("**/items/*", happens)
        text.fill(typed)
        feng.page.evaluate(ALL)
        expect(line).to_have_text(UNSAVED)
        feng.page.unroute_all(behavior="wait")
        line.evaluate("line => line.replaceChildren()")  # so that the next one is seen
    assert item().text == "学习"
    feng.look("unsaved")
    type_over(text, "学习文件，讨论")
    expect(line).to_contain_text("已保存")
    assert item().text == "学习文件，讨论"
    expect(feng.page).to_have_title("十一月党员大会 - 西樵党建内网")

    sent = late[0]  # it arrives after all
    response = feng.page.request.fetch(sent.url, method="POST", headers=sent.headers, data=sent.post_data_buffer)
    assert (response.status, item().text) == (409, "学习文件，讨论")

    feng.page.route("**/absences", lambda route: route.abort(), times=1)
    feng.press("缺席 1 人，其余 9 人到会")  # the member who is away
    feng.sees("应到 10 人，实到 9 人")


def test_text_typed_before_the_scripts_load_is_saved(walker, record, item):
    feng, late = walker("feng"), []
    feng.page.route("**/app.js", lambda route: late.append(route))
    feng.page.goto(f"/meetings/{record}/minutes", wait_until="commit")
    type_over(feng.field("内容"), "先学习文件。")
    late[0].continue_()
    expect(feng.page.locator("#items .saved")).to_be_visible()
    assert item().text == "先学习文件。"


def test_autosave_and_sign_in_dialog_wait_for_ime_composition_to_end(walker, house, record, item):
    feng = walker("feng").open(f"/meetings/{record}/minutes")
    sent = []
    feng.page.on("request", lambda request: sent.append(request.post_data or ""))
    feng.field("内容").click()
    type_chinese(feng.page, ("xuexi", "学习"))
    type_chinese(feng.page, ("wenjian", "文件"), pause=2.3)
    expect(feng.page.locator("#items .saved")).to_be_visible()
    assert item().text == "学习文件"
    assert not [each for each in sent if "xue" in each or "wen" in each]

    feng.end_session("feng")
    feng.field("内容").press("End")
    type_chinese(feng.page, ("taolun", "讨论"), pause=2.3)
    dialog = feng.page.get_by_role("dialog", name="请重新登录")
    expect(dialog).to_have_count(0)
    expect(dialog).to_be_visible()
    expect(feng.field("内容")).to_have_value("学习文件讨论")
    dialog.get_by_label("密码").dispatch_event("keydown", {"key": "Escape", "isComposing": True})  # gives up a word
    sign_in_again(feng.page)
    expect(feng.page.locator("#items .saved")).to_be_visible()
    expect(feng.field("内容")).to_be_focused()
    assert item().text == "学习文件讨论"


def test_partly_loaded_page_shows_a_warning_and_does_not_autosave(walker, record, item):
    def cut(route):
        response = route.fetch()
        route.fulfill(response=response, body=response.text().partition("<summary>填写发言")[0])

    feng = walker("feng")
    feng.page.route("**/minutes", cut)
    feng.open(f"/meetings/{record}/minutes")
    feng.sees("这一页没有收全")
    feng.fill("内容", "学习")
    feng.sees("请先复制写好的内容，刷新页面后再填")
    assert (feng.field("内容").input_value(), item().text) == ("学习", "")
