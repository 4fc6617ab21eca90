"""Calendar: typing a day, turning the months, and the way to the group chat and back."""

from datetime import timedelta

from playwright.sync_api import expect

from tests.calendar.answers import excuse
from tests.calendar.helpers import at, bring_home, loaded, published
from tests.journeys.hands import type_chinese
from tests.members.people import enrol
from tests.support.actions import cancel_event
from xiqiao.calendar.replies.participants import expected_people
from xiqiao.core.clock import today
from xiqiao.core.db import db

SOON = today() + timedelta(days=12)


def test_date_field_keeps_half_typed_text_when_its_calendar_is_refreshed(walker):
    feng, late = walker("feng").open("/calendar/events/new"), []
    day, turn = feng.page.locator("#day"), feng.page.locator("#day-turn-1")
    feng.page.route("**/*starts=*", lambda route: late.append(route), times=1)
    feng.fill("开始", "14:30")
    day.press("Control+A")
    type_chinese(feng.page, (f"{SOON.month}yue", f"{SOON.month}月"))
    with feng.page.expect_response("**/*starts=*"):
        late[0].continue_()
    type_chinese(feng.page, (f"{SOON.day}ri", f"{SOON.day}日"))
    expect(day).to_have_value(f"{SOON.month}月{SOON.day}日")
    day.press("Tab")
    expect(feng.page.locator("[name=day-was]")).to_have_value(SOON.isoformat())
    expect(turn).to_be_focused()


def test_month_navigation_works_and_cancelled_events_are_struck_out(walker, house):
    with house.app.app_context():
        event = published("西樵镇", SOON, ends_at=at(SOON + timedelta(days=2)), title="防汛行动")
        cancel_event(event, "台风")
        db.session.commit()
    here, next_month = (f"{day.year}年{day.month}月" for day in (SOON, SOON.replace(day=1) + timedelta(days=31)))
    hebo = walker("hebo").open(f"/calendar/month/{SOON.year}/{SOON.month}?scope=town")
    bar = hebo.page.locator(".bar a", has_text="防汛行动").first
    for medium in ("print", "screen"):
        hebo.page.emulate_media(media=medium)
        expect(bar).to_have_css("text-decoration-line", "line-through")
    hebo.follow("下个月")
    hebo.arrives(next_month)
    hebo.page.go_back()
    hebo.arrives(here)


def test_event_notice_can_be_saved_as_a_picture_and_replies_can_be_pasted_from_a_chat(walker, house):
    with house.app.app_context():
        key = published("东一", SOON, title="走访老党员", wants_reply=True).id
        names = [member.name for member in expected_people(loaded(key))]
    feng = walker("feng", size="360x740").open(f"/calendar/events/{key}")
    feng.follow("通知和海报")
    feng.arrives("活动通知")
    feng.press("保存为图片")
    expect(feng.page.locator("#picture img")).to_have_js_property("naturalWidth", 750)
    chain = feng.page.locator("#text").inner_text() + "".join(
        f"{name}\n{number}. " for number, name in enumerate(names, 2)
    )
    feng.follow("粘贴接龙")
    feng.arrives("回复和签到")
    feng.field("粘贴接龙").fill(chain)
    feng.press("核对接龙")
    feng.arrives("核对接龙")
    feng.step("chain")
    feng.press("登记回复")
    feng.sees(f"已登记 {len(names)} 人的回复。")
    feng.open(f"/calendar/month/{SOON.year}/{SOON.month}/text").press("保存为图片")
    expect(feng.page.locator("#picture img")).to_have_js_property("naturalWidth", 750)


def test_arrivals_of_a_branch_of_thirty_are_recorded_in_three_taps(walker, house):
    with house.app.app_context():
        for given_name in "甲乙丙丁戊己庚辛壬癸子丑寅卯辰巳午未申酉":
            enrol(f"陆{given_name}", short="东一")
        bring_home()
        event = published("东一", today(), starts="0:00", ends="23:59", wants_reply=True)
        excuse(event, "何炳坤", "去医院复查", is_copied=True)
        excuse(event, "郭美玲", "在深圳上班", is_copied=True)
        key = event.id
        db.session.commit()
    feng = walker("feng", size="360x740").open(f"/calendar/events/{key}")
    feng.follow("登记到场")
    feng.page.get_by_label("全选").check()
    feng.step("door")
    feng.press("到场")
    feng.sees("已登记 28 人到场。")
    feng.press("开始记录")
    feng.sees("其余 28 人到会")
    feng.page.get_by_role("button", name="都对").click()
    feng.sees("实到 28 人，缺席 2 人")


def test_back_shows_the_month_of_the_url_or_the_failure(walker):
    hebo = walker("hebo").open("/calendar/month/2027/1")
    hebo.forgiven = ("502",)
    main = hebo.page.locator("#main")

    def forth_and_back():
        hebo.page.locator("a.turn-to").last.click()
        expect(main).to_contain_text("2027年2月")
        with hebo.page.expect_event("load"):
            hebo.page.evaluate("history.back()")

    forth_and_back()
    expect(main).to_contain_text("2027年1月")
    hebo.page.route("**/2027/1", lambda route: route.fulfill(status=502, body="Bad Gateway", content_type="text/html"))
    forth_and_back()
    hebo.sees("Bad Gateway")
