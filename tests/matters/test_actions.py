"""The way of a matter: who holds it, until when, and what is refused. By the actions, on a database."""

from dataclasses import replace
from functools import partial

import pytest

from tests.matters.telling import (
    LAMP,
    accepted,
    account,
    ago,
    begun,
    done,
    dropped,
    edit,
    load,
    planned,
    refusal,
    reported,
    unit,
)
from xiqiao.calendar.holidays import known_days
from xiqiao.calendar.working_days import add_working_days
from xiqiao.core.clock import now, today
from xiqiao.core.text import day
from xiqiao.matters.accepting import accept, hand_over, reword, send_back
from xiqiao.matters.actions import finish_step
from xiqiao.matters.acts import ACTS
from xiqiao.matters.closing import drop, object_to_dropping, rate, reopen
from xiqiao.matters.joining import join, separate
from xiqiao.matters.models import NO_LIMIT, Satisfaction, Track
from xiqiao.matters.notices import post_notice
from xiqiao.matters.project_changes import propose, report_progress
from xiqiao.matters.report_titles import title_of
from xiqiao.matters.search_index import matter_differences
from xiqiao.matters.settings import DECISION_LINES, STEP_TABLE, TRACK_STEPS
from xiqiao.matters.step_acts import add_note, extend, skip_step
from xiqiao.matters.steps import is_vote, next_step, steps_now
from xiqiao.matters.taking_back import rewrite, take_back
from xiqiao.matters.votes import enter_votes
from xiqiao.meetings.votes.models import Method
from xiqiao.meetings.votes.voting import Figures
from xiqiao.rulebook.actions import change_rule

pytestmark = pytest.mark.usefixtures("context")


def test_more_time_is_asked_for_once():
    matter = accepted(reported())
    due = matter.due_on
    for due_on, days, why in (
        (ago(1), 1, "以前"),
        (NO_LIMIT, 1, "以前"),
        (due, 0, "最多延 6 个"),
        (today(), 7, "最多延 6 个"),
    ):
        matter.due_on = due_on
        assert why in refusal(extend, matter, days, "等配件", edit(matter))
    extend(matter, 6, "等配件", edit(matter))
    assert not ACTS["extension"].is_possible(matter)
    assert (matter.steps[-1].text, matter.steps[-1].sentence) == ("等配件", f"延到{day(matter.due_on)}")
    assert matter.due_on == add_working_days(due, 6, known_days()).day
    assert "已经延过期" in refusal(extend, matter, 1, "还在等", edit(matter))
    take_back(done(matter), "写错了", edit=edit(matter))
    assert next_step(matter.steps).more_days == 6, "nobody gets a second extension by taking a step back"
    project = planned()
    assert "事先定好" in refusal(extend, project, 1, "雨季", edit(project))


def test_a_matter_is_sent_back_once():
    matter = accepted(reported(), to=unit("东一"))
    due = matter.due_on
    send_back(matter, "不归我们管", edit(matter, "feng"))
    assert (matter.holder, matter.due_on, matter.steps[-2].text) == (unit("樵东村"), due, "不归我们管")
    assert (matter.steps[1].sentence, matter.theme) == ("交东一办", "环境")
    for other in (matter, accepted(reported(), unit("樵东村")), done(accepted(reported(), unit("樵西村")))):
        assert "只有交办来、还没有答复" in refusal(send_back, other, "不归我们管", edit(other))
    hand_over(matter, steps_now(matter.steps)[0], unit("东一"), "", edit(matter))
    assert "已经退回过一次" in refusal(send_back, matter, "还是不归我们管", edit(matter, "feng"))


def test_steps_are_done_in_turn_and_skipped_only_where_the_track_allows():
    matter = reported()
    assert "必经的步骤" in refusal(skip_step, matter, "不想办", edit(matter))
    for is_skipped in (False, True):
        assert "现在要办的是“受理”" in refusal(
            finish_step, matter, matter.steps[3], is_skipped=is_skipped, edit=edit(matter)
        )
    assert "今天以后" in refusal(done, matter, on=ago(-1))
    matter = done(accepted(matter, unit("西樵镇")))
    assert matter.holder == unit("樵东村"), "the village calls when the town has answered"
    skip_step(matter, "没有留电话", edit(matter))
    assert (matter.stage, matter.due_on, matter.ended_on) == ("", NO_LIMIT, today())
    assert (matter.steps[4].is_skipped, matter.steps[4].text) == (True, "没有留电话")
    assert "已办结，没有登记。要接着办的，先重新办理" in refusal(add_note, matter, "晚了", edit(matter))


