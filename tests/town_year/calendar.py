"""The steps of `docs/calendar.zh-CN.md`: the office's year, and a branch's party day up to its record."""

import re

from tests.town_year import material
from tests.town_year.material import ABSENT, CARD_HOLDER, CLERK, FIRST_NAMES, ON_LEAVE
from tests.town_year.setup import preview


def plan_year(town):
    office = town.signed_in("dangjian")
    office.click("日程", "管理活动", "系列活动", "安排系列活动")
    office.choose("主题党日")
    office.fill("开始", "14:30")
    office.fill("地点", "各支部党群服务站")
    office.click("预览日期", "确认日期并保存")

    office.click("日程", "年", "导入计划")
    preview(office, "年度计划.xlsx", material.year_plan())
    office.click("导入")
    office.click("日程", "年")
    assert "3月5日 学雷锋见行动" in office.text


def at_party_day(town):
    clerk = town.signed_in(CLERK)
    clerk.click("日程")
    clerk.click_name("3月5日")
    return clerk


def collect_replies(town, cards):
    clerk = at_party_day(town)
    notice = clerk.copy("复制通知")
    for words in ("3月主题：学雷锋见行动", "地点：河湾东党群服务站", "请回复参加或请假", town.settings.public_url):
        assert words in notice

    member = town.scan(cards, near=CARD_HOLDER)
    member.click("全年的主题党日")
    assert "3月5日 学雷锋见行动" in member.text
    member.click("记住我")
    member.open(re.search("回复和详情：(.+)", notice)[1])
    member.click("参加", near=CARD_HOLDER)
    assert "✓ 已回复参加" in member.text
    member = town.scan(cards, near=CARD_HOLDER)
    member.click("订阅日历")
    assert f"{town.settings.public_url.rstrip('/')}/feeds/cards/" in member.text

    clerk.click("粘贴接龙")
    clerk.fill("粘贴接龙", notice + material.CHAIN)
    clerk.click("核对接龙", "登记回复")
    assert "5 参加 1 请假 2 未回复" in clerk.text
    assert f"{CARD_HOLDER} 参加" in clerk.text
    assert f"{ON_LEAVE} 请假（出差" in clerk.text


def tick_arrivals(town):
    clerk = at_party_day(town)
    clerk.click("登记到场")
    clerk.choose(*(name for name in FIRST_NAMES if name not in (ON_LEAVE, ABSENT)))
    clerk.click("到场")
    assert "6 已到" in clerk.text


def read_card(town, cards):
    """Scan a card of February in December."""
    assert "1月5日" in town.scan(cards, near=CARD_HOLDER).text
