"""A 街道 that begins on 5 January enters last year's minutes and submits that year's 手册, by the manuals alone."""

import re
from datetime import date, datetime

import pytest
from sqlalchemy import select, update

from tests.support.days import stop_clock
from tests.town_year import material, meetings, operations, setup
from tests.town_year.material import CLERK, FIRST_NAMES, HEAD, SECRETARY
from tests.town_year.town import YEAR, Town
from xiqiao.appraisal.sheets.models import Mark
from xiqiao.core.clock import SHANGHAI
from xiqiao.core.db import db
from xiqiao.organisation.models import Unit

pytestmark = pytest.mark.slow

POSTS = {SECRETARY: "书记", CLERK: "组织委员", "邹海涛": "宣传委员"}
COMMITTEE = meetings.Meeting("支委会", "2026-03-02", [*POSTS], [])
COMMITTEE_MINUTES = f"支委会记录\n时间：2026年3月2日9:00\n{HEAD}\n商量了三月的学习安排。"


@pytest.fixture
def town(tmp_path, monkeypatch):
    stop_clock(monkeypatch, datetime(YEAR + 1, 1, 5, 9, tzinfo=SHANGHAI))
    town = Town(tmp_path, monkeypatch)
    yield town
    town.stop()


def refusal_of(town, meeting, minutes):
    """Return the page that refuses to begin this record."""
    with pytest.raises(AssertionError, match="没有在册的人员") as refusal:
        meetings.begin_record(town, meeting, minutes, "")
    return str(refusal.value)


def open_posts(office):
    office.click("组织")
    office.click_name("第一党支部")
    office.click("登记任免")


def test_town_that_begins_in_january_submits_last_years_yearbook(town):
    operations.install(town)
    setup.enter_town(town, elected_on="2027-1-1")
    setup.open_accounts(town)
    assert "名册日期" in refusal_of(town, meetings.LECTURE, material.LECTURE_MINUTES)

    office = town.signed_in("dangjian")
    office.click("更多", "导入名单", "党员")
    office.fill("名册日期", "2026-1-1")
    setup.preview(office, "党员花名册.xlsx", material.roster())
    assert "15 人，在支部的起始日期从2027年1月1日提前到2026年1月1日" in office.text
    office.click("导入")
    meetings.record_lecture_late(town)

    refusal = refusal_of(town, COMMITTEE, COMMITTEE_MINUTES)
    assert ("任职日期" in refusal, "点“登记任免”" in refusal, "名册日期" in refusal) == (True, True, False)
    for name, post in POSTS.items():
        open_posts(office)
        office.click_name(name)
        office.click("撤销这条任职")
        open_posts(office)
        office.select("党员", name)
        office.select("职务", post)
        office.fill("任职日期", "2024-6-1")
        office.fill("依据", "批复")
        office.click_name("登记")
    clerk = meetings.begin_record(town, COMMITTEE, COMMITTEE_MINUTES, "3月2日")
    clerk.click_name("缺席 0 人")
    clerk.click("都没有", "提交主持人确认")
    town.signed_in(SECRETARY).click("请确认会议记录", "确认定稿")

    clerk.click("会议", "工作手册")
    for words in ("三会一课 2 次", f"党员 {len(FIRST_NAMES)} 人", "转入 0 人次"):
        assert words in clerk.text
    clerk.click("打印手册")
    assert all(name in clerk.text for name in FIRST_NAMES)
    for meeting in (COMMITTEE, meetings.LECTURE):
        assert clerk.row(meeting.day).split()[-3:] == [*map(str, meeting.counts), SECRETARY]


def test_first_pages_know_a_series_that_no_branch_holds_yet(town):
    operations.install(town)
    office = town.signed_in("dangjian")
    office.click("安排每月的主题党日")
    office.fill("开始", "14:30")
    office.click("预览日期", "确认日期并保存")
    assert "每月的主题写在" in office.text
    office = town.signed_in("dangjian")
    assert ("还没有登记支部" in office.text, "下一次还没有安排" in office.text) == (True, False)
    assert re.search(r"写\d+月的主题", office.text)
    office.click("更多", "建档进度")
    assert "写每月的主题" in office.text


def test_judge_marks_the_lines_of_meetings_for_the_year_before_the_installation(town):
    operations.install(town)
    setup.enter_town(town)
    setup.open_accounts(town)
    operations.open_to_phones(town)
    operations.let_judges_score_outside(town)
    office = town.signed_in("dangjian")
    office.click("更多", "导入名单", "党员")
    office.fill("名册日期", "2026-1-1")
    setup.preview(office, "党员花名册.xlsx", material.roster())
    office.click("导入")
    with town.intranet.app_context():
        db.session.execute(update(Unit).where(Unit.enabled_on.is_not(None)).values(enabled_on=date(YEAR, 1, 1)))
        db.session.commit()
    meetings.record_lecture_late(town)

    office.click("评定", "发起评定")
    office.click("使用此表", near="服务站考评表")
    office.click("全选", near="站点")
    first, *others = material.MARKS
    office.fill("没有账号的评委，第 1 名", first)
    office.click("添加评委")
    for number, name in enumerate(others, 2):
        office.fill(f"没有账号的评委，第 {number} 名", name)
    office.click("开始评分", "制发评委条")
    judge = town.scan(office, near=first)
    judge.click("开始评分")
    judge.click_name(next(iter(material.STATIONS)))
    judge.click("开始评分")
    for line in ("三会一课", "主题党日"):
        assert f"{line}完成率：无数据，请按纸质资料评分" in judge.text
        judge.click_name(f"更多 ：{line}")
        judge.fill(f"其他分数 ：{line}", "4")
    judge.click("提交")
    with town.intranet.app_context():
        assert db.session.scalars(select(Mark.points)).all() == [4, 4]


def test_first_pages_lead_from_an_imported_plan_to_februarys_party_day_on_a_phone(town):
    operations.install(town)
    office = town.signed_in("dangjian")
    assert "安排每月的主题党日" in office.text
    setup.enter_town(town)
    operations.open_to_phones(town)
    setup.open_accounts(town)

    office = town.signed_in("dangjian")
    office.click("日程", "年", "导入计划")
    setup.preview(office, "计划.csv", f"{YEAR + 1}年主题党日计划\n月份,活动主题\n2月,新春走访".encode())
    office.click("导入", "更多", "建档进度", "安排每月的主题党日")
    office.fill("开始", "14:30")
    office.click("预览日期", "确认日期并保存")
    town.work()
    card = town.scan(setup.print_cards(town), near=material.CARD_HOLDER).text
    assert len(re.findall("主题党日：新春走访 .*?河湾东党群服务站", card)) == card.count("2月14日 周日") == 1
