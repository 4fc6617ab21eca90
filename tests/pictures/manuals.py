"""Follow the opening steps of three Chinese manuals in the demonstration, and photograph each screen."""

import re
from pathlib import Path

from playwright.sync_api import Browser, Locator, Page

from tests.pictures.camera import Camera
from tests.pictures.demo import PUBLIC_URL, behind_door, press, wait_for_marks
from xiqiao.core.clock import today

#: The narrowest screen that gets the layout of a computer.
COMPUTER = {"width": 1024, "height": 720}
PHONE = {"width": 360, "height": 520}


def control(page: Page, label: str) -> Locator:
    """Return the first visible link, button or label whose text begins with these words."""
    controls = page.locator("main :is(a, button, summary, label, legend):visible")
    return controls.filter(has_text=re.compile(rf"^\s*{label}")).first


def _switch_to(page: Page, base_url: str, login: str) -> None:
    page.context.clear_cookies()
    page.goto(base_url)
    page.locator(f"button[value={login}]").evaluate("button => button.click()")  # it is in a fold
    page.wait_for_url(lambda url: "/sign-in" not in url)


def take_pictures(browser: Browser, base_url: str, folder: Path) -> None:
    """Save the pictures. Raises an error of Playwright if a step cannot be done."""
    camera = Camera(folder)
    for job in (_write_minutes, _plan_party_days, _hold_party_day, _begin_round, _finish_round):
        job(browser, base_url, camera)


def _write_minutes(browser: Browser, base_url: str, camera: Camera) -> None:
    with behind_door(browser, base_url, "Clerk:", COMPUTER) as page:
        page.goto(f"{base_url}meetings")
        camera.shoot("meetings-1", control(page, "记录会议"))
        control(page, "记录会议").click()
        press(page, "填入一份示例记录")
        page.get_by_role("button", name="填入一份示例记录").wait_for(state="detached")
        page.get_by_text("支部党员大会", exact=True).click()
        camera.shoot(
            "meetings-2", page.locator("[name=text]"), control(page, "支部党员大会"), control(page, "开始记录")
        )
        press(page, "开始记录")
        control(page, "都对").wait_for()
        page.reload()  # drops the flash message
        camera.shoot("meetings-3", page.locator(".ask.proposed a").first, control(page, "都对"))
        press(page, "都对")
        control(page, "都对").wait_for(state="detached")
        page.get_by_label("表决事项").fill("在村口加装路灯")
        camera.shoot("meetings-4", page.get_by_label("表决事项"), control(page, "记为党员大会决议"))
        press(page, "记为党员大会决议")
        page.get_by_text("计票依据").wait_for()
        press(page, "此外都没有")
        control(page, "此外都没有").wait_for(state="detached")
        camera.shoot("meetings-5", control(page, "提交主持人确认"), control(page, "打印送签"))
        press(page, "提交主持人确认")
        page.get_by_text("待温家兴确认").first.wait_for()

        page.set_viewport_size(PHONE)
        _switch_to(page, base_url, "wen")
        camera.shoot("meetings-6", control(page, "请确认会议记录"))
        control(page, "请确认会议记录").click()
        camera.shoot("meetings-7", control(page, "确认定稿"))


def _plan_party_days(browser: Browser, base_url: str, camera: Camera) -> None:
    with behind_door(browser, base_url, "Office:", COMPUTER) as page:
        page.goto(f"{base_url}calendar")
        camera.shoot("calendar-1", control(page, "管理活动"))
        control(page, "管理活动").click()
        control(page, "系列活动、").click()
        camera.shoot("calendar-2", page.get_by_role("link", name="系列活动", exact=True))
        page.get_by_role("link", name="系列活动", exact=True).click()
        camera.shoot("calendar-3", control(page, "安排系列活动"))
        control(page, "安排系列活动").click()
        control(page, "主题党日").click()
        starts, place = page.get_by_label("开始"), page.get_by_role("textbox", name="地点")
        starts.fill("14:30")
        place.fill("各支部党群服务站")
        camera.shoot(
            "calendar-4", control(page, "主题党日"), control(page, "每月某日"), starts, place, control(page, "预览日期")
        )
        press(page, "预览日期")
        camera.shoot("calendar-5", control(page, "确认日期并保存"))
        page.goto(f"{base_url}calendar/guides")
        camera.shoot("calendar-6", page.locator(".year-topics .control").first)


