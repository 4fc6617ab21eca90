"""The other branches that the papers of a joint party day name, whoever records it with whom."""

import pytest

from tests.calendar.helpers import published
from tests.meetings.duties.helpers import bare
from tests.meetings.helpers import committed, loaded
from tests.support.actions import start_record, void
from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.meetings.records.creation import outline_of
from xiqiao.meetings.workflow.content import printed_content

BRANCHES = ["东一", "东二", "西一"]


@pytest.fixture(autouse=True)
def empty_calendar(context):
    bare()


def joint_day():
    return published(BRANCHES[0], ago(1), audience=BRANCHES, co_holders=[*map(unit, BRANCHES[1:])])


def records(event, *names):
    return start_record(outline_of(event, [*map(unit, names)]), event=event)


def partners(meeting):
    names = printed_content(loaded(committed(meeting).id)).get("joint_units", [])
    return [branch for branch in BRANCHES for name in names if name == unit(branch).name]


@pytest.mark.parametrize(
    ("recording", "expected"),
    [
        (["东一"], ["东二", "西一"]),
        (["东二"], ["东一", "西一"]),
        (["东二", "西一"], ["东一", "西一"]),
        (BRANCHES, ["东二", "西一"]),
    ],
)
def test_record_names_each_other_branch_once(recording, expected):
    assert partners(records(joint_day(), *recording)[0]) == expected


def test_guest_that_held_its_own_day_is_not_named():
    published("西一", ago(1))
    assert partners(records(joint_day(), "东一")[0]) == ["东二"]


def test_branch_whose_shared_record_is_void_is_not_named():
    own, other = records(joint_day(), "东一", "东二")
    void(loaded(committed(other).id), "多勾了")
    assert partners(own) == ["西一"]
