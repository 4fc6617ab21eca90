"""Pages that stay open or come back with Back, and errors inside folds."""

from datetime import timedelta

from playwright.sync_api import expect
from sqlalchemy import select

from tests.calendar.helpers import week_without_holiday
from tests.files.samples import pdf, photograph
from tests.journeys import quick_taps as places
from tests.journeys.quick_taps import choose, opened
from xiqiao.calendar.models import Event, EventState
from xiqiao.meetings.models import RecordFile

DAY = week_without_holiday(10)
TITLE = "学习新党章"


def test_clerk_alone_plans_edits_publishes_moves_and_cancels_without_a_refusal(walker, house):
    feng = walker("feng", size="360x740").open("/calendar/events/new")
    statuses = []
    feng.page.on("response", lambda response: statuses.append(response.status))

    def go_back(*headings):
        for heading in headings:
            feng.page.go_back()
            feng.arrives(heading)

    feng.page.locator("#kinds").get_by_text("党课", exact=True).click()
    for label, text in (("名称", TITLE), ("开始", "14:30")):
        feng.fill(label, text)
    feng.press("存为草稿")
    feng.arrives(TITLE)
    feng.follow("修改")
    feng.arrives("修改活动")
    feng.page.locator("#place_words").fill("祠堂")
    feng.press("保存")
    feng.arrives(TITLE)
    go_back("修改活动", TITLE)
    feng.page.locator("#file").set_input_files({"name": "方案.pdf", "mimeType": "application/pdf", "buffer": pdf()})
    expect(feng.page.locator("a", has_text="方案.pdf")).to_be_attached()
    feng.press("发布")
    feng.sees("已发布。")

    feng.follow("改期")
    feng.arrives("改期")
    feng.page.locator("#day").fill(str(DAY + timedelta(5)))
    feng.fill("原因", "台风")
    feng.press("改期")
    feng.sees("已改期。")
    go_back("改期", TITLE)
    feng.page.get_by_text("更多操作").click()
    feng.follow("取消活动")
    feng.arrives("取消活动")
    feng.fill("原因", "停电")
    feng.press("取消这次活动")
    feng.sees("已取消。")
    assert house.ask(select(Event.state).filter_by(title=TITLE)) == [EventState.CANCELLED]
    assert not {409, 422}.intersection(statuses)


def test_error_opens_a_fold_that_the_server_sent_closed(walker):
    def close_folds(route):
        response = route.fetch()
        route.fulfill(response=response, body=response.text().replace("<details open", "<details"))

    feng = walker("feng", size="360x740").open("/calendar/series/new")
    feng.page.route("**/calendar/series/new*", close_folds)
    feng.page.locator("summary", has_text="联系人").click()
    feng.page.locator("#contact_phone").fill("1380000123")
    feng.press("预览日期")
    feng.waits_for(feng.page.locator("#contact_phone-error"))
    expect(feng.page.locator("#invitees")).to_be_hidden()
    feng.page.locator(".summary a[href='#contact_phone']").click()
    expect(feng.page.locator("#contact_phone")).to_be_focused()


def test_captions_from_two_devices_both_stay_after_an_upload(walker, house):
    def write(clerk, number, caption):
        clerk.page.locator(f"#words-{number}").fill(caption)
        clerk.page.keyboard.press("Enter")
        clerk.waits_for(clerk.page.locator("#photographs-answer .saved"))

    phone = opened(walker, house, places.photographs)
    write(walker("feng").open(phone.page.url), 1, "会场")
    choose(phone, "#photo", {"name": "乙.jpg", "mimeType": "image/jpeg", "buffer": photograph("green")})
    phone.waits_for(phone.page.locator("#words-2"))
    for caption in ("签到表", ""):
        write(phone, 2, caption)
        assert house.ask(select(RecordFile.words).order_by(RecordFile.id)) == ["会场", caption]
