"""Paper sheets are typed without a mouse."""

from playwright.sync_api import expect
from sqlalchemy import select

from tests.appraisal.rounds.helpers import rubric_made, scoring
from tests.appraisal.rubric_files.helpers import read_lines
from tests.journeys.hands import type_text
from tests.journeys.judging import LINES
from tests.rulebook.rules import set_rule
from xiqiao.appraisal.paper_sheets.actions import code_of
from xiqiao.appraisal.settings import ONE_TYPIST
from xiqiao.appraisal.sheets.models import PaperMark, ScoreSheet
from xiqiao.appraisal.sheets.seats import stations_to_score


def sheet_codes(house, lines, *units, has_one_typist):
    with house.app.app_context():
        set_rule(ONE_TYPIST, has_one_typist)
        round_, _ = scoring(*units, rubric=rubric_made(*lines, name="纸质"))
        judge = round_.judges[0]
        return [code_of(judge_id=judge.id, station_id=station.id) for station in stations_to_score(judge)]


def test_five_sheets_of_ten_lines_take_at_most_180_keys_and_no_click(walker, house):
    lines = read_lines(*((f"第{number}项", 10, "每处扣0.5分") for number in range(10)))
    codes = sheet_codes(house, lines, "东一", "东二", "西一", "樵东村", "樵西村", has_one_typist=True)
    lin = walker("lin").open("/rounds/1/paper-sheets")
    keys = []

    def enter(text):
        keys.extend(f"{text}\n")
        lin.page.keyboard.type(f"{text}\n")

    expect(lin.field("评分表编号")).to_be_focused()
    enter(codes[0])
    for code in codes:
        lin.sees(f"编号 {code[:-4]}")
        if code != codes[0]:
            expect(lin.field("编号的最后四位")).to_be_focused()
            assert code not in lin.page.url + lin.page.inner_text("body")
            enter(code[-4:])
        for deduction in ("0", "2", "0", "0", "1", "0", "0", "0", "0", "3"):
            enter(deduction)
            if deduction != "0":
                type_text(lin.page, "不规范")
                enter("")
        lin.look("typed")
        enter("94")
    lin.arrives("纸质评分表")
    assert house.ask(select(ScoreSheet.sole_typist_name).where(ScoreSheet.submitted_at.is_not(None))) == ["林素芬"] * 5
    assert len(keys) <= 180


def test_every_kind_of_line_is_typed_by_keys_and_enter_alone_marks_nothing(walker, house):
    lines = read_lines(
        ("甲", 30, "好得30分，较好得20分，差得0分"), ("乙", 30, "没有事故得30分，否则不得分"), ("丙", 34, "每处扣1分")
    )
    code, _ = sheet_codes(house, (*lines, LINES[20]), "东一", "西一", has_one_typist=False)
    lin = walker("lin").open(f"/paper-sheets/{code}")
    lin.arrives("录入纸质评分表")
    keyboard = lin.page.keyboard
    keyboard.type("\n\n2\nno\n35\nx\n8\n1\n")
    expect(lin.page.get_by_role("button", name="保存录入")).to_be_focused()
    keyboard.press("Enter")
    lin.sees("扣分不能超过满分 34 分，扣完填 34。")
    expect(lin.page.locator(".score-card.refused input").first).to_be_focused()
    lin.step("refused")
    keyboard.type("\n25\n\n\n3.5\n\n\n\n\n")
    lin.sees("您录的合计 60.6 分")
    lin.step("next")
    assert house.ask(select(PaperMark.entry).order_by(PaperMark.indicator_id)) == ["得25分", "否", "3.5", "8,1"]
