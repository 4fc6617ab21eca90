"""A draft that was begun under the wrong unit goes to the one that held the meeting."""

import pytest

from tests.meetings.duties.helpers import unit_id
from tests.meetings.helpers import committed, loaded, started, task_given
from tests.meetings.ready import finalised
from tests.support.actions import give_task, reopen, void
from tests.support.cast import unit
from tests.support.log import logged
from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.attendance.models import Presence
from xiqiao.meetings.attendance.roll_names import member_id_on_roll
from xiqiao.meetings.models import MINUTES, Task
from xiqiao.meetings.queries import sibling_records
from xiqiao.meetings.records.corrections import move_to_unit


def test_moving_a_record_to_another_unit_keeps_its_text_and_replaces_the_roll(visitor, in_db):
    with in_db:
        task_given("东一")
        meeting = started("樵东村", headings=[MINUTES])
        meeting.recorder_name = "冯月好"
        meeting.sitting.items[0].text = "学习公报。"
        for line in meeting.attendance:
            line.presence = Presence.PRESENT
        give_task(meeting, None, Task(text="量路", owner_name="冯月好"))
        key = meeting.id
    wen = visitor("wen")
    assert "可以换单位" in wen.open(f"/meetings/{key}/minutes")
    form = wen.open(f"/meetings/{key}/unit")
    assert form.document.texts["option"] == ["请选择", "东一", "第一小组", "第二小组", "东二"]
    response = wen.submit(form, f"/meetings/{key}/unit", unit_id=unit_id(in_db, "东一"))
    shown = wen.open(response.location)
    assert ("已改为东一的记录。名册去掉" in shown, "可以换单位" in shown) == (True, False)
    with in_db:
        meeting = loaded(key)
        names = {line.name for line in meeting.attendance}
        assert (meeting.unit.short_name, meeting.chair_name) == ("东一", ""), "the chair is asked, not assumed"
        assert ("苏雪梅" in names, "冯月好" in names) == (False, True), "苏雪梅 belongs to 东二"
        assert {line.presence for line in meeting.attendance} == {Presence.PRESENT}
        assert meeting.recorder_id == member_id_on_roll(meeting, "冯月好")
        assert [(item.position, item.text) for item in meeting.sitting.items] == [(1, ""), (2, "学习公报。")]
        assert [task.unit_id for task in meeting.tasks] == [meeting.unit_id]
        assert [task.text for task in meeting.sitting.items[0].followed] == ["把路量好"]
        assert logged("meeting.handed_to_unit") == ["温家兴把会议记录 十一月党员大会 从樵东村换到东一"]


def test_record_cannot_change_unit_if_it_was_ever_final_or_would_be_a_duplicate(context):
    joint, once_final = started("东一", "东二"), finalised("东一", title="定过稿")
    reopen(once_final, "漏记")
    void(loaded(sibling_records(joint)[0].id), "重复")
    for meeting, short_name, why in (
        (once_final, "东二", "定过稿的记录不能换单位"),
        (joint, "东二", "东二已经有这次会议的记录"),
        (joint, "东一", "东一已经有这次会议的记录"),
    ):
        with pytest.raises(RuleBroken, match=why):
            move_to_unit(loaded(meeting.id), unit(short_name), by=None, at=now())


def test_moving_a_record_back_to_its_original_unit_restores_its_attendance(context):
    meeting = started("东一")
    for line in meeting.attendance:
        line.presence, line.note = Presence.ABSENT, f"{line.name}去广州"
    before = {line.name: line.note for line in meeting.attendance}
    move_to_unit(meeting, unit("东二"), by=None, at=now())
    there = committed(meeting)
    assert [line.note for line in there.attendance if line.name not in before] == [""] * len(there.attendance)
    move_to_unit(there, unit("东一"), by=None, at=now())
    back = committed(there)
    assert {line.name: line.note for line in back.attendance} == before
    assert (back.chair_name, back.chair_id) == ("", None), "he was not on the roll of 东二"
