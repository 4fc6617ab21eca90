"""True days: what was done before it is entered has its own day, between those of the steps around it."""

from datetime import date

import pytest

from tests.matters.deciding import consulted, record_begun
from tests.matters.telling import accepted, dropped, edit, funded, load, posted, refusal, reported, undone
from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.working_days import add_working_days
from xiqiao.core.clock import now, today
from xiqiao.core.display.formatting import day
from xiqiao.matters.jobs import update_open_matters
from xiqiao.matters.models import Level
from xiqiao.matters.reports.texts import forwarding_text
from xiqiao.matters.steps import next_step, steps_now
from xiqiao.matters.workflow.accepting import hand_over, send_back
from xiqiao.matters.workflow.actions import finish_step
from xiqiao.matters.workflow.notices import end_notice_if_over
from xiqiao.matters.workflow.side_actions import extend

pytestmark = pytest.mark.usefixtures("context")


def test_notice_step_is_due_one_working_day_after_the_notice_period_ends():
    for days_ago in (0, 30):
        matter = posted(funded(30), days_ago=days_ago)
        until = next_step(matter.steps).until
        assert until == ago(days_ago - 15)
        assert matter.due_on == add_working_days(max(until, today()), 1, known_days()).day, days_ago


def test_meeting_or_notice_of_a_matter_cannot_be_dated_before_the_previous_step():
    matter = consulted()
    assert matter.since == ago(2), "since the vote, not since it was entered"
    assert refusal(record_begun, matter, 10) == f"日期早于上一步“两委商议”的{day(ago(2))}。"
    matter = funded(days_ago=1)
    assert matter.steps[-1].level is Level.VILLAGE, "验收"
    assert "不是党员大会" in refusal(record_begun, matter)
    assert "早于上一步“评议”" in refusal(posted, matter, days_ago=2)


def test_optional_steps_do_not_move_the_deadline_of_the_answer():
    matter = accepted(reported())
    due = matter.due_on
    finish_step(matter, steps_now(matter.steps)[1], "去看过。", edit=edit(matter))
    assert matter.due_on == due
    matter = undone(matter, "办理")
    assert matter.due_on == due
    hand_over(matter, steps_now(matter.steps)[0], unit("东一"), "", edit(matter))
    send_back(matter, "归村里管", edit(matter, "feng"))
    update_open_matters(now())
    assert load(matter.id).due_on == due
    assert "最多延 6 个工作日" in refusal(extend, matter, 7, "等配件", edit(matter))


def test_work_step_may_be_dated_before_the_report_was_accepted():
    matter = accepted(reported())
    finish_step(matter, steps_now(matter.steps)[1], "换了灯泡。", on=ago(3), edit=edit(matter))
    assert (matter.steps[2].done_on, matter.since) == (ago(3), today())


def test_notice_can_be_closed_on_its_last_day_without_a_reason():
    matter = posted(funded())
    notice = next_step(matter.steps)
    notice.until = today()
    end_notice_if_over(matter, notice, "", edit(matter))
    assert (notice.remark, notice.text) == ("无", "拟修文化楼")


def test_forwarding_text_names_the_last_working_day_before_the_deadline(monkeypatch):
    matter = accepted(reported())
    matter.due_on = date(2126, 12, 23)
    monkeypatch.setattr("xiqiao.matters.reports.texts.today", lambda: date(2126, 12, 20))
    assert "12月20日 周五前办好" in forwarding_text(matter)
    assert forwarding_text(dropped(matter)) == ""
