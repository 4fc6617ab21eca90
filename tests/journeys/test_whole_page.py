"""Submitting or signing a record includes all text on its page."""

import re

import pytest
from playwright.sync_api import expect

from tests.journeys.hands import go_on
from tests.meetings.helpers import loaded
from tests.meetings.ready import ready
from xiqiao.core.db import db
from xiqiao.meetings.models import MeetingState

SENTENCE = "散会前通报了下月安排。"


@pytest.fixture
def record(house):
    with house.app.app_context():
        return ready("东一").id


@pytest.fixture
def stored(house, record):
    """Read the record from the database."""

    def ask(find):
        with house.app.app_context():
            return find(loaded(record))

    return ask


@pytest.fixture
def feng(walker, record):
    return walker("feng").open(f"/meetings/{record}/minutes")


def last_text(feng):
    return feng.page.locator("#items textarea[name$=text]").last


def texts(meeting):
    return [item.text for item in meeting.sitting.items]


def test_text_typed_just_before_printing_or_submitting_is_saved(feng, stored):
    for button, sentence in (("打印送签", SENTENCE), ("提交主持人确认", f"{SENTENCE}大家都同意。")):
        last_text(feng).fill(sentence)
        feng.page.locator("#next-step").get_by_text(button, exact=True).click()
        feng.page.wait_for_url(lambda url: "minutes" not in url)
        assert sentence in stored(texts), button
        feng.page.go_back()


def test_meeting_record_is_not_submitted_while_its_text_is_unsaved(feng, stored):
    """After it was saved, or if the response is lost, the page asks to press again."""
    feng.forgiven = ("ERR_FAILED", "htmx:")
    feng.page.route("**/items/*", lambda route: route.abort(), times=2)
    last_text(feng).fill(SENTENCE)
    feng.press("提交主持人确认")
    feng.sees("先处理好这几处")
    feng.sees("刚才没有办成，请再按一次“提交主持人确认”。")
    feng.look("stored-later")
    assert stored(lambda meeting: meeting.state) is MeetingState.DRAFT

    feng.on_a_slow_line()
    feng.page.route("**/items/*", lambda route: (route.fetch(), route.abort()), times=1)
    feng.page.route("**/confirmation/request", lambda route: (route.fetch(max_redirects=0), route.abort()), times=1)
    last_text(feng).fill(f"{SENTENCE}大家都同意。")
    feng.press("提交主持人确认")
    feng.sees("请稍后再按一次")
    assert f"{SENTENCE}大家都同意。" in stored(texts)
    feng.press("提交主持人确认")
    feng.sees("已提交，请")
    assert stored(lambda meeting: meeting.state) is MeetingState.AWAITING


def test_meeting_record_is_not_submitted_while_a_vote_or_task_is_unsaved(feng, stored):
    feng.page.locator("#voting summary").first.click()
    feng.page.get_by_text("有表决或选举").click()
    feng.follow("党员大会决议", within="#main")
    feng.fill("表决事项", "修缮党群服务站")
    feng.page.get_by_text("交办一项任务").click()
    feng.fill("任务", "把路量好")
    feng.press("提交主持人确认")
    left = feng.page.locator("[data-unsaved]")
    expect(left).to_contain_text("表决“修缮党群服务站”还没有保存")
    expect(left).to_contain_text("任务“把路量好”还没有保存")
    feng.step("unsaved")
    assert stored(lambda meeting: meeting.state) is MeetingState.DRAFT
    left.get_by_role("link", name="任务").click()
    expect(feng.field("任务")).to_be_focused()
    feng.fill("任务", "")
    feng.press("保存表决")
    feng.sees("表决方法：请选择表决方法。")
    feng.press("提交主持人确认")
    expect(left).to_have_text(re.compile("表决“修缮党群服务站”还没有保存$"))
    feng.page.locator("#new-vote").get_by_role("link", name="取消").click()

    # One that only the last sentence tells waits for an answer.
    last_text(feng).fill("讨论装两盏灯。举手表决，赞成1票，反对1票。")
    feng.press("提交主持人确认")
    feng.arrives("提交前核对")
    expect(feng.page.locator(".differs")).to_contain_text("赞成1票，反对1票")
    feng.step("vote-unanswered")
    assert stored(lambda meeting: (meeting.state, "赞成1票" in texts(meeting)[-1])) == (MeetingState.DRAFT, True)
    feng.press("记录无误")
    feng.sees("没有待核对的地方")
    feng.press("提交主持人确认")
    feng.sees("已提交")


def test_unresolved_edit_conflict_blocks_signing_the_record(feng, house, record, stored):
    with house.app.app_context():
        item = loaded(record).sitting.items[-1]
        item.text = "别人写的。"
        item.bump_version()
        db.session.commit()
    last_text(feng).fill(SENTENCE)
    feng.follow("登记纸质签字", within="#next-step")
    expect(feng.page.locator("[data-unsaved]")).to_contain_text("修缮党群服务站”还没有保存")
    go_on(last_text(feng), "再加几个字")
    expect(feng.page.locator("#items table").last).to_contain_text("再加几个字")
    assert stored(texts)[-1] == "别人写的。"
    feng.press("保存我的内容")
    expect(feng.page.locator("#items .saved")).to_be_visible()
    feng.follow("登记纸质签字", within="#next-step")
    feng.arrives("登记纸质签字")
    assert f"{SENTENCE}再加几个字" in stored(texts)
