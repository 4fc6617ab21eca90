"""其他分数 on a phone without a network, and what a usual sheet costs in taps."""

from playwright.sync_api import expect
from sqlalchemy import select

from tests.appraisal.rubric_files.helpers import read_lines
from tests.journeys.browser_user import PHONE
from tests.journeys.judging import calm, card, hands_in, line, marks_of, prepare, tap
from xiqiao.appraisal.sheets.models import Mark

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
        for title, name in (("甲", "不扣"), ("丙", "做到")):
            other(gu, title, "3")
            tap(gu, title, name)
            expect(card(gu, title).locator("[data-other]")).to_have_value("")
        other(gu, "丁", "2")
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


def test_sheet_with_fifteen_indicators_is_scored_with_one_tap_per_indicator(walker, house):
    rows = [(f"第{number:02}项", 10 if number < 5 else 5, CRITERIA[number % 5]) for number in range(15)]
    prepare(house.app, *read_lines(*rows[:5], *((title, most, CRITERIA[0]) for title, most, _ in rows[5:])))
    gu = walker("gu", size=PHONE).open("/sheets/day")
    gu.page.get_by_role("link", name="东一服务站").click()
    for (title, _, _), name in zip(rows, ("不扣", "好", "做到", "2 次", "满分", *["不扣"] * 10), strict=True):
        tap(gu, title, name)
    expect(gu.page.locator(".tally:visible")).to_have_text("15 / 15 100 / 100 分")
    hands_in(gu)
