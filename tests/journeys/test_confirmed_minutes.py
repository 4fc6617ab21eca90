"""A clerk confirms pasted minutes. Each press, paste and typed field counts as a click."""

from flask_login import login_user
from playwright.sync_api import expect
from sqlalchemy import select

from tests.journeys.browser_user import PHONE
from tests.meetings.editor.clerk import minutes
from tests.members.people import appoint
from tests.support.cast import account, member, unit
from xiqiao.core.db import db
from xiqiao.demo.story.sample_minutes import sample_minutes
from xiqiao.meetings.attendance.models import AbsenceReason, Attendance, Presence
from xiqiao.meetings.models import Meeting, Task
from xiqiao.members.models import PostKind


def begin(clerk, text, kind):
    """Go from the dashboard to the questions, in four clicks."""
    clerk.open("/").follow("记录会议", within="#main")
    clerk.arrives("记录会议")
    clerk.field("原文").fill(text)
    clerk.page.get_by_text(kind, exact=True).click()
    expect(clerk.page.locator(".day-words")).to_contain_text("年")
    expect(clerk.page.locator("#group")).to_be_hidden()
    clerk.step("pasted")
    clerk.press("开始记录")
    clerk.arrives(kind)
    clerk.step("summary")
    return clerk


def press(clerk, *names):
    for name in names:
        button = clerk.page.get_by_role("button", name=name).first.element_handle()
        button.click()
        button.wait_for_element_state("hidden")


def test_committee_meeting_with_three_tasks_takes_seventeen_clicks(walker, house):
    with house.app.app_context():
        for name in ("冯月好", "黄国权"):
            appoint(member(name), PostKind.COMMITTEE_MEMBER)
        db.session.commit()
    feng = begin(walker("feng"), minutes("committee"), "支委会")
    press(feng, "都对，记入这 4 项")
    feng.step("confirmed")
    feng.page.get_by_role("group", name="黄国权：").get_by_text("因事", exact=True).click()
    press(feng, "原文的 3 个标题", "驻村第一书记 顾晓峰")
    feng.fill("表决事项", "确定林小雨为入党积极分子")
    press(feng, "记为支部委员会决定", "记入任务", "交给冯月好", "交给罗耀祥", "此外都没有")
    feng.step("ready")
    feng.press("提交主持人确认")
    feng.press("记录无误")
    feng.sees("没有待核对的地方")
    feng.press("提交主持人确认")
    feng.sees("待温家兴确认")
    assert house.ask(select(Task.owner_name).order_by(Task.id)) == ["李丽华", "冯月好", "罗耀祥"]
    assert house.ask(select(Attendance.absence).filter_by(presence=Presence.ABSENT)) == [AbsenceReason.PERSONAL]


def test_sample_minutes_take_ten_clicks_on_a_phone(walker, house):
    with house.app.test_request_context():
        login_user(account("feng"))
        text = sample_minutes(unit("东一"))
    feng = begin(walker("feng", size=PHONE), text, "支部党员大会")
    press(feng, "都对，记入这 4 项")
    feng.fill("表决事项", "加装路灯")
    press(feng, "记为党员大会决议", "记入任务", "此外都没有")
    feng.press("提交主持人确认")
    feng.sees("待温家兴确认")


def test_summary_follows_an_autosave_that_had_to_be_repeated(walker):
    feng = begin(walker("feng"), minutes("text-corrected"), "支部党员大会")
    feng.follow("修改 地点")
    feng.sees("原文写明的 1 项")
    feng.forgiven = ("503",)
    busy = {"status": 503, "body": "<p>没有保存</p>", "headers": {"HX-Retarget": "#notices", "X-Xiqiao": "1"}}
    feng.page.route("**/items/*", lambda route: route.fulfill(**busy), times=1)
    feng.page.get_by_text("修改原文").click()
    feng.page.locator("#item1-text").fill("地点：村部\n主持人：罗耀祥\n一、何炳坤于月底前报镇里。")
    expect(feng.page.locator(".proposed .value b")).to_have_text(["罗耀祥"])
    expect(feng.page.locator("#notices")).to_be_empty()
    feng.sees("勾选缺席的人")
    feng.sees("交给何炳坤")


def test_press_does_not_confirm_a_summary_that_its_own_autosave_changed(walker, house):
    feng = begin(walker("feng"), minutes("day-in-title"), "支部党员大会")
    feng.page.get_by_text("修改原文").click()
    feng.page.locator("#item1-text").evaluate("""text => {
      text.value = text.value.replace('温家兴', '罗耀祥');
      text.dispatchEvent(new Event('input', {bubbles: true}));
      const button = document.querySelector('#stated .primary');
      button.focus();
      button.click();
    }""")
    expect(feng.page.locator("#stated-chair")).to_contain_text("罗耀祥")
    expect(feng.page.locator("#notices")).to_contain_text("这几项都没有记入")  # a refusal cancels waiting presses
    press(feng, "都没有")
    assert house.ask(select(Meeting.chair_name)) == [""]
