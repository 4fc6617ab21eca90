"""撤回: what can be taken back by whom, how the matter waits then, and that nothing of what was written is lost."""

import pytest
from flask import current_app

from tests.matters.telling import (
    accepted,
    account,
    ago,
    answered,
    begun,
    done,
    edit,
    load,
    rated,
    refusal,
    reported,
    unit,
)
from tests.matters.test_decisions import ALL_FOR, reviewed, voted
from tests.meetings.conftest import loaded as record_loaded
from tests.once import told_once
from xiqiao.accounts.grant_queries import with_grants
from xiqiao.core.clock import now, today
from xiqiao.core.text import day
from xiqiao.matters.actions import Edit, finish_step
from xiqiao.matters.closing import rate, reopen
from xiqiao.matters.joining import join
from xiqiao.matters.models import MatterState, Satisfaction, Track
from xiqiao.matters.notices import post_notice
from xiqiao.matters.queries import read_whole
from xiqiao.matters.step_acts import add_note, skip_step
from xiqiao.matters.step_days import ordering_day, proposed_day
from xiqiao.matters.step_defaults import fresh_step_form
from xiqiao.matters.steps import next_step
from xiqiao.matters.taking_back import rewritable_steps, rewrite, steps_to_take_back, take_back
from xiqiao.matters.votes import recorded_votes, take_over_vote
from xiqiao.meetings.votes.voting import Figures

pytestmark = pytest.mark.usefixtures("context")


def person(login):
    return with_grants(account(login), today())


def defaults(matter):
    with current_app.test_request_context():
        return fresh_step_form(matter, next_step(matter.steps)).data


def offered(matter, by="wen"):
    return [step.name for step in steps_to_take_back(matter, person(by))]


def taken_back(matter, name="", by="wen"):
    """Take back the last step, or the one with this name."""
    found = next((step.id for step in steps_to_take_back(matter, person(by)) if step.name == name), None)
    assert found or not name, f"{name} is not among {offered(matter, by)}"
    take_back(matter, "日期写错了", found, edit=Edit(person(by), now(), matter.version))
    return read_whole(matter)


@told_once(lambda matter, meeting: (load(matter), record_loaded(meeting)))
def finished():
    """Return a decision of last month, and the record of its members' meeting."""
    matter, meeting = reviewed()
    matter = voted(matter, ALL_FOR)[1]
    for _ in range(2):
        step = next_step(matter.steps)
        post_notice(matter, step, text="同意改造。", place="公开栏", on=today(), edit=edit(matter))
        step.until = today()
        matter = done(matter)
    assert matter.state is MatterState.DONE
    return matter, meeting


def test_one_vote_of_a_finished_decision_is_taken_back_and_entered_between_its_neighbours():
    matter, _ = finished()
    assert offered(matter)[-2:] == ["两委商议", "党组织提议"]
    matter = taken_back(matter, "两委商议")
    assert (matter.state, matter.stage, matter.ended_on) == (MatterState.OPEN, "两委商议", None)
    assert [defaults(matter)[name] for name in ("entitled", "present", "in_favour")] == [9, 8, None]
    assert "早于上一步“党组织提议”" in refusal(voted, matter, ALL_FOR, 4)
    assert "晚于下一步“党员大会审议”" in refusal(voted, matter, ALL_FOR, 0)
    passed, matter = voted(matter, ALL_FOR, 1)
    assert (passed, matter.state, matter.ended_on) == (True, MatterState.DONE, today())
    assert [step.text for step in matter.steps if "撤回" in step.name] == ["同意。", "日期写错了"]


def test_what_is_entered_again_begins_with_its_former_day_or_the_nearest_between_its_neighbours():
    matter, _ = finished()
    days = {step.name: ordering_day(step) for step in matter.steps if step.done_on}
    for name in ("两委商议", "决议公开", "党组织提议"):
        matter = taken_back(matter, name)
        step = next(each for each in matter.steps if each.name == name)
        assert proposed_day(matter, step, today()) == days[name], name
    matter = begun()
    for past in (3, 2):
        matter = voted(matter, ALL_FOR, past)[1]
    step = next(step for step in matter.steps if step.name == "党组织提议")
    step.done_on, step.entered_at = None, None
    assert proposed_day(matter, step, today()) == ago(2), "today would be refused"


def test_a_notice_that_hangs_is_taken_down_again_and_what_it_said_stays():
    matter = done(done(done(begun(Track.FUNDED))))
    post_notice(matter, next_step(matter.steps), text="拟修文化楼", place="公开栏", on=today(), edit=edit(matter))
    matter = taken_back(read_whole(matter))
    notice = next_step(matter.steps)
    assert (notice.name, notice.since, notice.until, notice.text) == ("公示", None, None, "")
    (wrong,) = [step for step in matter.steps if step.name == "公示（已撤回）"]
    assert wrong.sentence.startswith(f"公开栏；{day(today())}至")
    wrong.remark = "太贵\n2026年6月1日提前结束：急"
    assert [defaults(matter)[name] for name in ("text", "remark")] == ["拟修文化楼", "太贵"]


