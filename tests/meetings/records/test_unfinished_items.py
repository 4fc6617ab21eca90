"""The title of an unfinished item waits for a meeting at which it gets no new readers."""

from dataclasses import replace

import pytest

from tests.meetings.helpers import committed, kinds_of, started
from tests.support.actions import give_task, void
from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.core.clock import now
from xiqiao.meetings.models import MeetingState, Task
from xiqiao.meetings.policy import has_criticism
from xiqiao.meetings.records.corrections import change_facts, move_to_unit
from xiqiao.meetings.records.creation import stored_outline

TITLE = "家里的债务"
#: Units and kinds of meetings.
BODIES = {
    "committee": (["东一"], ("committee_meeting",)),
    "members": (["东一"], ("members_meeting",)),
    "both": (["东一"], ("committee_meeting", "members_meeting")),
    "neighbour": (["东二"], ("members_meeting",)),
    "joint": (["东一", "东二"], ("members_meeting",)),
    "joint-as-guest": (["东二", "东一"], ("members_meeting",)),
    "other-joint": (["东一", "西一"], ("members_meeting",)),
    "talk": (["东一"], ("talk",)),
    "members-and-talk": (["东一"], ("members_meeting", "talk")),
    "training": (["东一"], ("training",)),
    "residents": (["东一"], ("joint_meeting",)),
}


def begun(body, days_ago=3, **more):
    units, kinds = BODIES[body]
    return started(*units, kinds=kinds, day=ago(days_ago), **more)


def left_unfinished(body):
    meeting = begun(body, 30, headings=[TITLE, "议完的"])
    meeting.sitting.items[0].is_unfinished = True
    return committed(meeting)


def titles(meeting):
    return [item.title for item in meeting.sitting.items]


def with_kinds(meeting, body):
    outline = replace(stored_outline(meeting), kinds=kinds_of(*BODIES[body][1]))
    change_facts(meeting, outline, version=meeting.sitting.version, by=None, at=now())
    return committed(meeting)


@pytest.mark.parametrize(
    ("origin", "later", "heirs"),
    [
        ("talk", "talk members-and-talk", []),
        ("members-and-talk", "talk members", [1]),
        ("committee", "both both committee committee", [2]),
        ("both", "committee committee", [0]),
        ("members", "joint joint-as-guest neighbour members members", [3]),
        ("joint", "other-joint joint-as-guest joint members", [1]),
        ("joint", "members members neighbour joint", [0, 2, 3]),
        ("residents", "residents residents", [0]),
        ("training", "training", []),
    ],
)
def test_title_waits_for_the_next_meeting_of_its_body(context, origin, later, heirs):
    left_unfinished(origin)
    agendas = [titles(begun(body, 20 - number)) for number, body in enumerate(later.split())]
    assert {number: agenda for number, agenda in enumerate(agendas) if agenda} == {number: [TITLE] for number in heirs}


@pytest.mark.parametrize("was_whole_branch", [True, False])
def test_title_of_a_training_passes_only_to_its_final_roll(context, was_whole_branch):
    origin = left_unfinished("training")
    origin.state, origin.finalised_at = MeetingState.FINAL, now()
    if not was_whole_branch:
        origin.attendance.pop()
    assert (TITLE in titles(begun("training"))) is was_whole_branch


@pytest.mark.both_engines
def test_void_record_does_not_use_up_a_title(context):
    left_unfinished("members")
    void(begun("members", 9), "重复")
    assert titles(begun("members")) == [TITLE]


@pytest.mark.parametrize("inherited", ["title", "task"])
@pytest.mark.parametrize(("ticks", "left"), [(0, ["自己的"]), (1, ["批评意见", "自己的"]), (2, ["自己的"])])
def test_record_stays_closed_when_its_inherited_item_goes(context, inherited, ticks, left):
    if inherited == "title":
        left_unfinished("members")
    else:
        give_task(begun("members", 30), None, Task(text="补账", owner_name="何炳坤"))
    meeting = begun("members", headings=["自己的"])
    assert len(meeting.sitting.items) == 2
    for item in meeting.sitting.items[:ticks]:
        item.is_criticism = True
    meeting = with_kinds(meeting, "training")
    assert (titles(meeting), has_criticism(meeting)) == (left, ticks > 0)


def test_empty_inherited_item_follows_a_correction_of_the_kinds(context):
    left_unfinished("committee")
    meeting = with_kinds(begun("committee", headings=["学习"]), "both")
    assert titles(meeting) == ["学习"]
    assert titles(with_kinds(meeting, "committee")) == ["学习", TITLE]


@pytest.mark.parametrize("entered", ["nothing", "text", "task"])
def test_inherited_item_moves_to_another_unit_only_if_it_was_discussed(context, entered):
    left_unfinished("members")
    meeting = begun("members")
    (item,) = meeting.sitting.items
    if entered == "text":
        item.text = "议过了。"
    if entered == "task":
        give_task(meeting, item, Task(text="量路", owner_name="村外的人"))
    move_to_unit(meeting, unit("东二"), by=None, at=now())
    assert titles(committed(meeting)) == ([] if entered == "nothing" else [TITLE])
