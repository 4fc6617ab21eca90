"""True days: what was done before it is entered has its own day, between those of the steps around it."""

import pytest

from tests.matters.telling import accepted, account, ago, begun, done, edit, load, refusal, reported, unit
from tests.matters.test_decisions import ALL_FOR, consulted, voted
from tests.matters.test_taking_back import taken_back
from xiqiao.calendar.holidays import known_days
from xiqiao.calendar.working_days import add_working_days
from xiqiao.core.clock import now, today
from xiqiao.matters.accepting import hand_over, send_back
from xiqiao.matters.actions import finish_step
from xiqiao.matters.models import Level, Track
from xiqiao.matters.nightly import update_open_matters
from xiqiao.matters.notices import post_notice
from xiqiao.matters.step_acts import extend
from xiqiao.matters.steps import next_step, steps_now
from xiqiao.matters.votes import begin_record
from xiqiao.meetings.votes.voting import Figures

pytestmark = pytest.mark.usefixtures("context")


def test_what_was_said_of_a_notice_is_written_down_when_it_is_over_and_no_late_entry_makes_it_late():
    for posted in (0, 30):
        matter = done(begun(Track.COOPERATIVE, at="东一", listed_as="社1"), on=ago(40))
        matter = voted(voted(matter, Figures(5, 5, in_favour=5), 35)[1], ALL_FOR, 32)[1]
        step = next_step(matter.steps)
        post_notice(matter, step, text="同意出租。", place="公开栏", on=ago(posted), edit=edit(matter))
        assert step.until == add_working_days(ago(posted), matter.notice_days, known_days()).day
        assert matter.due_on == add_working_days(max(step.until, today()), 1, known_days()).day, posted


def test_nothing_is_made_public_or_minuted_before_what_comes_first():
    matter = consulted()
    assert matter.since == ago(2), "since the vote, not since it was entered"
    step = next_step(matter.steps)
    early = refusal(begin_record, matter, step, ago(10), "村委会", by=account("wen"), at=now())
    assert early == f"日期早于上一步“两委商议”的{ago(2).year}年{ago(2).month}月{ago(2).day}日。"
    matter = done(done(done(begun(Track.FUNDED), on=ago(5)), on=ago(1)), on=ago(1))
    assert matter.steps[-1].level is Level.VILLAGE, "验收"
    step = next_step(matter.steps)
    assert "不是党员大会" in refusal(begin_record, matter, step, today(), "", by=account("wen"), at=now())
    assert "早于上一步“评议”" in refusal(
        post_notice, matter, step, text="拟修文化楼", place="公开栏", on=ago(2), edit=edit(matter)
    )
    post_notice(matter, step, text="拟修文化楼", place="公开栏", on=ago(1), edit=edit(matter))


def test_what_may_be_left_out_takes_no_time_from_the_answer_either():
    matter = accepted(reported())
    due = matter.due_on
    finish_step(matter, steps_now(matter.steps)[1], "去看过。", edit=edit(matter))
    assert matter.due_on == due
    update_open_matters(now())
    assert load(matter.id).due_on == due
    matter = taken_back(load(matter.id), "办理")
    assert matter.due_on == due
    hand_over(matter, steps_now(matter.steps)[0], unit("东一"), "", edit(matter))
    send_back(matter, "归村里管", edit(matter, "feng"))
    update_open_matters(now())
    matter = load(matter.id)
    assert matter.due_on == due
    assert "最多延 6 个工作日" in refusal(extend, matter, 7, "等配件", edit(matter))


def test_work_that_was_done_before_the_report_was_taken_up_has_its_own_day():
    matter = accepted(reported())
    finish_step(matter, steps_now(matter.steps)[1], "换了灯泡。", on=ago(3), edit=edit(matter))
    assert (matter.steps[2].done_on, matter.since) == (ago(3), today())
