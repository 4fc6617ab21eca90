"""A 提交 that waits on the phone while the judge changes its sheet, and limits that a card checks offline."""

from decimal import Decimal as D

import pytest
from playwright.sync_api import expect
from sqlalchemy import select

from tests.journeys.browser_user import PHONE
from tests.journeys.judging import SHORT, begin, calm, card, hands_in, line, marks_of, prepare, rate, tap
from xiqiao.appraisal.rubrics.draft_lines import DraftLine
from xiqiao.appraisal.rubrics.indicators import IndicatorKind, Scale, SurveyAnswer
from xiqiao.appraisal.sheets.models import ScoreSheet
from xiqiao.core.db import db

TITLE = "无障碍与适老"
ANSWERS = (SurveyAnswer("满意", D(3)), SurveyAnswer("基本满意", D("1.5")), SurveyAnswer("不满意", D(0)))
LIMITED = (
    DraftLine("1", "考评", "满意度", IndicatorKind.SURVEY, Scale(D(30), answers=ANSWERS, people=10)),
    DraftLine("2", "考评", "开放值守", IndicatorKind.MANUAL, Scale(D(50), step=D(2))),
    DraftLine("3", "考评", "公开栏", IndicatorKind.DEDUCT, Scale(D(20), per=D(1), cap=D(15))),
)


def open_day(walker, house, lines=SHORT):
    prepare(house.app, *lines)
    begin(house.app)
    judge = walker("gu", size=PHONE, has_touch=True, is_mobile=True)
    calm(judge)
    judge.open("/sheets/day#s1").waits_until_idle()
    line(judge, "已保存")
    return judge


def submitted_ids(house):
    with house.app.app_context():
        query = select(ScoreSheet.station_id).where(ScoreSheet.is_effective, ScoreSheet.submitted_at.is_not(None))
        return db.session.scalars(query).all()


def submit_offline(judge):
    rate(judge.page)
    judge.press("提交")
    expect(judge.page.locator("[data-outcome]:visible")).to_contain_text("待联网上传")


def drain(judge):
    judge.comes_true("xiqiao.queue.send().then(isThrough => isThrough === true)")


def change_mark(page):
    page.locator("fieldset.score-card:visible", has_text=TITLE).locator("label", has_text="B").first.click()
    expect(page.locator("[data-queue-line]:visible").first).to_contain_text("待上传")


@pytest.mark.parametrize("path", ["/sheets/day#s1", "/sheets/1"])
def test_change_in_a_second_tab_cancels_the_submission_of_that_station_only(walker, house, path):
    judge = open_day(walker, house)
    other_tab = judge.context.new_page()
    other_tab.goto(path)
    expect(other_tab.locator("[data-queue-line]:visible").first).to_contain_text("已保存")
    with judge.without_network():
        submit_offline(judge)
        judge.page.get_by_role("link", name="下一站").click()
        submit_offline(judge)
        change_mark(other_tab)
    drain(judge)
    assert submitted_ids(house) == [2]


def test_sheet_is_submitted_although_the_browser_wrongly_calls_itself_offline(walker, house):
    judge = open_day(walker, house)
    judge.page.evaluate("Object.defineProperty(navigator, 'onLine', { get: () => false })")
    rate(judge.page)
    hands_in(judge)
    assert submitted_ids(house) == [1]
    expect(judge.page.locator("body.cut-off")).to_have_count(0)


def test_survey_is_complete_once_its_counts_add_up(walker, house):
    judge = open_day(walker, house, LIMITED)
    satisfied = card(judge, "满意度").locator("[data-entry]").first
    for count, done in (("8", "0"), ("10", "1")):
        satisfied.fill(count)
        satisfied.blur()
        expect(judge.page.locator("[data-done]:visible")).to_have_text(done)
    line(judge, "已保存")
    assert marks_of(house.app) == {"满意度": "10,0,0"}


def test_correction_of_a_refused_mark_waits_for_another_submission(walker, house):
    judge = open_day(walker, house)
    judge.forgiven += ("422",)
    with judge.without_network():
        submit_offline(judge)
        judge.page.route("**/sheets/1/marks/2", lambda route: route.continue_(post_data="entry=E"), times=1)
    judge.page.locator("[data-settle-here]").get_by_role("link", name="修改评分").click()
    tap(judge, TITLE, "B")
    line(judge, "已保存")
    drain(judge)
    assert submitted_ids(house) == []
    hands_in(judge)
    assert (submitted_ids(house), marks_of(house.app)[TITLE]) == ([1], "B")


def test_resending_a_refused_mark_keeps_the_submission(walker, house):
    judge = open_day(walker, house)
    judge.forgiven += ("422",)
    with judge.without_network():
        submit_offline(judge)
        judge.page.route("**/sheets/1/marks/2", lambda route: route.continue_(post_data="entry=E"), times=1)
    judge.page.locator("[data-settle-here]").get_by_role("button", name="重新上传").click()
    expect(judge.page.locator("[data-outcome]:visible")).to_contain_text("✓ 已提交")
    assert submitted_ids(house) == [1]


@pytest.mark.parametrize("submits_offline", [False, True])
def test_submission_whose_response_was_lost_is_withdrawn_without_a_conflict(walker, house, submits_offline):
    def lose_response(route):
        route.fetch()
        route.abort()

    judge = open_day(walker, house)
    judge.page.route("**/submission", lose_response)
    submit_offline(judge)
    assert submitted_ids(house) == [1]
    with judge.without_network():
        judge.page.unroute_all(behavior="wait")  # a retry may still be in the handler
        judge.press("修改评分")
        change_mark(judge.page)
        if submits_offline:
            judge.press("提交")
    drain(judge)
    if not submits_offline:
        line(judge, "已保存")
        assert submitted_ids(house) == []
        hands_in(judge)
    expect(judge.page.locator("[data-outcome]:visible")).to_contain_text("✓ 已提交")
    expect(judge.page.locator(".doubt, [data-settle-here] .notice")).to_have_count(0)
    assert (submitted_ids(house), marks_of(house.app)[TITLE]) == ([1], "B")


def test_card_refuses_a_figure_beyond_the_limits_without_a_network(walker, house):
    judge = open_day(walker, house, LIMITED)

    def enter(title, figures):
        for field, figure in zip(card(judge, title).locator("[data-entry]").all(), figures.split(), strict=True):
            field.fill(figure)
            field.blur()

    with judge.without_network():
        for title, wrong, refusal in (
            ("满意度", "9 3 1", "一共访问 10 人，填写的人数加起来是 13"),
            ("开放值守", "45", "得分按 2 分一档"),
            ("公开栏", "1.5", "扣分按 1 分一档"),
            ("公开栏", "16", "最多扣 15 分"),
        ):
            enter(title, wrong)
            expect(card(judge, title).locator("[data-state]")).to_contain_text(refusal)
        expect(judge.page.locator("[data-submit]:visible")).to_have_count(0)
        judge.look("refused-offline")
        for title, right in (("满意度", "6 2 1"), ("开放值守", "44"), ("公开栏", "0")):
            enter(title, right)
        judge.press("提交")
        expect(judge.page.locator("[data-outcome]:visible")).to_contain_text("待联网上传")
    drain(judge)
    assert (submitted_ids(house), marks_of(house.app)) == ([1], {"满意度": "6,2,1", "开放值守": "44", "公开栏": "0"})
