"""Drafts: typed text stays on the device until the server has it."""

import pytest
from playwright.sync_api import expect

from tests.calendar.helpers import bring_home
from tests.journeys.browser_user import PHONE
from tests.journeys.hands import type_chinese
from tests.journeys.quick_taps import comes_to_rest, opened, questions
from tests.meetings.helpers import committed, started
from tests.meetings.ready import ready
from tests.support.actions import confirm
from tests.support.days import ago
from xiqiao.meetings.attendance.models import AbsenceReason

FIELD = "您的意见或建议"
NONE = "xiqiao.drafts.mine().then(all => all.length === 0)"
LATE_READING = """moment => document.addEventListener(moment, () => {
  const source = document.querySelector('[hx-target="#days"]');
  sessionStorage.setItem('late', 'dropped');
  source.addEventListener('htmx:beforeRequest', () => sessionStorage.setItem('late', 'sent'));
  htmx.ajax('post', '/meetings/new', { source, event: new Event('input') });
}, { once: true })"""


def test_a_draft_is_offered_to_its_writer_until_it_is_submitted_or_discarded(walker):
    """The page is closed within a word; the words before it are kept."""
    feng = walker("feng", size=PHONE).open("/suggestions/new")
    feng.field(FIELD).click()
    type_chinese(feng.page, ("zidatai", "字太小"))
    method = feng.page.context.new_cdp_session(feng.page)
    method.send("Input.imeSetComposition", {"text": "kanbu", "selectionStart": 5, "selectionEnd": 5})
    feng.sees("草稿已存在本机")
    feng.page.close()
    feng.page = feng.context.new_page()
    feng.enter("mai").open("/suggestions/new")
    feng.comes_true(NONE)
    feng.sees_not("有一份未提交的草稿")
    feng.enter("feng").open("/suggestions/new")
    feng.sees("有一份未提交的草稿")
    expect(feng.field(FIELD)).to_have_value("")
    feng.press("恢复")
    expect(feng.field(FIELD)).to_have_value("字太小")
    feng.press("提交")
    feng.sees("已提交，党建办答复后会显示在这里。")

    feng.open("/suggestions/new")
    feng.comes_true(NONE)
    feng.fill(FIELD, "行距太窄")
    feng.sees("草稿已存在本机")
    feng.open("/")
    feng.sees("这台设备上有 1 份没有提交的草稿")  # its form may be gone by now
    feng.open("/leave")
    feng.sees("本机还有 1 份未提交的草稿")
    expect(feng.page.locator("#main").get_by_role("button", name="退出登录")).to_be_disabled()
    feng.step("asks")
    feng.page.get_by_label("丢弃这些草稿并退出").check()
    feng.press("退出登录")
    feng.arrives("登录")
    feng.enter("feng").open("/suggestions/new")
    feng.comes_true(NONE)


def test_form_with_validation_errors_does_not_offer_to_restore_the_text_just_submitted(walker):
    """The server returns name and phone in another spelling than typed. A draft restores radio buttons, too."""
    feng = walker("feng").open("/members/enrol/4")
    feng.fill("姓名", "李　明")
    feng.fill("手机", "138 0000 1014")
    feng.press("登记")
    feng.sees("请选择性别。")
    feng.sees("草稿已存在本机")
    feng.sees_not("有一份未提交的草稿")
    feng.page.locator("#main").get_by_text("女", exact=True).click()
    feng.comes_true("xiqiao.drafts.mine().then(all => JSON.stringify(all).includes('female'))")
    feng.open("/members/enrol/4").press("恢复")
    expect(feng.field("女")).to_be_checked()
    expect(feng.field("姓名")).to_have_value("李明")


def test_saving_attendance_leaves_no_draft_even_if_the_suggestions_change(walker, house):
    with house.app.app_context():
        earlier = ready("东一", day=ago(3))
        next(line for line in earlier.attendance if line.absence).absence = AbsenceReason.WORK_AWAY
        confirm(earlier)
        committed(earlier)
        bring_home()
        meeting_id = started("东一", day=ago(1)).id
    feng = walker("feng").open(f"/meetings/{meeting_id}/minutes")
    feng.sees("同上次")
    feng.page.locator("#attendance").get_by_text("何炳坤", exact=True).first.click()
    feng.sees("同上次：缺席 2 人")
    feng.page.get_by_role("group", name="何炳坤：").get_by_text("因病", exact=True).click()
    feng.press("缺席 1 人，其余 9 人到会")
    feng.waits_for(feng.page.locator("#attendance.done"))
    feng.comes_true(NONE)
    feng.page.wait_for_timeout(600)  # longer than the pause before a draft is written
    feng.open("/").comes_true(NONE)


