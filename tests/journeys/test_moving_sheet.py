"""On a touch screen the score sheet moves by itself, and no tap marks a line that it was not aimed at.

The page's clock stands still, and the tests advance it. With reduced motion, a move is over at once.
"""

from pathlib import Path

import pytest

from tests.appraisal.rounds.helpers import table_read
from tests.clock import install_page_clock
from tests.journeys.judging import calm, line, marks_of, prepare
from xiqiao.appraisal.rubric_files.importer import read_rubric
from xiqiao.appraisal.rubrics.versions import lines_to_store

FOUR_GOODS = Path(__file__).parents[1] / "appraisal/rubric_files/tables/four-goods.xlsx"
#: Return the centre of an element, or null if a finger cannot reach it there.
CENTRE = """element => {
  const box = element.getBoundingClientRect(), x = box.x + box.width / 2, y = box.y + box.height / 2;
  return element.contains(document.elementFromPoint(x, y)) ? [x, y] : null;
}"""
TO_LOWER_EDGE = """element => {
  const foot = element.closest('form').querySelector('.focus-foot').getBoundingClientRect();
  scrollBy(0, element.getBoundingClientRect().top + 32 - foot.top);
}"""


def four_goods():
    return lines_to_store(read_rubric(FOUR_GOODS.read_bytes(), FOUR_GOODS.name, {}).lines, is_scaled=False)


def shipped_table():
    """Return the table that comes along, without its surveys, whose figures are typed."""
    return lines_to_store(table_read("station").lines[:20], is_scaled=True)


class Thumb:
    """A judge who taps what is in sight, and otherwise swipes half a screen."""

    def __init__(self, walker, path="/sheets/day#s1"):
        self.judge = walker("gu", size="360x700", has_touch=True, is_mobile=True, reduced_motion="reduce")
        self.page = self.judge.page
        install_page_clock(self.page, 0)
        line(self.judge.open(path), "已保存")
        self.page.wait_for_load_state("networkidle")
        self.page.clock.pause_at(600)
        self.cards = self.page.locator("[data-card]:visible")
        self.swipes = 0

    def tap(self, target, pause=1000):
        while not (centre := target.evaluate(CENTRE)):
            self.swipes += 1
            assert self.swipes < 40
            self.page.evaluate("scrollBy(0, 350)")
        self.page.touchscreen.tap(*centre)
        self.page.clock.run_for(pause)
        return centre

    def marked(self):
        return self.page.locator("[data-card]:not(.unscored)").count()

    def position(self):
        return self.page.evaluate("scrollY")


def buttons(card):
    return card.locator(".scale .one-tap label, .scale [data-set], .scale [data-add]:not([data-add^='-'])")


@pytest.mark.parametrize("letters", ["normal", "large"])
@pytest.mark.parametrize("table", [four_goods, shipped_table])
def test_station_with_four_deductions_takes_at_most_two_swipes(walker, house, table, letters):
    with house.app.app_context():
        lines = table()
    prepare(house.app, *lines)
    thumb = Thumb(walker)
    thumb.page.evaluate("name => document.documentElement.classList.add(name)", letters)
    cards = thumb.cards.all()
    deductions = [card for card in cards if card.get_attribute("data-kind") == "deduct"]
    deducted = [*deductions[::2], *deductions[1::2]][:4]
    assert len(deducted) == 4
    with thumb.judge.without_network():
        for card in cards:
            thumb.tap(buttons(card).nth(int(card in deducted)))
            if card in deducted:
                thumb.tap(card.locator(".phrases button").first)
        line(thumb.judge, f"待上传 {len(cards)}")
        assert thumb.page.locator(".focus-foot:visible").get_by_role("button").all_inner_texts() == ["提交"]
        assert thumb.swipes <= 2
    line(thumb.judge, "已保存")
    calm(thumb.judge)
    assert len(marks_of(house.app)) == len(cards)


def test_double_tap_at_the_lower_edge_gives_one_mark(walker, round_here):
    thumb = Thumb(walker)
    for count, (index, gap) in enumerate([(3, 50), (7, 300), (10, 400), (12, 600), (15, 900)], 1):
        card = thumb.cards.nth(index)
        buttons(card).first.evaluate(TO_LOWER_EDGE)
        thumb.page.touchscreen.tap(*thumb.tap(buttons(card).first, pause=gap))
        thumb.page.clock.run_for(1000)
        assert thumb.marked() == count, gap
        assert card.locator("[data-entry]").first.is_checked(), gap


def test_quick_double_tap_still_moves_the_sheet_and_an_ignored_tap_is_noted(walker, round_here):
    thumb = Thumb(walker)
    button = buttons(thumb.cards.nth(3)).first
    button.evaluate(TO_LOWER_EDGE)
    position = thumb.position()
    thumb.tap(button, pause=100)
    thumb.tap(button, pause=400)
    assert thumb.position() > position
    state = thumb.cards.nth(4).locator("[data-state]")
    next_box = thumb.cards.nth(5).bounding_box()
    thumb.tap(buttons(thumb.cards.nth(4)).first, pause=100)
    note = "点得太快，没有记上。刚才给“4 公开栏”记的是“不扣”。"
    assert (thumb.marked(), state.inner_text()) == (1, note)
    assert thumb.cards.nth(5).bounding_box() == next_box, "the note moves no card"
    thumb.page.clock.run_for(2000)
    assert state.inner_text() == ""


def test_double_tap_on_a_station_marks_nothing(walker, round_here):
    thumb = Thumb(walker)
    centre = buttons(thumb.cards.first).first.evaluate(CENTRE)
    thumb.judge.follow("站点")
    link = thumb.page.locator("#station-1")
    link.wait_for()
    link.evaluate("(link, y) => { link.style.cssText = `position: fixed; z-index: 9; top: ${y - 30}px`; }", centre[1])
    thumb.page.touchscreen.tap(*centre)
    thumb.cards.first.wait_for()
    thumb.page.touchscreen.tap(*centre)
    thumb.page.clock.run_for(1000)
    assert thumb.marked() == 0


def test_mouse_keyboard_and_corrections_do_not_move_the_sheet(walker, round_here):
    thumb = Thumb(walker)
    card = thumb.cards.nth(11)
    buttons(card).first.evaluate(TO_LOWER_EDGE)
    thumb.page.evaluate("scrollBy(0, 100)")
    position = thumb.position()
    thumb.page.mouse.click(*buttons(card).first.evaluate(CENTRE))
    thumb.page.keyboard.press("ArrowRight")
    thumb.page.clock.run_for(1000)
    assert card.locator("[data-entry]:checked").input_value() == "B"
    thumb.tap(buttons(card).nth(2))
    assert card.locator("[data-entry]:checked").input_value() == "C"
    assert thumb.position() == position
