"""A whole day, an afternoon and a trip go from a branch's plan, through a member's reply, to their signed papers."""

from datetime import datetime

import pytest

from tests.support.days import stop_clock
from tests.town_year import operations, setup
from tests.town_year.material import CARD_HOLDER, CLERK, HEAD
from tests.town_year.town import YEAR, Town
from xiqiao.core.clock import SHANGHAI

pytestmark = pytest.mark.slow

PLAN = """2026年活动计划
时间,会议类别,内容,地点
4月14日,主题党日,清理河道,河湾东党群服务站
4月16日下午,支部党员大会,通报工作,河湾东党群服务站
4月21日至22日,主题党日,外出研学,河湾东党群服务站"""
#: Title, first day, hour of the reply, last day, and the time on the paper.
EVENTS = (
    ("清理河道", 14, 8, 14, "2026年4月14日（周二）"),
    ("通报工作", 16, 11, 16, "2026年4月16日（周四）"),
    ("外出研学", 21, 8, 22, "2026年4月21日（周二）至4月22日"),
)


@pytest.fixture
def town(tmp_path, monkeypatch):
    stop_clock(monkeypatch, datetime(YEAR, 4, 7, 9, tzinfo=SHANGHAI))
    town = Town(tmp_path, monkeypatch)
    yield town
    town.stop()


def test_events_without_hours_take_replies_on_their_morning_and_are_signed_on_their_last_day(town):
    operations.install(town)
    setup.enter_town(town)
    setup.open_accounts(town)
    operations.open_to_phones(town)
    cards = setup.print_cards(town)
    clerk = town.signed_in(CLERK)
    clerk.click("更多", "导入名单", "活动计划")
    setup.preview(clerk, "计划.csv", PLAN.encode())
    clerk.click("导入")
    clerk.click_name("去发布")
    clerk.click_name("发布")

    for title, day, hour, last_day, time in EVENTS:
        with town.part(f"Reply to {title}", month=4, day=day, hour=hour):
            member = town.scan(cards, near=CARD_HOLDER)
            member.click("参加", near=title)
            assert "✓ 已回复参加" in member.text
        with town.part(f"Record of {title}", month=4, day=last_day, hour=17):
            clerk = town.signed_in(CLERK)
            clerk.click("日程")
            clerk.click_name(title)
            clerk.click("开始记录")
            clerk.fill("原文", f"{HEAD}\n大家一起{title}。")
            clerk.click("开始记录", "都对")
            clerk.click_name("缺席 0 人")
            clerk.click_name("都没有，打印送签")
            assert clerk.row(f"时间 {time}").split()[1] == time
            clerk.click("登记签字并定稿")
            assert "已定稿" in clerk.text
