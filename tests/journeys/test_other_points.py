"""其他分数 on a phone without a network, and what a usual sheet costs in taps."""

from playwright.sync_api import expect
from sqlalchemy import select

from tests.appraisal.papers import unchecked_deductions
from tests.appraisal.rounds.helpers import at_hand, judge_of, office
from tests.appraisal.rubric_files.helpers import read_lines
from tests.journeys.browser_user import PHONE
from tests.journeys.judging import calm, card, hands_in, line, marks_of, prepare, tap
from xiqiao.appraisal.sheets.marks import MarkEntry, begin_sheet, enter_mark
from xiqiao.appraisal.sheets.models import Mark
from xiqiao.core.clock import now
from xiqiao.core.db import db

CRITERIA = ("每处扣1分", "好得10分，较好得7分，差得0分", "没有事故得10分，否则不得分", "每次得5分", "酌情给分")


def other(person, title, figure):
    tap(person, title, "其他分数")
    person.page.keyboard.type(figure)


def test_custom_points_can_be_entered_offline(walker, house):
    prepare(house.app, *read_lines(*zip("甲乙丙丁戊", (60, 10, 10, 10, 10), CRITERIA, strict=True)))
    gu = walker("gu", size=PHONE).open("/sheets/day#s1")
    line(gu, "已保存")
    tally = gu.page.locator(".tally:visible")
    with gu.without_network():
        tap(gu, "乙", "较好")
        other(gu, "乙", "12")
        expect(card(gu, "乙").locator("[data-state]")).to_have_text("请填 0 到 10，最多两位小数；原来的评分还在")
        card(gu, "乙").locator("[data-other]").fill("８。２５")
        expect(card(gu, "乙").locator(":checked")).to_have_count(0)
        expect(card(gu, "乙").locator(".clear-mark label")).to_be_visible()
        for title, name in (("甲", "不扣"), ("丙", "做到")):
            other(gu, title, "3")
            tap(gu, title, name)
            expect(card(gu, title).locator("[data-other]")).to_have_value("")
        other(gu, "丁", "2")
        card(gu, "丁").locator("[data-why] > summary").click()
        expect(card(gu, "丁").locator(".clear-mark label")).to_be_hidden()
        expect(card(gu, "丁").locator("[data-other]")).to_be_visible()
        tap(gu, "戊", "满分")
        other(gu, "戊", "9.9")
        expect(tally).to_have_text("5 / 5 90.15 / 100 分")
        line(gu, "待上传 5")
    line(gu, "已保存")
    calm(gu)
    gu.step("other-points")
    gu.page.reload()
    expect(card(gu, "乙").locator("[data-other]")).to_have_value("8.25")
    expect(tally).to_have_text("5 / 5 90.15 / 100 分")
    hands_in(gu)
    assert marks_of(house.app) == {"甲": "0", "乙": "得8.25分", "丙": "是", "丁": "得2分", "戊": "得9.9分"}
    assert float(sum(house.ask(select(Mark.points).where(Mark.is_current)))) == 90.15


def test_figure_above_the_full_points_is_refused_offline_but_a_stored_one_counts(walker, house):
    prepare(house.app, *read_lines(("甲", 30, "每处扣0.5分"), ("乙", 40, "每处扣0.5分"), ("丙", 30, "酌情给分")))
    with house.app.app_context(), unchecked_deductions():
        round_, (station,) = at_hand(1, [1])
        sheet = begin_sheet(station, judge_of(round_, "gu"), at=now())
        enter_mark(sheet, round_.rubric.indicators[1], MarkEntry("45", "都没有"), **office("gu"))
        db.session.commit()
    gu = walker("gu", size=PHONE).open("/sheets/day#s1")
    line(gu, "已保存")
    expect(card(gu, "乙").locator("[data-entry]")).to_have_value("45")
    with gu.without_network():
        for title, refusal in (("甲", "扣分不能超过满分 30 分，扣完填 30"), ("丙", "满分 30 分，不能超过")):
            card(gu, title).locator("[data-entry]").fill("35")
            expect(card(gu, title).locator("[data-state]")).to_have_text(refusal)
        expect(gu.page.locator(".tally:visible")).to_have_text("1 / 3 0 / 100 分")
        gu.follow("下一未评项")
        expect(gu.page.locator("[data-card]:focus")).not_to_have_css("background-color", "rgba(0, 0, 0, 0)")
        gu.look("too-much")
        tap(gu, "甲", "不扣")
        tap(gu, "丙", "满分")
    line(gu, "已保存")
    calm(gu)
    hands_in(gu)
    assert marks_of(house.app) == {"甲": "0", "乙": "45", "丙": "30"}


def test_queued_deduction_above_the_full_points_stays_at_its_line_for_correction(walker, house):
    prepare(house.app, *read_lines(("甲", 30, "每处扣0.5分"), ("乙", 70, "每处扣0.5分")))
    gu = walker("gu", size=PHONE).open("/sheets/day#s1")
    line(gu, "已保存")
    field = card(gu, "甲").locator("[data-entry]")
    with gu.without_network():
        card(gu, "甲").evaluate("card => card.setAttribute('data-stored', '35')")  # an earlier page queued it
        field.fill("35")
        line(gu, "待上传 1")
    expect(card(gu, "甲").locator("[data-state]")).to_contain_text("扣完填 30")
    gu.page.reload()
    expect(card(gu, "甲").locator("[data-state]")).to_contain_text("扣完填 30")
    expect(field).to_have_value("35")
    field.fill("3.5")
    line(gu, "已保存")
    calm(gu)
    assert marks_of(house.app) == {"甲": "3.5"}


def test_sheet_with_fifteen_indicators_is_scored_with_one_tap_per_indicator(walker, house):
    rows = [(f"第{number:02}项", 10 if number < 5 else 5, CRITERIA[number % 5]) for number in range(15)]
    prepare(house.app, *read_lines(*rows[:5], *((title, most, CRITERIA[0]) for title, most, _ in rows[5:])))
    gu = walker("gu", size=PHONE).open("/sheets/day")
    gu.page.get_by_role("link", name="东一服务站").click()
    for (title, _, _), name in zip(rows, ("不扣", "好", "做到", "2 次", "满分", *["不扣"] * 10), strict=True):
        tap(gu, title, name)
    expect(gu.page.locator(".tally:visible")).to_have_text("15 / 15 100 / 100 分")
    hands_in(gu)
