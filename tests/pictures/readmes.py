"""Do the three jobs in the demonstration, and photograph them for the READMEs."""

import re
from pathlib import Path

from playwright.sync_api import Browser, Page

from tests.pictures.demo import DESKTOP, PUBLIC_URL, behind_door, press, wait_for_marks


def photograph(page: Page, file: Path, *, full_page: bool = False) -> None:
    page.wait_for_load_state("networkidle")
    page.screenshot(path=file, full_page=full_page)


def open_next_notice(browser: Browser, base_url: str, phone: Page) -> None:
    """Sign the member out, let his phone remember his card, and open the link in the notice of his next event."""
    event_path = phone.locator("main a[href^='/calendar/events/']").first.get_attribute("href")
    with behind_door(browser, base_url, "Clerk:") as page:
        page.goto(f"{base_url}{event_path[1:]}/text")
        notice_url = re.search(rf"{PUBLIC_URL}p/\w+", page.content())[0]
        page.goto(f"{base_url}members/3/card")
        card_url = page.locator("#card-url").inner_text()
    phone.context.clear_cookies()
    phone.goto(card_url.replace(PUBLIC_URL, base_url))
    press(phone, "我是何炳坤，记住我")
    phone.get_by_text("这部手机不再记住我").wait_for(state="attached")
    phone.goto(notice_url.replace(PUBLIC_URL, base_url))


def take_pictures(browser: Browser, base_url: str, folder: Path) -> None:
    """Do each job behind its door, and save the pictures. Raises an error of Playwright if a job cannot be done."""
    with behind_door(browser, base_url, "Office:", DESKTOP) as page:
        photograph(page, folder / "stars.png", full_page=True)
    with behind_door(browser, base_url, "Judge:") as page:
        wait_for_marks(page)
        photograph(page, folder / "sheet.png")
        for title in ("安全与卫生", "办实事成效", "亮身份"):
            page.locator("[data-card]:visible", has_text=title).locator("label").first.click()
        press(page, "提交")
        page.locator("[data-outcome]", has_text="今日评分已完成").wait_for()
    with behind_door(browser, base_url, "Clerk:") as page:
        press(page, "填入一份示例记录")
        page.get_by_role("button", name="填入一份示例记录").wait_for(state="detached")
        page.get_by_text("支部党员大会", exact=True).click()
        press(page, "开始记录")
        page.get_by_role("button", name="都对").wait_for()
        page.reload()  # drops the flash message
        page.locator("#marked p", has_text="地点").evaluate("line => line.scrollIntoView()")
        page.locator("#marked").evaluate("text => text.scrollBy(0, -9)")  # the edge falls between two lines
        above_tabs = "button => scrollBy(0, button.getBoundingClientRect().bottom - innerHeight + 80)"
        page.get_by_role("button", name="都对").evaluate(above_tabs)
        photograph(page, folder / "record.png")
    with behind_door(browser, base_url, "Member:") as page:
        open_next_notice(browser, base_url, page)
        photograph(page, folder / "member.png")
        press(page, "参加")
        page.get_by_text("✓ 已回复参加").wait_for()
