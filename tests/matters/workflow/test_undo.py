"""撤回: what can be undone by whom, how the matter waits then, and that nothing of what was written is lost."""

import pytest
from flask import current_app
from flask_login import login_user

from tests.matters.deciding import ALL_FOR, finished, taken_over, voted
from tests.matters.telling import (
    accepted,
    answered,
    begun,
    done,
    dropped,
    edit,
    funded,
    joined,
    load,
    plan,
    planned,
    posted,
    rated,
    refusal,
    rejected,
    reported,
    taken_up_again,
    undone,
)
from tests.support.cast import account, person, unit
from tests.support.days import ago
from xiqiao.core.clock import today
from xiqiao.core.display.formatting import brief_day, day
from xiqiao.matters.handling.defaults import fresh_step_form
from xiqiao.matters.handling.operation_forms import RewritingForm
from xiqiao.matters.models import MatterState, Satisfaction, Track
from xiqiao.matters.queries import read_whole
from xiqiao.matters.reports.joining import separate
from xiqiao.matters.steps import next_step
from xiqiao.matters.workflow.accepting import send_back
from xiqiao.matters.workflow.closing import rate
from xiqiao.matters.workflow.days import proposed_day
from xiqiao.matters.workflow.rewriting import rewritable_steps, rewrite
from xiqiao.matters.workflow.side_actions import add_note, extend, skip_step
from xiqiao.matters.workflow.undo import steps_to_undo
from xiqiao.matters.workflow.votes import recorded_votes
from xiqiao.meetings.votes.voting import Figures

pytestmark = pytest.mark.usefixtures("context")


def offered(matter, by="wen"):
    return [step.name for step in steps_to_undo(matter, person(by))]


def defaults(matter):
    with current_app.test_request_context():
        return fresh_step_form(matter, next_step(matter.steps)).data


def test_vote_reentered_after_an_undo_must_be_dated_between_the_adjacent_steps():
    matter = finished()
    assert offered(matter)[-2:] == ["两委商议", "党组织提议"]
    matter = undone(matter, "两委商议")
    assert (matter.state, matter.stage, matter.ended_on) == (MatterState.OPEN, "两委商议", None)
    proposed = [defaults(matter)[name] for name in ("on", "text", "entitled", "present", "in_favour")]
    assert proposed == [ago(2), "同意。", 9, 8, None], "votes are counted anew"
    assert "早于上一步“党组织提议”" in refusal(voted, matter, days_ago=4)
    assert "晚于下一步“党员大会审议”" in refusal(voted, matter)
    matter = voted(matter, days_ago=1)
    assert (matter.state, matter.ended_on) == (MatterState.DONE, today())
    assert [step.text for step in matter.steps if "撤回" in step.name] == ["同意。", "日期写错了"]


def test_proposed_step_date_is_never_later_than_the_following_step():
    matter = voted(voted(begun(), days_ago=3), days_ago=2)
    first = matter.steps[0]
    first.done_on = first.entered_at = None
    assert proposed_day(matter, first, today()) == ago(2)


def test_voter_count_defaults_to_the_units_last_vote_of_the_same_kind():
    for at, entitled in (("樵东村", 5), ("樵东村", 7), ("樵西村", 9)):
        voted(voted(begun(at=at), Figures(entitled, entitled, in_favour=entitled)))
    assert defaults(begun())["entitled"] == 7
    skipping = voted(begun())
    skip_step(skipping, "一肩挑", edit(skipping))
    assert defaults(voted(begun()))["entitled"] == 40, "a skipped vote does not count"


def test_undoing_a_posted_notice_clears_it_and_keeps_its_text_as_a_default():
    matter = undone(posted(funded(days_ago=1), days_ago=1))
    notice = next_step(matter.steps)
    assert (notice.name, notice.since, notice.until, notice.text) == ("公示", None, None, "")
    (wrong,) = [step for step in matter.steps if step.name == "公示（已撤回）"]
    assert wrong.sentence.startswith(f"公开栏；{day(ago(1))}至")
    wrong.remark = "太贵\n2026年6月1日提前结束：急"
    assert [defaults(matter)[name] for name in ("on", "text", "remark")] == [ago(1), "拟修文化楼", "太贵"]


def test_step_can_be_undone_only_by_its_unit_or_the_office():
    matter = accepted(reported(), to=unit("东一"))
    due = matter.due_on
    add_note(done(matter, by="feng"), "打过电话。", edit(matter))
    assert [offered(matter, login) for login in ("feng", "lin", "wen", "jie")] == [["答复"], ["答复"], [], []]
    assert "只能撤回自己刚办的一步" in refusal(undone, matter)
    matter = undone(matter, by="feng")
    assert (matter.stage, matter.holder, matter.due_on, offered(matter, "feng")) == ("答复", unit("东一"), due, [])
    assert offered(voted(begun()), "liang") == ["党组织提议"]


def test_steps_of_a_report_can_be_undone_one_by_one():
    matter = reported()
    promised = matter.due_on
    matter = undone(accepted(matter, to=unit("东一")))
    assert (matter.stage, matter.holder.short_name) == ("答复", "樵东村")
    matter = undone(matter)
    assert (matter.stage, matter.holder.short_name, offered(matter)) == ("受理", "樵东村", [])
    assert matter.due_on == promised
    assert accepted(matter).stage == "答复"


