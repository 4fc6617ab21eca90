"""From an empty installation, a 联席会议's problem is solved, heard, counted, and then taken up again."""

from datetime import datetime

import pytest

from tests.support.days import stop_clock
from tests.town_year import operations, setup
from tests.town_year.material import CLERK, SECRETARY, word_text
from tests.town_year.town import YEAR, Town
from xiqiao.core.clock import SHANGHAI

pytestmark = pytest.mark.slow

TASK = "修好河边的路灯"
ANSWER = "陈大妈门口的灯换好了"


@pytest.fixture
def town(tmp_path, monkeypatch):
    stop_clock(monkeypatch, datetime(YEAR, 3, 2, 9, tzinfo=SHANGHAI))
    town = Town(tmp_path, monkeypatch)
    yield town
    town.stop()


def begin_record(town, month):
    office = town.signed_in("dangjian")
    office.click("会议", "记录会议")
    office.click_name("河湾社区")
    head = f"时间：{YEAR}年{month}月9日9:00\n地点：河湾东党群服务站\n主持人：{SECRETARY}\n记录人：{CLERK}"
    office.fill("原文", f"季度联席会议记录\n{head}\n居民代表谈了河边的情况。")
    office.click("读取原文")
    office.choose("季度联席会议")
    office.click("开始记录", "都对")
    return office


def finalise(office):
    """Finalise the open record, and return the text of its Word file."""
    office.choose(SECRETARY, CLERK, near="参加人员")
    office.click("保存", near="参加人员")
    office.click("都没有", "登记纸质签字", "登记签字并定稿", "下载 Word")
    return word_text(office.download)


def year_text(town):
    office = town.signed_in("dangjian")
    office.click("会议", "工作手册")
    return office.text


def convert_and_answer(office):
    office.click("会议", "会议任务")
    office.click_name(TASK)
    office.click_name("转为新的微实事")
    office.click("提交", "受理")
    office.fill("给反映人的答复", ANSWER)
    office.click("答复")


def test_solved_problem_is_heard_and_counted_until_its_reporter_objects(town):
    operations.install(town)
    setup.enter_town(town)
    with town.part("The problem is raised", month=3, day=10):
        office = begin_record(town, 3)
        office.fill("任务", TASK)
        office.fill("责任人", SECRETARY)
        office.fill("期限", "6月30日")
        office.click_name("交办")
        finalise(office)
    with town.part("It is solved, and nobody rates the answer", month=5, day=6):
        convert_and_answer(town.signed_in("dangjian"))
        assert "已办结0项" in year_text(town)
    with town.part("It is heard", month=6, day=10):
        office = begin_record(town, 6)
        assert office.row(TASK) == f"{SECRETARY}：{TASK} （已办结：转成的事项已办结）"
        office.fill("内容", "通报了办理情况。", near="上次会议议定事项落实情况")
        office.click("保存", near="通报了办理情况。")
        minutes, minutes_url = finalise(office), office.url
        assert f"{TASK}（{SECRETARY}）：转成的事项已办结" in minutes
        assert ANSWER not in minutes
        assert "已办结1项" in year_text(town)
    with town.part("The reporter objects", month=6, day=15):
        office = town.signed_in("dangjian")
        office.click("办事")
        office.click_name(TASK, near="我反映的")
        office.choose("不满意")
        office.fill("哪里不满意", "又不亮了")
        office.click_name("提交评价")
        assert "已办结0项" in year_text(town)
        office.open(minutes_url)
        assert office.row(TASK).endswith("转成的事项已办结")
    with town.part("It is on the agenda again", month=9, day=10):
        assert begin_record(town, 9).row(TASK).startswith(f"{SECRETARY}：{TASK} （{YEAR}年6月30日前）")
