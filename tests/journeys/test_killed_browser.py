"""kill -9 of the browser in the middle of a sentence: at most what was typed in the last two seconds is lost."""

import time
from contextlib import contextmanager

import psutil
from playwright.sync_api import Error, expect
from sqlalchemy import select

from tests.clock import BROWSER_SCRIPT
from tests.journeys.browser_user import PATIENCE_MS, let_in
from tests.journeys.helpers import ARGUMENTS
from tests.meetings.helpers import started
from tests.support.browser import chromium
from xiqiao.meetings.models import AgendaItem

SAVED, TYPED, LAST = "会议学习了公报。", "大家讨论了修路的事，同意先修村口一段。", "散会前"


@contextmanager
def own_browser(browser, house, profile):
    """A browser process of its own whose profile stays on the disk, as on a clerk's computer."""
    context = browser.browser_type.launch_persistent_context(
        profile, executable_path=chromium(), args=ARGUMENTS, base_url=house.url, locale="zh-CN"
    )
    context.add_init_script(BROWSER_SCRIPT)
    context.set_default_timeout(PATIENCE_MS)
    let_in(context, house, "feng")  # whoever comes back after that signs in anew
    try:
        yield context.pages[0]
    finally:
        try:
            context.close()
        except Error:
            assert not processes_of(profile), "it was killed"


def processes_of(profile):
    return [
        each
        for each in psutil.process_iter(["cmdline"])
        if f"--user-data-dir={profile}" in (each.info["cmdline"] or ())
    ]


def kill(profile):
    """Kill all processes of the browser at once, as a power failure does."""
    main = next(each for each in processes_of(profile) if not any("--type=" in word for word in each.cmdline()))
    for process in [main, *main.children(recursive=True)]:
        process.kill()


def test_a_killed_browser_loses_two_seconds_of_typing_at_most(browser, house, tmp_path):
    with house.app.app_context():
        meeting_id = started("东一", headings=["学习"]).id
    profile = tmp_path / "profile"
    with own_browser(browser, house, profile) as page:
        page.goto(f"/meetings/{meeting_id}/minutes")
        text = page.locator("#items textarea").first
        text.fill(SAVED)
        expect(page.locator("#items .saved")).to_be_visible()
        text.press("End")
        text.press_sequentially(TYPED)
        time.sleep(2)
        text.press_sequentially(LAST)
        kill(profile)
    (stored,) = house.ask(select(AgendaItem.text))
    assert stored.startswith(SAVED)
    with own_browser(browser, house, profile) as page:
        page.goto(f"/meetings/{meeting_id}/minutes")
        text = page.locator("#items textarea").first
        if TYPED not in text.input_value():  # the last save was still under way: what is kept here is offered
            page.get_by_role("button", name="恢复").click()
        assert text.input_value().startswith(SAVED + TYPED)
        assert (SAVED + TYPED + LAST).startswith(text.input_value())
