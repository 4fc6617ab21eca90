"""A village's clerk enters a joint meeting of six branches once."""

import pytest

from tests.files.samples import photograph
from tests.journeys.browser_user import DESKTOP, PHONE
from tests.meetings.duties.helpers import final
from tests.meetings.village import BRANCHES, SIGN, build_village, joint_minutes
from tests.support.days import ago


@pytest.mark.parametrize("size", [PHONE, DESKTOP])
def test_clerk_goes_from_her_grid_to_six_final_records(walker, house, size):
    with house.app.app_context():
        build_village(6)
    su = walker("su", size=size)
    su.context.add_init_script("window.print = () => { localStorage.prints = 1; }")
    su.open("/").step("dashboard")
    su.follow("记录会议", within="#main")
    su.page.locator("#text").fill(joint_minutes(6))
    su.page.locator("#file").set_input_files({"name": "会场.jpg", "mimeType": "image/jpeg", "buffer": photograph()})
    su.comes_true("document.querySelector('#day').value !== ''")
    for label in ("6 个支部一起开", "主题党日"):
        su.page.locator("#begin").get_by_text(label, exact=True).click()
    su.step("form")
    su.press("开始记录，图片是现场照片")
    su.sees("没有勾的记为到会")
    su.step("together")
    su.press(SIGN)
    su.arrives("打印会议记录")
    su.comes_true("localStorage.prints === '1'")
    su.press("登记签字并定稿")
    su.sees("都已定稿")
    su.open("/duties").step("grids")
    su.page.evaluate("document.documentElement.className = 'large'")
    assert not su.scrolls_sideways()


#: Smallest distance in pixels between a ✓ of the grid and the cell on its left.
NARROWEST_GAP = """() => Math.min(...[...document.querySelectorAll('.board.grid td [aria-hidden]')].map(
  tick => tick.getBoundingClientRect().left - tick.closest('td').getBoundingClientRect().left
))"""


def test_tick_of_the_grid_stands_clear_of_the_date_beside_it(walker, house):
    with house.app.app_context():
        build_village()
        for kind in ("members_meeting", "committee_meeting", "party_lecture", "party_day"):
            final(BRANCHES[0], ago(2), kind)
    su = walker("su", size=PHONE).open("/")
    su.step("grid")
    assert 8 <= su.page.evaluate(NARROWEST_GAP) < 100
