"""From an empty installation to plaques, the table of brands, a 三亮 board and the year-end paragraph."""

from datetime import datetime

import pytest

from tests.imports.books import book
from tests.support.days import stop_clock
from tests.town_year import operations, setup
from tests.town_year.material import CARD_HOLDER, CLERK
from tests.town_year.town import YEAR, Town
from xiqiao.core.clock import SHANGHAI

pytestmark = pytest.mark.slow


@pytest.fixture
def town(tmp_path, monkeypatch):
    stop_clock(monkeypatch, datetime(YEAR, 12, 21, 9, tzinfo=SHANGHAI))
    town = Town(tmp_path, monkeypatch)
    yield town
    town.stop()


def open_area(person, name):
    person.click("更多")
    person.click_name(name)


def register_brand_and_shop(office):
    open_area(office, "一村一品")
    office.click_name("写一张新的")
    office.click_name("河湾社区")
    office.fill("特色项目", "河湾夜话")
    office.click("保存")
    office.click_name("党员示范商铺")
    office.click("登记")
    office.fill("名称", "桥头饼家")
    office.select("所属单位", "河湾社区")
    office.click("登记")
    office.click_name("桥头饼家")
    office.click("打印牌子")
    assert "党员示范商铺 桥头饼家" in office.text
    open_area(office, "一村一品")
    office.click("一览表")
    assert ("河湾夜话" in office.row("河湾社区"), "未登记" in office.row("柳塘社区")) == (True, True)


def enter_pledge(clerk):
    open_area(clerk, "党员三亮")
    clerk.click_name("公示栏")
    clerk.click_name(CARD_HOLDER)
    clerk.fill("本人的承诺", "每周巡一次河。")
    clerk.choose("本人看过这段话")
    clerk.click("保存")
    assert "每周巡一次河。" in clerk.row(CARD_HOLDER)


def enter_talk(office):
    open_area(office, "讲师团")
    office.click_name("导入")
    setup.preview(office, "讲师团.xlsx", book([["姓名", "所在单位", "课题"], ["程晓岚", "柳塘社区", "读懂党章"]]))
    office.click("导入")
    open_area(office, "五个走进")
    office.click("补登宣讲")
    office.select("听课单位", "第二党支部")
    office.select("讲师和课题", "程晓岚")
    office.fill("日期", "3月5日")
    office.fill("开始时间", "9:30")
    office.fill("讲课地点", "河湾西党群服务站")
    office.click("补登")
    office.click("会议", "工作手册")
    assert office.copy("复制这段话") == f"{YEAR}年，讲师团开展宣讲1场。"


def test_smaller_systems_give_their_papers(town):
    operations.install(town)
    setup.enter_town(town)
    office = town.signed_in("dangjian")
    register_brand_and_shop(office)
    enter_pledge(setup.open_clerks_account(town, office, CLERK))
    enter_talk(office)
