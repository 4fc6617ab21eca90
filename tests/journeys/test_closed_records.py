"""Records with criticism: printing a list of them, and confirming grades on a phone."""

from playwright.sync_api import expect

from tests.journeys.browser_user import PHONE
from tests.meetings.editor.helpers import answered, begun
from tests.meetings.helpers import started
from tests.support.visitor import Visitor


def test_ticking_all_records_leaves_criticism_unticked(house, walker):
    with house.app.app_context():
        for kind in ("life_meeting", "members_meeting"):
            started(kinds=(kind,))
    feng = walker("feng").open("/meetings")
    feng.page.locator("[name=chosen]").first.check()
    feng.page.get_by_label("全选").check()
    feng.sees("已选 2 项")
    expect(feng.page.get_by_label("连同批评意见打印")).not_to_be_checked()


def test_chair_sees_the_grades_whole_on_a_phone(house, walker):
    def visitor(login):
        person = Visitor(house.app)
        person.sign_in_as(login)
        return person

    feng = answered(begun(visitor, kind="民主评议党员")).press("没有表决")
    feng.visitor.fill_in("/meetings/1/assessments", others="y")
    feng.open("/meetings/1/minutes").press("提交主持人确认")
    wen = walker("wen", size=PHONE).open("/meetings/1/confirmation")
    grades = wen.page.locator(".table-scroll", has_text="合格")
    assert grades.evaluate("box => box.scrollWidth <= box.clientWidth")