@pytest.mark.parametrize("said", [Satisfaction.SATISFIED, Satisfaction.DISSATISFIED])
def test_undoing_a_rating_returns_the_matter_to_the_rating_step(said):
    matter = rated(answered(), said)
    assert offered(matter, "lin") == []
    matter = undone(matter)
    assert matter.stage == "回访"
    assert not defaults(matter)["text"], "the words of the reporter"
    assert rated(matter).state is MatterState.DONE
    assert [step.position for step in matter.steps if step.position] == [1, 2, 3, 4, 5, 6]


def test_rating_given_on_the_receipt_cannot_be_undone():
    other = joined(reported(), answered())
    matter = load(other.joined_to_id)
    rate(matter, Satisfaction.SATISFIED, "", own_matter=other, edit=edit(matter, None))
    assert offered(matter) == [], "nor the answer that it is about"
    assert offered(rejected(matter)) == offered(matter, "lin") == []


@pytest.mark.parametrize("over", [finished, lambda: rated(answered())], ids=["decision", "streetlight"])
def test_undoing_a_reopening_restores_the_finished_state(over):
    matter = over()
    matter.ended_on = matter.steps_ended_on = ago(3)
    ended_on, there = matter.ended_on, {step.id for step in matter.steps}
    matter = undone(taken_up_again(matter))
    assert (matter.state, matter.ended_on, matter.stage) == (MatterState.DONE, ended_on, "")
    assert [step.name for step in matter.steps if step.id not in there] == ["重新办理（已撤回）", "撤回"]
    assert len(offered(done(taken_up_again(matter)))) == 1, "nothing of the former round"


def test_skipped_step_can_be_undone_and_then_completed():
    matter = voted(begun(), days_ago=9)
    skip_step(matter, "一肩挑", edit(matter))
    matter = undone(read_whole(matter), "两委商议")
    assert not defaults(matter)["text"], "not the reason for skipping"
    assert voted(matter, days_ago=8).stage == "党员大会审议"


def test_rewritten_note_leaves_no_trace_of_the_old_text():
    matter = accepted(reported())
    add_note(matter, "陈大妈有哮喘，先修她家门口", edit(matter))
    assert "只能改自己单位写的话" in refusal(rewrite, matter, matter.steps[-1].id, "先修门口", edit(matter, "jie"))
    rewrite(matter, matter.steps[-1].id, "先修最暗的一段", edit(matter))
    said = "".join(step.text + step.sentence + step.facts for step in load(matter.id).steps)
    assert ("先修最暗的一段（" in said, "哮喘" in said) == (True, False)


def test_text_of_a_vote_answer_or_proposal_step_cannot_be_rewritten():
    for figures in (ALL_FOR, Figures(5, 5, against=5)):
        assert rewritable_steps(voted(begun(), figures), account("wen")) == []
    assert rewritable_steps(answered(), account("wen")) == []
    proposed = done(begun(Track.COOPERATIVE, at="东一", listed_as="社1"), "五户提出。")
    assert rewritable_steps(proposed, account("wen")) == []


def test_namesake_in_another_unit_cannot_undo_a_step():
    matter = accepted(reported())
    account("feng").name = account("wen").name
    assert (offered(matter, "wen"), offered(matter, "feng")) == (["受理"], [])


def test_namesake_of_the_reporter_cannot_undo_the_rating():
    matter = rated(answered(account=account("hebo")), by="hebo")
    account("wen").name = account("hebo").name
    assert (offered(matter, "hebo"), offered(matter, "wen")) == (["回访"], [])


def test_undoing_a_vote_from_a_record_leaves_the_record_usable():
    matter = undone(finished(), "党员大会审议", by="lin")
    assert "党建办" in [step.by_unit for step in matter.steps]
    (vote,) = recorded_votes(matter, next_step(matter.steps))
    assert taken_over(matter, vote).state is MatterState.DONE


def test_undo_is_not_offered_after_a_matter_is_returned_separated_replanned_or_dropped():
    returned, parted, project = accepted(reported(), unit("东一")), joined(answered(), reported()), planned()
    send_back(returned, "归村里管", edit(returned))
    separate(parted, edit(parted))
    plan(project, [])
    for matter in (returned, parted, project, dropped(answered()), taken_up_again(dropped(answered()))):
        assert not offered(matter, "lin"), matter


def test_undone_step_keeps_its_extended_deadline():
    matter = done(begun(Track.FUNDED))
    extend(matter, 2, "等材料", edit(matter))
    due = matter.due_on
    assert undone(done(matter)).due_on == due
    assert [step.name for step in rewritable_steps(matter, person("wen"))] == ["撤回", "初审（已撤回）", "延期", "征集"]


def test_rewriting_form_masks_phone_numbers_in_notes(app):
    matter = reported()
    add_note(matter, "打13800009999", edit(matter))
    with app.test_request_context():
        login_user(person("wen"))
        assert f"进展（{brief_day(today())}）：打138****9999" in RewritingForm.for_matter(load(1)).step()
