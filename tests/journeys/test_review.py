"""A pasted 组织生活会 with its grades, entered with the keyboard alone."""

from playwright.sync_api import expect
from sqlalchemy import select

from tests.meetings.editor import review
from tests.meetings.editor.clerk import Clerk
from tests.support.visitor import Visitor
from xiqiao.meetings.attendance.models import Attendance, Presence
from xiqiao.meetings.votes.models import Assessment, Grade

MOST_TABS = 120


def reach(person, control, key="Enter"):
    """Go to a control with Tab, and press a key on it."""
    person.waits_until_idle()
    expect(control).to_be_attached()
    for _ in range(MOST_TABS):
        if control.evaluate("control => control === document.activeElement"):
            return person.page.keyboard.press(key)
        person.page.keyboard.press("Tab")
    raise AssertionError(f"Tab does not reach {control}")


def test_review_is_recorded_without_a_mouse(walker, house):
    visitor = Visitor(house.app)
    visitor.sign_in_as("feng")
    Clerk(visitor, "/meetings/new").paste(review.TEXT).tick("组织生活会", "民主评议党员").press("开始记录")
    feng = walker("feng").open("/meetings/1/minutes")
    page = feng.page
    feng.step("proposed")
    reach(feng, page.get_by_role("button", name="都对"))
    expect(page.locator("#attendance")).to_be_focused()
    reach(feng, page.locator("summary", has_text="勾选线上参加的人"))
    reach(feng, page.get_by_label("罗耀祥 线上"), "Space")
    feng.sees("缺席 2 人，线上 2 人，其余 6 人到会")
    reach(feng, page.get_by_label("何炳坤 线上"), "Space")
    reach(feng, page.get_by_role("checkbox", name="罗耀祥 外出务工"), "Space")
    feng.step("attendance")
    reach(feng, page.get_by_role("button", name="缺席 3 人，线上 2 人，其余 5 人到会"))
    feng.waits_for(page.locator("#attendance.done"))
    reach(feng, page.get_by_role("link", name="登记民主测评"))
    feng.sees("保存，其余 2 人合格")
    reach(feng, page.locator("#grade-1 summary"))
    reach(feng, page.locator("#grade-1").get_by_label("郭美玲"), "Space")
    expect(page.locator("#grade-3").get_by_label("郭美玲")).not_to_be_checked()
    reach(feng, page.locator("#grade-2").get_by_label("关树根"), "Space")
    feng.step("grades")
    reach(feng, page.get_by_role("button", name="保存，其余 3 人合格"))
    feng.waits_for(page.locator("#assessments.done"))
    reach(feng, page.locator("#ask-votes").get_by_role("button", name="没有表决"))
    feng.waits_for(page.locator("#ask-votes.done"))
    feng.step("answered")
    reach(feng, page.get_by_role("button", name="提交主持人确认"))
    feng.sees("待温家兴确认")
    assert set(house.ask(select(Attendance.name).filter_by(presence=Presence.ONLINE))) == {"何炳坤", "黄国权"}
    assert len(house.ask(select(Assessment.name).filter_by(grade=Grade.EXCELLENT))) == 4
