"""How a matter ends, what is said of the answer, and how it goes on again. By the actions, on a database."""

import pytest

from tests.matters.telling import ago, answered, dropped, edit, load, rated, refusal, reported, unit
from tests.matters.test_figures import objected
from xiqiao.core.clock import now, today
from xiqiao.matters.actions import finish_step
from xiqiao.matters.closing import reopen
from xiqiao.matters.models import MatterState, Satisfaction
from xiqiao.matters.nightly import update_open_matters
from xiqiao.matters.queries import read_whole
from xiqiao.matters.steps import steps_now

pytestmark = pytest.mark.usefixtures("context")


def test_what_is_given_up_can_go_on_and_what_is_done_begins_at_handing_over():
    matter = reported()
    assert "还在办" in refusal(reopen, matter, "再办", edit(matter))
    assert (dropped(matter).state, matter.ended_on) == (MatterState.DROPPED, today())
    assert "不再办理" in refusal(finish_step, matter, matter.steps[0], edit=edit(matter))
    reopen(matter, "物业没有了", edit(matter))
    assert matter.stage == "受理"
    assert "已经提过一次" in refusal(objected, dropped(objected(dropped(matter))))
    matter = dropped(answered())
    assert "还没有答复" in refusal(rated, matter)
    assert objected(matter).stage == "答复", "the objection rejects the answer"
    matter = rated(answered())
    reopen(matter, "又松了", edit(matter))
    assert [step.name for step in steps_now(read_whole(matter).steps)] == ["交办", "办理", "答复"]


def test_who_does_not_answer_holds_up_nothing_and_may_still_say_so_later():
    matter, direct = answered(), reported(is_direct=True)
    matter.due_on, direct.holder = today(), unit("樵东村")
    update_open_matters(now())
    assert matter.is_open, "the last day is not over"
    assert (matter.due_on > today(), direct.holder) == (True, unit("西樵镇")), "the night sets both right"
    matter.due_on = ago(1)
    update_open_matters(now())
    matter = load(matter.id)
    assert matter.state is MatterState.DONE
    assert rated(matter, Satisfaction.DISSATISFIED, None).stage == "答复"
