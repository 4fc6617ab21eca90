"""`make pictures`: do the three jobs in a new demonstration, and photograph them for the READMEs."""

import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import time_machine
from playwright.sync_api import Browser, Page, sync_playwright

from tests.browser import chromium
from tests.clock import BROWSER_SCRIPT
from tests.ports import free_port
from xiqiao.config import ROOT

PHONE = {"width": 360, "height": 676}
DESKTOP = {"width": 1280, "height": 720}
#: A notice has its link only if phones can reach the server. The pictures open such links on the demo itself.
PUBLIC_URL = "https://huodong.example/"


@contextmanager
def demonstration() -> Iterator[str]:
    """Start the default demonstration in a temporary folder, and yield the address that it prints."""
    inherited = {name: value for name, value in os.environ.items() if name not in ("SIZE", "DEMO", "DATABASE_URL")}
    with tempfile.TemporaryDirectory() as folder:
        environment = inherited | {"XIQIAO_INSTANCE": folder, "HOST": "127.0.0.1", "PORT": str(free_port())}
        environment["XIQIAO_PUBLIC_URL"] = PUBLIC_URL
        command = [sys.executable, "-m", "xiqiao.launch"]
        with subprocess.Popen(command, cwd=ROOT, env=environment, stdout=subprocess.PIPE, encoding="utf-8") as launcher:
            try:
                yield next(line for line in launcher.stdout if "Demonstration ready" in line).split()[-1]
            finally:
                launcher.terminate()


def photograph(page: Page, file: Path, *, full_page: bool = False) -> None:
    page.wait_for_load_state("networkidle")
    page.screenshot(path=file, full_page=full_page)


@contextmanager
def behind_door(browser: Browser, address: str, role: str, viewport: dict[str, int] = PHONE) -> Iterator[Page]:
    """Yield the page that a door opens, without the demonstration's strip."""
    with browser.new_context(viewport=viewport, device_scale_factor=1.5, locale="zh-CN") as context:
        context.add_init_script(
            "addEventListener('DOMContentLoaded', () => document.querySelector('.doors-strip')?.remove())"
        )
        if time_machine.escape_hatch.is_travelling():  # within a test run
            context.add_init_script(BROWSER_SCRIPT)
        page = context.new_page()
        page.goto(address)
        page.get_by_role("button", name=role).click()
        page.wait_for_url(lambda url: "/sign-in" not in url)
        yield page


def press(page: Page, label: str) -> None:
    page.get_by_role("button", name=re.compile(f"^{label}")).click()


def open_next_notice(browser: Browser, address: str, phone: Page) -> None:
    """Sign the member out, let his phone remember his card, and open the link in the notice of his next event."""
    event_path = phone.locator("main a[href^='/calendar/events/']").first.get_attribute("href")
    with behind_door(browser, address, "Clerk:") as page:
        page.goto(f"{address}{event_path[1:]}/text")
        notice_url = re.search(rf"{PUBLIC_URL}p/\w+", page.content())[0]
        page.goto(f"{address}members/3/card")
        card_url = page.locator("#card-url").inner_text()
    phone.context.clear_cookies()
    phone.goto(card_url.replace(PUBLIC_URL, address))
    press(phone, "我是何炳坤，记住我")
    phone.get_by_text("这部手机不再记住我").wait_for(state="attached")
    phone.goto(notice_url.replace(PUBLIC_URL, address))


def take_pictures(browser: Browser, address: str, folder: Path) -> None:
    """Do each job behind its door, and save the pictures. Raises an error of Playwright if a job cannot be done."""
    with behind_door(browser, address, "Office:", DESKTOP) as page:
        photograph(page, folder / "stars.png", full_page=True)
    with behind_door(browser, address, "Judge:") as page:
        page.locator("b:visible", has_text="12 / 15").wait_for()
        photograph(page, folder / "sheet.png")
        for title in ("安全与卫生", "办实事成效", "亮身份"):
            page.locator("[data-card]:visible", has_text=title).locator("label").first.click()
        press(page, "提交")
        page.locator("[data-outcome]", has_text="今日评分已完成").wait_for()
    with behind_door(browser, address, "Clerk:") as page:
        press(page, "填入一份示例记录")
        page.locator("[name=kinds]:checked").wait_for(state="attached")
        press(page, "开始记录")
        page.get_by_role("button", name="都对").wait_for()
        page.reload()  # drops the flash message
        page.locator("#marked p", has_text="地点").evaluate("line => line.scrollIntoView()")
        page.locator("#marked").evaluate("text => text.scrollBy(0, -9)")  # the edge falls between two lines
        page.evaluate("scrollTo(0, document.querySelector('.site-header').offsetHeight)")
        photograph(page, folder / "record.png")
    with behind_door(browser, address, "Member:") as page:
        open_next_notice(browser, address, page)
        photograph(page, folder / "member.png")
        press(page, "参加")
        page.get_by_text("✓ 已回复参加").wait_for()


if __name__ == "__main__":
    with demonstration() as url, sync_playwright() as playwright:
        path = chromium() or sys.exit("没有 Chromium。Chromium is missing: apt-get install chromium")
        take_pictures(playwright.chromium.launch(executable_path=path, args=["--no-sandbox"]), url, ROOT / "docs")
