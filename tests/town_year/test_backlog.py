"""Everybody's dashboard opens while a clerk's unfinished records pile up over three months."""

from datetime import datetime

import pytest

from tests.support.days import stop_clock
from tests.town_year import operations, village
from tests.town_year.person import Person
from tests.town_year.setup import open_clerks_account, read_slip
from tests.town_year.town import INTRANET, YEAR, Town
from xiqiao.core.clock import SHANGHAI
from xiqiao.core.storage import cache

pytestmark = pytest.mark.slow

BRANCH = village.BRANCHES[0]
SECRETARY, CLERK, OWNER, _ = village.MEMBERS[BRANCH]
READERS = (CLERK, SECRETARY, village.ORGANISER, "dangjian")
#: Month and day of each meeting, and the button with which the clerk leaves its record.
MEETINGS = ((10, 12, "打印送签"), (11, 9, "打印送签"), (11, 23, "提交主持人确认"), (12, 14, ""))


@pytest.fixture
def town(tmp_path, monkeypatch):
    stop_clock(monkeypatch, datetime(YEAR, 10, 9, 8, tzinfo=SHANGHAI))
    town = Town(tmp_path, monkeypatch)
    yield town
    town.stop()


def open_branch_accounts(town):
    office = town.signed_in("dangjian")
    open_clerks_account(town, office, CLERK)
    office.click("更多", "账号管理", "开通账号")
    office.fill("姓名", SECRETARY)
    office.choose("书记")
    office.select("所属单位", village.full_name(BRANCH))
    office.click("开通并打印激活条")
    town.activate(read_slip(town, office, SECRETARY))


def plan(clerk, day):
    clerk.click("日程")
    clerk.click_name("安排")
    clerk.choose("支部党员大会")
    clerk.fill("日期", day)
    clerk.fill("开始", "14:30")
    clerk.fill("地点", f"{BRANCH}党群服务站")
    clerk.click("存为草稿", "发布")
    return clerk.url


def record(clerk, day):
    """Begin the record from the event's page, and take its task."""
    clerk.click("从 Word 文件或照片开始")
    head = f"时间：{day}14:30\n地点：{BRANCH}党群服务站\n主持人：{SECRETARY}\n记录人：{CLERK}"
    clerk.fill("原文", f"支部党员大会记录\n{head}\n一、讨论修路\n会议决定由{OWNER}负责联系施工队，12月30日前完成。")
    clerk.click("开始记录", "都对")
    clerk.click_name("缺席 0 人")
    clerk.click("记入", "都没有")


def read_dashboards(people):
    """Return the text of each dashboard. A cached result would hide what its queries do to rows that are loaded."""
    for person in people:
        cache.results.clear()
        person.open(INTRANET)
        assert "我的工作台" in person.text
    return [person.text for person in people]


def test_dashboards_open_while_unfinished_records_pile_up(town):
    operations.install(town)
    village.enter_village(town)
    village.open_account(town)
    open_branch_accounts(town)
    people = [*map(town.signed_in, READERS)]
    event_urls = [plan(people[0], f"{YEAR}年{month}月{day}日") for month, day, _ in MEETINGS]
    read_dashboards(people)
    for event_url, (month, day, last_button) in zip(event_urls, MEETINGS, strict=True):
        with town.part("a meeting", month=month, day=day, hour=17):
            people = [*map(town.signed_in, READERS)]
            clerk = Person(town, people[0].client)  # a second tab, which stays on the record
            clerk.open(event_url)
            record(clerk, f"{YEAR}年{month}月{day}日")
            dashboards = read_dashboards(people)
            if last_button:
                clerk.click(last_button)
                dashboards = read_dashboards(people)
    clerks_dashboard, secretarys_dashboard, *_ = dashboards
    current_work, old_work = clerks_dashboard.split("逾期超过 30 天")
    assert "记录未完成" in current_work
    assert f"{SECRETARY}还没有确认" in current_work  # the chair is late with the submitted one
    assert "2 份会议记录待签字" in old_work
    assert "2 份会议记录待签字" in secretarys_dashboard
    assert "请确认会议记录" in secretarys_dashboard
