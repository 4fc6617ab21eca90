"""Offices' own plans go from the upload to a member's card, are imported again, and are withdrawn."""

from datetime import datetime
from pathlib import Path

import pytest

from tests.support.days import stop_clock
from tests.town_year import operations, setup
from tests.town_year.material import CARD_HOLDER, CLERK
from tests.town_year.town import YEAR, Town
from xiqiao.core.clock import SHANGHAI

pytestmark = pytest.mark.slow

PLANS = Path(__file__).parents[1] / "calendar" / "plans"
THEME = "新年开新局 担当作先锋"
BRANCH_PLAN = "2027年主题党日计划\n时间,活动主题\n" + "\n".join(f"{month}月5日,读{month}本书" for month in range(1, 13))


@pytest.fixture
def town(tmp_path, monkeypatch):
    stop_clock(monkeypatch, datetime(YEAR, 12, 30, 9, tzinfo=SHANGHAI))
    town = Town(tmp_path, monkeypatch)
    yield town
    town.stop()


def upload(person, name, content=None):
    """Open the preview of a plan, and return its URL."""
    person.click("更多", "导入名单", "活动计划")
    setup.preview(person, name, content or (PLANS / name).read_bytes())
    return person.url


def withdraw(person, url):
    person.open(url)
    person.click("撤回", "撤回")
    assert "已撤回" in person.text


def notice_of_january(clerk):
    clerk.click("日程")
    clerk.click_name("1月5日")
    return clerk.copy("复制通知")


def test_plans_reach_the_card_once_and_can_be_withdrawn(town):
    operations.install(town)
    setup.enter_town(town)
    setup.open_accounts(town)
    operations.open_to_phones(town)
    office = town.signed_in("dangjian")
    clerk = town.signed_in(CLERK)
    office.click("日程", "管理活动", "系列活动", "安排系列活动")
    office.choose("主题党日")
    office.fill("开始", "14:30")
    office.click("预览日期", "确认日期并保存")
    cards = setup.print_cards(town)

    imports = []
    for person, *plan in ((office, "town-numbers.xlsx"), (clerk, "计划.csv", BRANCH_PLAN.encode())):
        imports.append((person, upload(person, *plan)))
        person.click("导入")
        assert ("导入了 12 个" in person.text, "草稿" in person.text) == (True, False)
        upload(person, *plan)
        assert "没有要导入的" in person.text
    card = town.scan(cards, near=CARD_HOLDER)
    assert f"1月5日 {THEME}" in card.text
    assert len(card.page.xpath("//ol[@class='topics']/li")) == 12
    assert "读1本书" in notice_of_january(clerk)

    for person, url in imports:
        withdraw(person, url)
    card = town.scan(cards, near=CARD_HOLDER)
    assert (THEME in card.text, "读1本书" in notice_of_january(clerk)) == (False, False)
