"""The way of a matter: who holds it, until when, and what is refused. By the actions, on a database."""

import pytest

from tests.matters.telling import (
    LAMP,
    accepted,
    account,
    answered,
    done,
    edit,
    refusal,
    reported,
    unit,
)
from xiqiao.calendar.holidays import known_days
from xiqiao.calendar.working_days import add_working_days
from xiqiao.core.clock import now, today
from xiqiao.matters.actions import add_note, extend, hand_over, send_back, skip_step
from xiqiao.matters.closing import drop, rate, reopen
from xiqiao.matters.joining import join, separate
from xiqiao.matters.models import ANSWER, MatterState, Satisfaction, Track
from xiqiao.matters.project_changes import propose
from xiqiao.matters.queries import read_whole
from xiqiao.matters.reports import title_of
from xiqiao.matters.settings import TRACK_STEPS
from xiqiao.matters.steps import next_step, steps_now
from xiqiao.matters.taking_back import rewrite, take_back
from xiqiao.rulebook.actions import change_rule

pytestmark = pytest.mark.usefixtures("context")


def test_who_did_the_last_step_takes_it_back_and_it_waits_as_before():
    matter = accepted(reported(), to=unit("东一"))
    due = matter.due_on
    matter = done(matter, "通了下水道。", by="feng")
    assert (matter.stage, matter.holder.short_name) == ("回访", "樵东村")
    assert "只能撤回自己刚办的一步" in refusal(take_back, matter, "错了", edit=edit(matter))
    add_note(matter, "打过电话。", edit(matter))
    take_back(matter, "写到别的事上了", edit=edit(matter, "feng"))
    matter = read_whole(matter)
    assert (matter.stage, matter.holder.short_name, matter.due_on) == ("答复", "东一", due)
    told = {step.name: step.text for step in matter.steps}
    assert (told["答复（已撤回）"], told["撤回"]) == ("通了下水道。", "写到别的事上了")
    assert "只能撤回自己刚办的一步" in refusal(take_back, matter, "再撤", edit=edit(matter, "feng"))
    matter = done(matter, "灯泡换了。", by="feng")
    rate(matter, Satisfaction.SATISFIED, "", edit=edit(matter))
    matter = read_whole(matter)
    assert (matter.state, [step.text for step in matter.steps if step.entry == ANSWER]) == (
        MatterState.DONE,
        ["灯泡换了。"],
    )
    assert "只能撤回自己刚办的一步" in refusal(take_back, matter, "晚了", edit=edit(matter, "feng"))


def test_more_time_is_asked_for_once():
    matter = accepted(reported())
    due = matter.due_on
    assert "最多延 6 个工作日" in refusal(extend, matter, 7, "等配件", edit(matter))
    extend(matter, 6, "等配件", edit(matter))
    assert matter.due_on == add_working_days(due, 6, known_days()).day
    assert "已经延过期" in refusal(extend, matter, 1, "还在等", edit(matter))
    take_back(done(matter), "写错了", edit=edit(matter))
    assert next_step(matter.steps).more_days == 6, "nobody gets a second extension by taking a step back"


def test_a_matter_is_sent_back_once():
    matter = accepted(reported(), to=unit("东一"))
    send_back(matter, "不归我们管", edit(matter, "feng"))
    assert matter.holder == unit("樵东村")
    hand_over(matter, steps_now(matter.steps)[0], unit("东一"), "", edit(matter))
    assert "已经退回过一次" in refusal(send_back, matter, "还是不归我们管", edit(matter, "feng"))


def test_what_has_to_be_cannot_be_skipped_and_the_rest_only_with_a_reason():
    matter = reported()
    assert "必经的步骤" in refusal(skip_step, matter, "不想办", edit(matter))
    matter = answered(text="井盖松了")
    skip_step(matter, "没有留电话", edit(matter))
    assert matter.state is MatterState.DONE


def test_a_matter_keeps_the_steps_of_its_first_day():
    matter = reported()
    rule, at = TRACK_STEPS[Track.SMALL], now()
    rows = [row for row in rule.first[0].value if row[0] != "回访"]
    change_rule(rule, rows, today(), source="镇办会议", reason="先不回访", drawn_from=0, by=account("lin"), at=at)
    assert [step.name for step in matter.steps] == ["受理", "交办", "办理", "答复", "回访", "办结"]
    assert [step.name for step in reported(text="井盖松了").steps] == ["受理", "交办", "办理", "答复", "办结"]


@pytest.mark.parametrize(
    ("text", "title"),
    [
        (LAMP, "村口第二盏路灯不亮，晚上看不见路"),
        ("请打13800009999找我。路灯不亮", "请打138****9999找我"),
        ("路" * 80, "路" * 23 + "…"),
        ("井盖松了\n很危险", "井盖松了"),
        ("1、校门口没地方停车\n2、饭太硬", "校门口没地方停车"),
        ("1.5米高的墙要倒了", "1.5米高的墙要倒了"),
    ],
)
def test_a_title_is_the_first_sentence_without_phones(text, title):
    assert title_of(text) == title


def test_a_direct_report_is_not_handed_to_its_village():
    matter = reported(is_direct=True)
    assert "直接交镇" in refusal(accepted, matter, unit("东一"), "lin")


def test_each_act_refuses_a_stale_version():
    matter = reported()
    stale = edit(matter)
    matter.bump()
    for act, *arguments in (
        (rewrite, 1, ""), (take_back, ""), (reopen, ""), (drop, ""), (propose, ""), (rate, None, ""), (send_back, ""),
        (skip_step, ""), (extend, 1, ""), (join, matter), (separate,),
    ):  # fmt: skip
        assert "有人在您打开页面之后改过" in refusal(act, matter, *arguments, edit=stale), act
