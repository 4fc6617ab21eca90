"""A judge's phone with the station's application on it, and after her paper sheet was typed."""

import pytest
from playwright.sync_api import expect

from tests.appraisal.applications import applying, fill
from tests.appraisal.briefings import FILE_NAME, ITEM_NOTE, NOTE, REASON, add_application, two_rounds
from tests.appraisal.papers import copied
from tests.appraisal.results.helpers import sheet_of
from tests.appraisal.rounds.helpers import loaded, loaded_station, office, recused, scoring
from tests.journeys.browser_user import PHONE
from tests.journeys.judging import card, line, prepare, tap
from tests.support.database import InDatabase
from xiqiao.appraisal.panel.slips import code_of, issue_slip, valid_slip, void_slip
from xiqiao.appraisal.rounds.actions import resume_round, stop_round
from xiqiao.appraisal.sheets.submissions import reopen_sheet

REFRESH = "window.dispatchEvent(new Event('online'))"


@pytest.fixture
def stored(house):
    return InDatabase(house.app)


@pytest.fixture
def phone(walker):
    user = walker(size=PHONE, has_touch=True, is_mobile=True)
    user.forgiven = ("net::ERR_",)
    return user


def open_first_sheet(phone):
    phone.sees("站的评分表已下载")
    phone.page.get_by_role("link", name="东一服务站").click()
    phone.arrives("东一服务站")


def scan_new_slip(phone, stored):
    with stored:
        round_ = loaded(2)
        issue_slip(round_.judges[3], **office())
        code = code_of(valid_slip(round_.judges[3]))
    phone.open(f"/judge-slips/{code}").press("开始评分")
    open_first_sheet(phone)


def unfolded_words(phone):
    phone.page.locator(".briefing").evaluate_all("folds => folds.forEach(fold => { fold.open = true; })")
    text = phone.page.inner_text("#main")
    return [word for word in (NOTE, ITEM_NOTE, FILE_NAME, REASON) if word in text]


def test_folds_open_offline_hardly_lengthen_the_sheet_and_follow_a_recusal(phone, house, stored):
    prepare(house.app)
    open_first_sheet(phone.enter("gu").open("/sheets/day"))
    sheet = phone.page.locator("[data-cards]")
    height = sheet.bounding_box()["height"]
    stored(lambda: add_application(1))
    phone.page.evaluate(REFRESH)
    phone.sees("申报说明和材料")
    assert sheet.bounding_box()["height"] <= height * 1.06
    with phone.without_network():
        phone.open("about:blank").open("/sheets/day#s1").arrives("东一服务站")
        tap(phone, "站点标识", "不扣")
        line(phone, "待上传 1")
        card(phone, "站点标识").locator(".rule").click()
        phone.sees(ITEM_NOTE)
        card(phone, "站点标识").get_by_text(FILE_NAME).click(force=True)
        expect(card(phone, "站点标识").get_by_text("连着内网才能打开")).to_be_in_viewport()
        assert len(phone.context.pages) == 1
        phone.step("unfolded")
        with stored:
            station = loaded_station(1)
            recused(loaded(1), station, "gu")
    phone.sees_not(ITEM_NOTE)
    phone.sees("门牌规范醒目")


@pytest.mark.parametrize("status", [401, 403])
def test_refused_phone_hides_the_words_and_keeps_its_sheets_and_marks(status, phone, stored):
    stored(two_rounds)
    scan_new_slip(phone, stored)
    assert len(unfolded_words(phone)) == 4
    with phone.without_network():
        tap(phone, "功能设置", "不扣")
        line(phone, "待上传 1")
        with stored:
            round_ = loaded(2)
            if status == 401:
                void_slip(round_.judges[3], "丢失", **office())
            else:
                stop_round(round_, "改期", version=round_.version, **office())
    expect(phone.page.get_by_text(REASON)).to_be_hidden()
    assert not unfolded_words(phone)
    with phone.without_network():
        phone.open("about:blank").open("/sheets/day#s4")
        line(phone, "待上传 1")
        assert not unfolded_words(phone)
        phone.open("about:blank")
    if status == 403:
        stored(lambda: resume_round(loaded(2), version=loaded(2).version, **office()))
    scan_new_slip(phone, stored)
    line(phone, "已保存")
    expect(phone.page.locator("[data-done]:visible")).to_have_text("1")
    assert len(unfolded_words(phone)) == 4


def test_late_phone_says_that_the_typed_paper_counts(phone, stored):
    stored(scoring)
    open_first_sheet(phone.enter("judge-b").open("/sheets/day"))
    with phone.without_network():
        tap(phone, "无障碍", "C")
        line(phone, "待上传 1")
        for clerk in ("lin", "zhou"):
            with stored:
                copied(loaded_station(1), "judge-b", clerk, {"3": "16"})
    expect(phone.page.locator("[data-settle-here]")).to_contain_text("以纸上的为准：76 / 90 分")
    phone.step("paper")
    expect(phone.page.get_by_role("button", name="修改评分")).to_have_count(0)
    phone.press("放弃这些评分")
    expect(phone.page.locator("[data-settle-here]")).to_be_empty()
    expect(phone.page.locator("[data-outcome]")).to_contain_text("76 / 90 分以纸质评分表为准")
    expect(phone.page.get_by_role("button", name="修改评分")).to_have_count(0)


def test_phone_names_the_paper_when_it_conflicts_with_a_returned_sheet(phone, stored):
    stored(scoring)
    open_first_sheet(phone.enter("judge-b").open("/sheets/day"))
    with phone.without_network():
        tap(phone, "无障碍", "C")
        line(phone, "待上传 1")
        phone.follow("站点")
        for clerk in ("lin", "zhou"):
            with stored:
                copied(loaded_station(1), "judge-b", clerk)
        stored(lambda: reopen_sheet(sheet_of(loaded_station(1), "judge-b"), "请再看", **office("judge-a")))
    phone.sees("和您签字的纸质评分表不一样")
    phone.sees("纸上：A")


def test_finished_application_is_sent_from_the_first_screen(phone, stored):
    with stored:
        round_, (station,) = applying("东一", briefs_judges=True)
        fill(station, round_, dict.fromkeys("12345", "10"))
    phone.enter("feng").open("/stations/1/self-marks").press("保存")
    phone.sees("自评都填好了")
    button = phone.page.get_by_role("button", name="提交申报").first
    expect(button).to_be_in_viewport(ratio=1)
    phone.step("ready")
    button.click()
    phone.sees("东一服务站：待村审核")