def test_a_matter_keeps_the_steps_of_its_first_day():
    matter = reported()
    rule, at = TRACK_STEPS[Track.SMALL], now()
    rows = [row for row in rule.first[0].value if row[0] != "回访"]
    change_rule(rule, rows, today(), source="镇办会议", reason="先不回访", drawn_from=0, by=account("lin"), at=at)
    assert [step.name for step in matter.steps] == ["受理", "交办", "办理", "答复", "回访", "办结"]
    assert [step.name for step in reported().steps] == ["受理", "交办", "办理", "答复", "办结"]


@pytest.mark.parametrize(
    ("key", "label"),
    [
        ("voting.officers", "选举书记、副书记"),
        ("voting.extension", "延长预备期"),
        ("voting.dismissal", "取消预备党员资格"),
    ],
)
def test_a_vote_on_people_is_not_offered_but_a_stored_one_still_opens(key, label):
    step_line = f"表决 本单位 5 {label} 不可跳过"
    for table, line in ((STEP_TABLE, step_line), (DECISION_LINES, f"1 人事 某事 经济社 无 {label} 5 否 章程")):
        with pytest.raises(ValueError, match=f"“{label}”不对"):
            table.parse(line)
    rule = TRACK_STEPS[Track.SMALL]
    rows = [*rule.first[0].value, *STEP_TABLE.parse("表决 本单位 5 党员大会决议 不可跳过")]
    rows[-1][3] = key
    change_rule(rule, rows, today(), source="镇办会议", reason="加表决", drawn_from=0, by=account("lin"), at=now())
    assert label in STEP_TABLE.show(rows)
    assert is_vote(reported().steps[-1])


@pytest.mark.parametrize(
    ("text", "title"),
    [
        (LAMP, "村口第二盏路灯不亮，晚上看不见路"),
        ("请打13800009999找我。路灯不亮", "请打138****9999找我"),
        ("路" * 24, "路" * 24),
        ("路" * 25, "路" * 23 + "…"),
        ("！井盖松了\n很危险", "井盖松了"),
        ("？？", "？？"),
        ("1、校门口没地方停车\n2、饭太硬", "校门口没地方停车"),
        ("一、二队的路灯不亮", "一、二队的路灯不亮"),
        ("1、十字路口的灯坏了", "十字路口的灯坏了"),
        ("1.5米高的墙要倒了", "1.5米高的墙要倒了"),
    ],
)
def test_a_title_is_the_first_sentence_without_phones(text, title):
    assert title_of(text) == title


def test_a_direct_report_is_not_handed_to_its_village():
    matter = reported(is_direct=True)
    assert "直接交镇" in refusal(accepted, matter, unit("东一"), "lin")
    assert not reported(at="西樵镇", is_direct=True).is_hidden_from(unit("西樵镇"))


def test_each_act_refuses_a_stale_version_and_counts_as_a_change_that_the_search_knows():
    lamp, other, decision, funded = reported(), reported(), begun(), done(done(done(begun(Track.FUNDED))))
    first, hand, _, answer, *_ = lamp.steps
    late = dropped(reported())
    for act, matter, *arguments in (
        (partial(accept, to=None, theme="", title="路灯"), lamp, first),
        (extend, lamp, 1, "甲"), (hand_over, lamp, hand, unit("东一"), "乙"),
        (send_back, lamp, "丙"), (join, lamp, other), (separate, lamp), (drop, lamp, "丁"), (reopen, lamp, "戊"),
        (finish_step, lamp, answer, "己"), (skip_step, lamp, "庚"), (rate, lamp, Satisfaction.FAIRLY, "辛"),
        (take_back, lamp, "壬"), (propose, lamp, "癸"), (reword, lamp, "灯"), (rewrite, lamp, hand.id, "子"),
        (object_to_dropping, late, late, "丑"), (report_progress, planned(), "寅", None, "", today()),
        (partial(enter_votes, method=Method.HANDS, figures=Figures(5, 5, against=5), text="卯", on=today()), decision, decision.steps[0]),
        (partial(post_notice, text="辰", place="公开栏", on=today()), funded, funded.steps[3]),
    ):  # fmt: skip
        fresh = edit(load(matter.id), "lin")
        stale = replace(fresh, drawn_from=matter.version - 1)
        assert "打开页面之后改过" in refusal(act, matter, *arguments, edit=stale), act
        act(matter, *arguments, edit=fresh)
        assert load(matter.id).version > fresh.drawn_from, act
        assert not list(matter_differences()), act
    assert {"延期", "退回", "分开办理"} < {step.name for step in lamp.steps}