def _hold_party_day(browser: Browser, base_url: str, camera: Camera) -> None:
    with behind_door(browser, base_url, "Clerk:", PHONE) as page:
        page.goto(f"{base_url}calendar")
        party_day = page.locator("main a[href^='/calendar/events/']:visible", has_text="主题党日").first
        camera.shoot("calendar-7", party_day)
        party_day.click()
        camera.shoot("calendar-8", control(page, "复制通知"))
        event_url = page.url
        page.get_by_role("link", name=re.compile("^(粘贴接龙|代为回复)$")).click()
        camera.shoot("calendar-9", control(page, "核对接龙"), control(page, "复制提醒到微信"))
        page.goto(f"{event_url}/text")
        notice_url = re.search(rf"{PUBLIC_URL}p/\w+", page.content())[0]
        page.goto(f"{base_url}members/3/card")
        card_url = page.locator("#card-url").inner_text()
        _take_attendance(page, base_url, camera)
    with behind_door(browser, base_url, "Member:", PHONE) as page:
        page.context.clear_cookies()
        page.goto(card_url.replace(PUBLIC_URL, base_url))
        camera.shoot("calendar-11", control(page, "我是何炳坤，记住我"))
        press(page, "我是何炳坤，记住我")
        page.get_by_text("这部手机不再记住我").wait_for(state="attached")
        page.goto(notice_url.replace(PUBLIC_URL, base_url))
        camera.shoot("calendar-12", control(page, "参加"), control(page, "请假"))


def _take_attendance(page: Page, base_url: str, camera: Camera) -> None:
    """Publish a party day that began today, because arrivals cannot be entered earlier."""
    page.goto(f"{base_url}calendar/events/new")
    control(page, "主题党日").click()
    page.get_by_role("textbox", name="日期").fill(today().isoformat())
    page.get_by_label("开始").fill("00:00")
    page.get_by_role("textbox", name="地点").fill("东一党群服务站")
    press(page, "存为草稿")
    control(page, "(就在|发布)").wait_for()
    if control(page, "就在").is_visible():  # today is a holiday
        press(page, "就在")
    press(page, "发布")
    control(page, "登记到场").click()
    control(page, "全选").click()
    camera.shoot("calendar-10", control(page, "全选"), page.get_by_role("button", name="到场", exact=True))


def _begin_round(browser: Browser, base_url: str, camera: Camera) -> None:
    with behind_door(browser, base_url, "Office:", COMPUTER) as page:
        camera.shoot("appraisal-1", control(page, "发起评定"))
        control(page, "发起评定").click()
        camera.shoot("appraisal-2", control(page, "把考评表放到这里"))
        control(page, "党建主题园区考评表").click()
        page.get_by_label("没有账号的评委，第 1 名").first.fill("杜春晖")
        start = page.get_by_role("button", name="开始评分")
        stations = page.locator("fieldset[data-of=站点]").first
        stars = page.locator(".rule-summary").first
        camera.shoot("appraisal-3", control(page, "考评表预览"), stations, control(page, "添加评委"), stars, start)
        press(page, "开始评分")
        camera.shoot("appraisal-4", control(page, "制发评委条"))


def _finish_round(browser: Browser, base_url: str, camera: Camera) -> None:
    with behind_door(browser, base_url, "Office:", COMPUTER) as page:
        page.goto(f"{base_url}rounds")
        round_url = base_url + page.locator("main a", has_text="补评").first.get_attribute("href")[1:]
        _switch_to(page, base_url, "lin")
        page.goto(f"{base_url}rules/appraisal.scores_outside")
        control(page, "修改").click()
        page.locator("label").get_by_text("是", exact=True).click()
        for label, text in (("依据", "星级评定工作方案"), ("修改原因", "评委到村里评分")):
            page.get_by_role("textbox", name=label).fill(text)
        press(page, "预览改动")
        press(page, "确认保存")
        page.get_by_text("已保存").wait_for()
    with behind_door(browser, base_url, "Judge:", PHONE) as page:
        page.goto(f"{round_url}/judge-slips/own")  # only a judge's own slip has its URL as a link
        press(page, "制发")
        slip_url = control(page, "在这部手机上打开").get_attribute("href")
        page.context.clear_cookies()
        page.goto(slip_url.replace(PUBLIC_URL, base_url))
        camera.shoot("appraisal-7", control(page, "开始评分"))
    with behind_door(browser, base_url, "Judge:", PHONE) as page:
        wait_for_marks(page)
        control(page, "站点").click()
        station = page.locator("main a:visible", has_text="东四").first
        camera.shoot("appraisal-8", control(page, "下载评分表"), station)
        station.click()
        for title in ("安全与卫生", "办实事成效", "亮身份"):
            choice = page.locator("[data-card]:visible", has_text=title).locator("label").first
            choice.click()
        camera.shoot("appraisal-9", choice, page.get_by_role("button", name="提交"))
        press(page, "提交")
        page.locator("[data-outcome]", has_text="今日评分已完成").wait_for()
    with behind_door(browser, base_url, "Office:", COMPUTER) as page:
        page.goto(round_url)
        camera.shoot("appraisal-5", control(page, "结束评分并计算星级"))
        press(page, "结束评分并计算星级")
        camera.shoot("appraisal-6", control(page, "打印签字表"), control(page, "确认已签字"))
