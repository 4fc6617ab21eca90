"""Items of an agenda: who may change them when, and what the log says of it."""

from datetime import date, timedelta

import pytest

from tests.meetings.helpers import loaded, task_given
from tests.meetings.ready import a_vote
from tests.meetings.votes.helpers import field_refusal
from tests.support.days import ago
from tests.support.log import logged_facts
from xiqiao.core.clock import now
from xiqiao.meetings.models import AgendaItem, Task
from xiqiao.meetings.records.items import add_item, criticism_in, only_item, remove_item, write_item


@pytest.mark.parametrize(
    ("values", "is_criticism"),
    [
        ({"text": "互提意见"}, True),
        ({"points": "互评"}, True),
        ({"decision": "接受批评"}, True),
        ({"title": "批评"}, False),
        ({"text": "通报批评，批评教育"}, False),
    ],
)
def test_criticism_is_detected_by_keywords(values, is_criticism):
    empty = dict.fromkeys(("title", "text", "points", "decision"), "")
    assert bool(criticism_in(AgendaItem(**empty | values))) is is_criticism


def test_consecutive_saves_by_one_person_are_logged_once(start, person):
    meeting, feng, wen, begun = start("东一", headings=["学习"]), person("feng"), person("wen"), now()
    item = add_item(meeting, "修路", by=feng, at=begun)
    for by, minutes, text in ((feng, 1, "甲"), (feng, 31, "乙"), (feng, 62, "丙"), (wen, 63, "丁"), (feng, 64, "丁")):
        write_item(meeting, item, {"text": text}, version=item.version, by=by, at=begun + timedelta(minutes=minutes))
    assert logged_facts("meeting.item_") == [("冯月好", "修路"), ("冯月好", 2), ("冯月好", 2), ("温家兴", 2)]
    assert (item.version, item.changed_by_name, item.changed_at) == (5, "温家兴", begun + timedelta(minutes=63))
    write_item(meeting, item, {"text": "互评"}, version=5, by=None, at=begun)
    assert item.is_criticism


def test_agenda_item_in_use_cannot_be_removed_and_at_most_sixty_can_be_added(context):
    meeting = loaded(task_given("东一", headings=[*map(str, range(60))]).meeting_id)
    with_task, with_vote, written, empty, *_ = meeting.sitting.items
    meeting.votes.append(a_vote(item_id=with_vote.id))
    written.points, meeting.checked_at = "同意", now()
    for item in (with_task, with_vote, written):
        assert "删除" in field_refusal(remove_item, meeting, item, by=None)
    assert field_refusal(add_item, meeting, "其他", by=None, at=now()) == "title: 一次会议最多 60 项议题。"
    remove_item(meeting, empty, by=None)
    assert (logged_facts("meeting.item_removed"), meeting.checked_at) == ([("系统", "3")], None)
    assert add_item(meeting, "其他", by=None, at=now()).position == 61


def test_search_for_the_sole_agenda_item_ignores_the_follow_up_item(start):
    assert only_item(start("东二", headings=["修路", "学习"])) is None
    task_given("东一", day=ago(9))
    meeting = start("东一", headings=["学习"])
    assert (len(meeting.sitting.items), only_item(meeting).title) == (2, "学习")


def test_task_returns_its_owner_as_of_a_given_day():
    task = Task(text="何大量路", owner_name="何三", owners_before=[("2026-06-01", "何大"), ("2026-07-01", "何二")])
    assert task.text_with_owner(task.first_owner) == "何大量路"
    assert [task.owner_on(date(2026, *day)) for day in ((5, 31), (6, 1), (7, 1))] == ["何大", "何二", "何三"]
