"""A pasted 组织生活会 stays closed, but leaves its 议题 and its tasks."""

from datetime import UTC, datetime

import pytest
from sqlalchemy import select

from tests.meetings.editor.clerk import Clerk
from tests.meetings.editor.helpers import answered, begun
from tests.meetings.helpers import kinds_of, loaded
from tests.support.cast import person, unit
from tests.support.days import stop_clock
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.models import AgendaItem, Meeting, Sitting
from xiqiao.meetings.proposals.answers import answer_fact
from xiqiao.meetings.proposals.closed_tasks import ClosedTask
from xiqiao.meetings.reading.tasks import TaskReading

PAGE = "/meetings/1/minutes"
FIX = "由李丽华负责，3月底前安排一次现场党课"
TEXT = f"一、述职\n何炳坤作风拖沓。\n二、查摆问题\n1. 问题：党课形式单一。{FIX}。"


def life_meeting(visitor):
    return begun(visitor, TEXT, kind="组织生活会")


def finalise(clerk):
    answered(clerk.open(PAGE)).press("没有表决").press("登记纸质签字").press("登记签字并定稿")


@pytest.fixture
def book(in_db):
    return in_db(lambda: f"/meetings/books/{unit('东一').id}/book?year=2026")


def test_task_is_offered_through_its_form_and_joins_the_list_of_fixes(visitor, in_db, book):
    feng = life_meeting(visitor)
    assert "上级、镇领导和纪检都看得到" in feng.page
    feng.press("交给李丽华")
    assert "上级也看得到这一句" in feng.page
    assert [feng.value(name) for name in ("text", "owner_name", "problem")] == [FIX, "李丽华", "党课形式单一"]
    assert in_db(lambda: loaded(1).tasks) == []
    feng.press("交办", text="到红色展馆学习")
    assert not any(offer.startswith("交给") for offer in feng.offers())
    finalise(feng)
    assert in_db(lambda: [(task.text, task.problem) for task in loaded(1).tasks]) == [
        ("到红色展馆学习", "党课形式单一")
    ]
    printed = visitor("liang").open(book)
    assert ("到红色展馆学习" in printed, "形式单一" in printed, "拖沓" in printed) == (True, False, False)


def test_village_gets_no_offer_and_no_filled_form(visitor):
    url = life_meeting(visitor).tree.xpath("//a[@class='offer'][contains(., '交给')]/@href")[0]
    liang = visitor("liang")
    liang.open(url, 403)
    for path in (PAGE, f"/meetings/1/tasks/new?said={url.rpartition('said=')[2]}"):
        assert "现场党课" not in liang.open(path).html


def test_task_that_was_typed_is_not_offered_again(visitor):
    feng = life_meeting(visitor).press("交办", text="安排一次现场党课", owner_name="李丽华")
    assert not any(offer.startswith("交给") for offer in feng.open(PAGE).offers())


def test_problem_is_taken_only_from_a_label_before_the_task(context):
    for kind, before, problem in [
        ("life_meeting", "四、整改\n1. 党课形式单一。", "未写明"),
        ("life_meeting", "问题1：党课形式单一。\n", "党课形式单一"),
        ("life_meeting", "四、整改措施\n2、", "未写明"),
        ("members_meeting", "二、党课。", ""),
        ("members_meeting", "问题：党课太少。", "党课太少"),
    ]:
        offer = ClosedTask(TaskReading(FIX, ("李丽华",), None), AgendaItem(text=before + FIX, decision=""))
        assert offer.form_values(Meeting(sitting=Sitting(kinds=kinds_of(kind))))["problem"] == problem


def test_stated_year_joins_the_summary(visitor, in_db, monkeypatch):
    stop_clock(monkeypatch, datetime(2027, 1, 8, tzinfo=UTC))
    feng = begun(visitor, f"东一党支部2026年度组织生活会会议记录\n地点：东一祠堂\n{TEXT}", kind="组织生活会")
    assert "年度" not in feng.press("都对").open_questions
    assert in_db(lambda: loaded(1).sitting.year) == 2026


def test_topics_answered_beside_the_hint_reach_outsiders_and_the_yearbook(visitor, book):
    feng = life_meeting(visitor)
    assert "议题印进工作手册" in feng.page
    finalise(feng.press("述职；查摆问题"))
    for path in (book, "/meetings/1/documents/record", "/meetings/1/versions/1"):
        page = visitor("liang").open(path)
        assert ("查摆问题" in page, "拖沓" in page) == (True, False), path


def test_topics_stay_closed_until_they_are_answered_beside_the_hint(visitor, in_db):
    def is_read():
        return "欠交党费" in visitor("liang").open("/meetings/1/documents/record")

    old_tab = begun(visitor, TEXT).press("确定议题", value="关树根欠交党费的事")
    in_db(lambda: answer_fact(loaded(1), kinds=kinds_of("life_meeting"), by=person("feng"), at=now()))
    assert not is_read()
    old_tab.press("确定议题", value="关树根欠交党费")
    assert not is_read()
    feng = Clerk(visitor("feng"), PAGE)
    assert "再确定一次才印进工作手册" in feng.page
    feng.press("确定议题")
    assert is_read()


@pytest.mark.parametrize(("login", "reads"), [("feng", True), ("zhou", True), ("liang", False)])
def test_list_prints_criticism_only_by_a_logged_tick(visitor, in_db, login, reads):
    def logged():
        return db.session.scalars(select(Entry.ref_id).filter_by(act="access.criticism_printed")).all()

    life_meeting(visitor)
    clerk = Clerk(visitor(login), "/meetings")
    assert not clerk.tree.get_element_by_id("with-criticism").checked
    assert "拖沓" not in clerk.visitor.post("/meetings/many", act="print", chosen=1)
    assert in_db(logged) == []
    assert ("拖沓" in clerk.visitor.post("/meetings/many", act="print", chosen=1, criticism="y")) is reads
    assert in_db(logged) == [1] * reads
