"""Incomplete marks are kept and named, and never count."""

import re

from playwright.sync_api import expect

from tests.journeys.judging import card, line, marks_of, tap

HALF = "有评分没有填完"


def entry(gu, title, number=0):
    return card(gu, title).locator("input[data-entry]").nth(number)


def state(gu, title):
    return card(gu, title).locator("[data-state]")


def tally(gu):
    return gu.page.locator(".tally")


def test_score_sheet_total_includes_only_complete_marks(gu, house):
    """Full-width digits count; a missing, refused or withdrawn figure does not."""
    entry(gu, "满意度").fill("８")
    expect(tally(gu)).to_have_text("0 / 22 0 / 100 分")
    entry(gu, "满意度", 1).fill("１")
    expect(tally(gu)).to_have_text("1 / 22 5.1 / 100 分")
    entry(gu, "站点标识").fill("0.3")
    expect(state(gu, "站点标识")).to_contain_text("0.25")
    expect(tally(gu)).to_have_text("1 / 22 5.1 / 100 分")
    entry(gu, "站点标识").fill("０．５")
    line(gu, "已保存")
    expect(tally(gu)).to_have_text("2 / 22 7.6 / 100 分")
    assert marks_of(house.app) == {"满意度": "8,1", "站点标识": "0.5"}
    entry(gu, "站点标识").fill("")
    tap(gu, "无障碍与适老", "B")
    expect(tally(gu)).to_contain_text("2 / 22")
    tap(gu, "无障碍与适老", "清除")
    expect(tally(gu)).to_contain_text("1 / 22")
    line(gu, "已保存")
    assert marks_of(house.app) == {"满意度": "8,1"}
    gu.page.reload()
    expect(entry(gu, "站点标识")).to_have_value("")
    line(gu, "已保存")


def test_marks_entered_while_the_page_is_loading_are_kept(gu, house):
    """An old phone opens its store slowly, and the judge does not wait."""
    entry(gu, "站点标识").fill("2")
    tap(gu, "无障碍与适老", "A")
    line(gu, "已保存")
    gu.context.add_init_script("""(() => {
        const open = IDBFactory.prototype.open;
        IDBFactory.prototype.open = function (...all) {
            const real = open.apply(this, all), slow = {};
            for (const name of ['onsuccess', 'onerror']) real[name] = event => setTimeout(() => slow[name](event), 1500);
            real.onupgradeneeded = event => slow.onupgradeneeded(event);
            Object.defineProperty(slow, 'result', { get: () => real.result });
            return slow;
        };
    })()""")
    gu.page.reload()
    entry(gu, "站点标识").fill("0.5")
    tap(gu, "无障碍与适老", "C")
    line(gu, "已保存")
    expect(entry(gu, "站点标识")).to_have_value("0.5")
    assert marks_of(house.app) == {"站点标识": "0.5", "无障碍与适老": "C"}


def test_survey_mark_is_saved_only_when_all_its_figures_are_entered(gu, house):
    entry(gu, "满意度").fill("8")
    line(gu, HALF)
    expect(state(gu, "满意度")).to_have_text("没有填完，没有的填 0")
    assert marks_of(house.app) == {}
    gu.open("/leave")
    gu.sees("还有 1 项评分没有上传")
    gu.sees("其中 1 项没有填完")
    gu.open("/sheets/1")
    expect(entry(gu, "满意度")).to_have_value("8")
    entry(gu, "满意度", 1).fill("1")
    line(gu, "已保存")
    entry(gu, "满意度", 1).fill("")
    line(gu, HALF)
    expect(state(gu, "满意度")).to_have_text("没有填完，原来的评分还在")
    gu.press("提交")
    expect(entry(gu, "满意度")).to_be_focused()
    expect(gu.page).to_have_url(re.compile("/sheets/1$"))
    assert marks_of(house.app) == {"满意度": "8,1"}


def test_leaving_the_page_at_once_keeps_the_last_mark(gu, house):
    """Reloading and going back leave no time for callbacks."""
    entry(gu, "站点标识").fill("1")
    line(gu, "已保存")
    for typed, leave in (("2", gu.page.reload), ("1.5", lambda: (gu.page.goto("/sheets/day"), gu.page.go_back()))):
        entry(gu, "站点标识").fill(typed)
        leave()
        expect(entry(gu, "站点标识")).to_have_value(typed)
        line(gu, "已保存")
        assert marks_of(house.app) == {"站点标识": typed}
    gu.open("/sheets/day").open("/sheets/1")
    card(gu, "无障碍与适老").locator("label", has_text="B").evaluate("label => { label.click(); history.back(); }")
    expect(gu.page.locator("#station-1 progress")).to_have_attribute("value", "2")
    line(gu, "已保存")
    assert marks_of(house.app) == {"站点标识": "1.5", "无障碍与适老": "B"}