def test_text_typed_during_submission_is_kept_when_the_form_is_rerendered(walker):
    feng = walker("feng").open("/members/enrol/4")
    held = []
    feng.page.route("**/members/enrol/4", lambda route: held.append(route), times=1)
    feng.fill("姓名", "李明")
    feng.press("登记")
    feng.fill("手机", "13800001014")
    held[0].continue_()
    feng.sees("请选择性别。")
    expect(feng.field("手机")).to_have_value("13800001014")
    feng.sees_not("有一份未提交的草稿")


def test_values_without_a_field_are_reported_and_stay_in_the_draft_until_discarded(walker):
    feng = walker("feng", size=PHONE).open("/members/enrol/4")
    has_rest = "xiqiao.drafts.mine().then(all => JSON.stringify(all[0].values).includes('旧栏目'))"
    feng.field("姓名").evaluate("field => field.after(xiqiao.make('input', { name: 'gone', value: '旧栏目' }))")
    feng.fill("姓名", "李明")
    feng.comes_true("xiqiao.drafts.mine().then(all => JSON.stringify(all).includes('李明'))")
    for _ in range(2):
        feng.open("/members/enrol/4").press("恢复")
        feng.sees("草稿有一部分没有恢复")
        expect(feng.field("姓名")).to_have_value("李明")
        feng.press("登记")
        feng.sees("请选择性别。")
        feng.sees("草稿有一部分没有恢复")
        feng.sees_not("有一份未提交的草稿")
        feng.comes_true(has_rest)
    feng.step("partly")
    feng.press("丢弃这部分")
    feng.sees_not("草稿有一部分没有恢复")
    feng.comes_true(f"{has_rest}.then(has => !has)")


def test_autosave_keeps_the_part_of_a_draft_that_was_not_restored(walker, house):
    feng = opened(walker, house, questions)
    feng.page.locator("#items textarea").first.evaluate("""field => {
      const name = field.form.dataset.draftKey, values = { [field.name]: ['散会。'], gone: ['旧栏目'] };
      return xiqiao.drafts.write({ key: xiqiao.drafts.key(name), name, at: Date.now(), values, labels: {} });
    }""")
    feng.page.reload()
    feng.press("恢复")
    feng.waits_for(feng.page.locator("#items .saved"))
    comes_to_rest(feng)
    feng.sees("草稿有一部分没有恢复")
    assert feng.page.evaluate("xiqiao.drafts.mine().then(all => all[0].values.gone)") == ["旧栏目"]
    feng.press("丢弃这部分")
    feng.comes_true(NONE)


def test_new_record_keeps_the_drafts_of_other_meetings(walker):
    def type_minutes(text):
        feng.page.locator("#text").fill(text)
        feng.comes_true(f"xiqiao.drafts.mine().then(all => JSON.stringify(all).includes('{text}'))")

    def begin(days_ago):
        feng.page.locator("#main").get_by_text("支部党员大会", exact=True).click()
        feng.page.locator("#day").fill(str(ago(days_ago)))
        feng.press("开始记录")
        feng.sees("修改原文")

    feng = walker("feng").open("/meetings/new")
    type_minutes("商量修路")
    for text in ("商量种树", "商量装灯", "商量种树"):  # the earlier draft of the sent text is dropped
        feng.open("/meetings/new").sees("有一份未提交的草稿")
        type_minutes(text)
    begin(40)
    for days_ago, text in ((41, "商量装灯"), (42, "商量修路")):
        feng.comes_true("xiqiao.drafts.mine().then(all => all[0].isWaiting)")
        feng.open("/meetings/new").sees("有一份未提交的草稿")
        type_minutes("打错了")
        feng.press("恢复")
        expect(feng.page.locator("#text")).to_have_value(text)
        begin(days_ago)
    feng.comes_true(NONE)


@pytest.mark.parametrize("moment", ["htmx:beforeSend", "xiqiao:leaving"])
def test_late_reading_of_the_text_does_not_take_the_messages_of_the_next_page(walker, moment):
    """The text is read after a pause in typing, which may end during the press or while the new record loads."""
    feng = walker("feng").open("/meetings/new")
    with feng.page.expect_response(lambda response: response.request.method == "POST"):
        feng.page.locator("#text").fill("商量修路")
    feng.waits_until_idle()
    feng.page.locator("#main").get_by_text("支部党员大会", exact=True).click()
    feng.page.locator("#day").fill(str(ago(40)))
    feng.page.evaluate(LATE_READING, moment)
    feng.press("开始记录")
    feng.sees("修改原文")
    assert feng.page.evaluate("sessionStorage.getItem('late')") == "dropped"
    feng.comes_true(NONE)