def test_the_office_and_colleagues_take_back_too_and_others_do_not():
    matter = accepted(reported(), to=unit("东一"))
    due = matter.due_on
    add_note(done(matter, by="feng"), "打过电话。", edit(matter))
    assert [offered(matter, login) for login in ("feng", "lin", "wen", "jie")] == [["答复"], ["答复"], [], []]
    assert "只能撤回自己刚办的一步" in refusal(take_back, matter, "错了", edit=edit(matter))
    matter = taken_back(matter, by="feng")
    assert (matter.stage, matter.holder, matter.due_on, offered(matter, "feng")) == ("答复", unit("东一"), due, [])
    decision = voted(begun(), Figures(5, 5, in_favour=5))[1]
    assert offered(decision, "liang") == ["党组织提议"]


def test_all_steps_of_a_streetlight_go_back_one_by_one():
    matter = reported()
    promised = matter.due_on
    matter = accepted(matter, to=unit("东一"))
    matter = taken_back(matter)
    assert (matter.stage, matter.holder.short_name) == ("答复", "樵东村")
    matter = taken_back(matter)
    assert (matter.stage, matter.holder.short_name, offered(matter)) == ("受理", "樵东村", [])
    assert matter.due_on == promised
    assert accepted(matter).stage == "答复"


@pytest.mark.parametrize("said", [Satisfaction.SATISFIED, Satisfaction.DISSATISFIED])
def test_an_opinion_goes_back_to_whoever_wrote_it_down_and_what_followed_with_it(said):
    matter = rated(answered(), said)
    assert offered(matter, "lin") == []
    matter = taken_back(matter)
    assert matter.stage == "回访"
    assert not defaults(matter)["text"], "the words of the reporter"
    assert rated(matter).state is MatterState.DONE
    assert [step.name for step in matter.steps if 0 < step.position < 7] == [
        "受理",
        "交办",
        "办理",
        "答复",
        "回访",
        "办结",
    ]


def test_what_a_villager_said_on_the_receipt_is_nobodys_to_take_back():
    matter, other = answered(), reported()
    join(other, matter, edit(other))
    rate(matter, Satisfaction.SATISFIED, "", own_matter=other, edit=edit(matter, None))
    assert offered(matter) == [], "nor the answer that it is about"
    assert offered(rated(matter, Satisfaction.DISSATISFIED, None)) == offered(matter, "lin") == []


@pytest.mark.parametrize("over", [lambda: finished()[0], lambda: rated(answered())], ids=["decision", "streetlight"])
def test_what_was_taken_up_again_by_mistake_is_over_as_it_was(over):
    matter = over()
    ended_on, there = matter.ended_on, {step.id for step in matter.steps}
    reopen(matter, "点错了", edit(matter))
    matter = taken_back(read_whole(matter), "重新办理")
    assert (matter.state, matter.ended_on, matter.stage) == (MatterState.DONE, ended_on, "")
    assert [step.name for step in matter.steps if step.id not in there] == ["重新办理（已撤回）", "撤回"]
    reopen(matter, "再办", edit(matter))
    assert len(offered(done(matter))) == 1, "nothing of the former round"


def test_a_step_that_was_left_out_by_mistake_is_done_after_all():
    matter = voted(begun(), Figures(5, 5, in_favour=5), 9)[1]
    skip_step(matter, "一肩挑", edit(matter))
    matter = taken_back(read_whole(matter), "两委商议")
    assert defaults(matter)["text"] == "同意。", "not the reason for skipping"
    assert voted(matter, ALL_FOR, 8)[0]


def test_a_name_that_slipped_into_a_note_is_written_over_and_kept_nowhere():
    matter = accepted(reported())
    add_note(matter, "陈大妈有哮喘，先修她家门口", edit(matter))
    assert "只能改自己单位写的话" in refusal(rewrite, matter, matter.steps[-1].id, "先修门口", edit(matter, "jie"))
    rewrite(matter, matter.steps[-1].id, "先修最暗的一段", edit(matter))
    said = "".join(step.text + step.sentence + step.facts for step in load(matter.id).steps)
    assert ("先修最暗的一段（" in said, "哮喘" in said) == (True, False)


def test_what_was_decided_or_answered_is_not_written_over():
    for figures in (ALL_FOR, Figures(5, 5, against=5)):
        assert rewritable_steps(voted(begun(), figures)[1], account("wen")) == []
    assert rewritable_steps(answered(), account("wen")) == []
    proposed = done(begun(Track.COOPERATIVE, at="东一", listed_as="社1"), "五户提出。")
    assert rewritable_steps(proposed, account("wen")) == []


def test_a_namesake_in_another_unit_cannot_take_back_a_step():
    matter = reported()
    finish_step(matter, next_step(matter.steps), edit=Edit(person("wen"), now(), matter.version))
    account("feng").name = account("wen").name
    assert (offered(matter, "wen"), offered(matter, "feng")) == (["受理"], [])


def test_a_vote_that_was_taken_over_goes_back_and_its_record_stays():
    matter, meeting = finished()
    matter = taken_back(matter, "党员大会审议", by="lin")
    (vote,) = recorded_votes(matter, next_step(matter.steps))
    assert (next_step(matter.steps).meeting_id, vote.meeting_id) == (meeting.id, meeting.id)
    take_over_vote(matter, next_step(matter.steps), vote, edit(matter))
    assert read_whole(matter).state is MatterState.DONE
