"""What stands in a record when it begins: the roll of its day, and what people themselves said."""

from dataclasses import replace
from datetime import date, timedelta
from operator import attrgetter

import pytest

from tests.actions import cancel_event, give_task, start_record, void
from tests.calendar.answers import excuse, member
from tests.calendar.conftest import published
from tests.meetings.conftest import ago, committed, kinds_of, loaded, outlined, started, task_given, unit_named
from tests.members.people import enrol
from xiqiao.calendar.arrivals import arrive
from xiqiao.calendar.guides import publish_guide, save_guide, take_guide
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.agenda import guide_lines
from xiqiao.meetings.attendance import AbsenceReason, Presence
from xiqiao.meetings.attendance_actions import mark_of
from xiqiao.meetings.corrections import change_facts, move_to_unit
from xiqiao.meetings.creation import outline_of, refuse_outline
from xiqiao.meetings.event_records import link_event
from xiqiao.meetings.fact_proposals import stored_outline
from xiqiao.meetings.models import FOLLOW_UP, MINUTES, MeetingState, Task
from xiqiao.meetings.queries import sibling_records
from xiqiao.meetings.roll_names import member_id_on_roll
from xiqiao.organisation.models import Ending


def correct(meeting, outline):
    change_facts(meeting, outline, drawn_from=meeting.sitting.version, by=None, at=now())


def test_two_of_one_name_are_told_apart_by_their_birth_and_one_stays_the_chair_when_the_place_is_entered(context):
    chair, other = (enrol("陈伟强", short="东一", birth=born) for born in ("1950-02", "1990-07-01"))
    meeting = started("东一")
    twins = [(line.name, member_id_on_roll(meeting, line.name)) for line in meeting.attendance if "生）" in line.name]
    assert twins == [("陈伟强（1950-02生）", chair.id), ("陈伟强（1990-07生）", other.id)]
    assert meeting.attendance == sorted(meeting.attendance, key=attrgetter("position"))
    meeting.chair_id, meeting.chair_name = chair.id, chair.name
    correct(meeting, replace(stored_outline(meeting), place="祠堂"))
    assert meeting.chair_id == chair.id


def test_once_another_unit_has_finalised_only_chair_and_recorder_are_corrected(context):
    meeting = started("东一", "东二")
    (sibling,) = sibling_records(meeting)
    sibling.state, sibling.finalised_at = MeetingState.FINAL, now()
    stored = stored_outline(meeting)
    changes = dict.fromkeys(("title", "place", "online", "observers"), "别的") | {"starts_at": now(), "ends_at": now()}
    for name, value in (*changes.items(), ("kinds", kinds_of("talk"))):
        with pytest.raises(RuleBroken, match="定稿"):
            correct(meeting, replace(stored, **{name: value}))
    correct(meeting, replace(stored, chair_name="何炳坤"))
    void(meeting, "重复")
    assert sibling_records(sibling) == []
    with pytest.raises(RuleBroken, match="已作废"):
        correct(meeting, stored)


def test_who_was_ticked_at_the_door_is_present_and_nothing_is_said_of_the_others(context, person):
    """Also somebody who had asked for leave and came all the same."""
    event = published("东一", today(), starts="23:58", ends="23:59", wants_reply=True)
    for name in ("李丽华", "黄国权"):
        excuse(event, name, "外出务工", at=event.published_at)
    for name in ("罗耀祥", "李丽华"):
        arrive(event, member(name), by=person("feng"), at=now())
    outline = replace(outline_of(event, [unit_named("东一")]), starts_at=now(), ends_at=None)
    (meeting,) = start_record(outline, event=event, by=person("feng"))
    said = {line.name: (line.presence, line.note) for line in meeting.attendance if line.presence or line.note}
    assert said == {
        "罗耀祥": (Presence.PRESENT, ""),
        "李丽华": (Presence.PRESENT, ""),
        "黄国权": (Presence.ABSENT, "外出务工"),
    }


def test_open_tasks_and_unfinished_items_come_first_on_the_next_agenda(start, context):
    start("东一", day=ago(45))
    before = start("东一", day=ago(40), headings=["修路", "办完的", "买灯"])
    for item in before.sitting.items[::2]:
        item.is_unfinished = True
    give_task(before, None, Task(text="量路", owner_name="冯月好"))
    db.session.commit()
    void(loaded(task_given("东一", day=ago(20)).meeting_id), "重复")
    task_given("东二", day=ago(10))
    start("东一", day=ago(9), kinds=("talk",))
    start("东一", day=ago(1))
    meeting = start("东一", headings=["学习"])
    assert [item.title for item in meeting.sitting.items] == [FOLLOW_UP, "修路", "买灯", "学习"]
    assert [task.text for task in meeting.sitting.items[0].followed] == ["量路"]
    for kinds in (("party_day",), ("members_meeting", "committee_election"), ("committee_meeting", "life_meeting")):
        others = start("东一", kinds=kinds, headings=["学习"]).sitting.items
        assert FOLLOW_UP not in [item.title for item in others], kinds
    earlier = outlined("东一", day=ago(50))
    correct(meeting, earlier)
    assert [item.title for item in meeting.sitting.items] == ["修路", "买灯", "学习"], "no task was open on that day"
    turned_to(meeting, "members_meeting")
    assert meeting.sitting.items[0].title == FOLLOW_UP
    assert len(start("东一", "东二").sitting.items[0].followed) == 2, "those of both"


def test_what_the_guide_wants_stands_beside_the_record_and_not_in_it(context, person):
    """A party day without an event has the guide of its month."""
    texts = {
        "topic": "学党史",
        "acts": "重温入党誓词\n\n 交纳党费",
        "readings": "材料",
        "headings": "议事",
        "source": "党建办",
    }
    event, zhou = published("东一", ago(1)), person("zhou")
    guide = save_guide(2025, 5, texts, drawn_from=None, by=zhou)
    publish_guide(guide, by=zhou, at=now())
    take_guide(event, guide, by=zhou, at=now())
    (begun,) = start_record(outline_of(event, [event.unit]), event=event)
    sitting = committed(begun).sitting
    assert [(item.title, item.text) for item in sitting.items] == [(MINUTES, "")]
    assert (sitting.starts_at, sitting.ends_at) == (event.starts_at, event.ends_at)
    lines = [("规定动作", "重温入党誓词"), ("规定动作", "交纳党费"), ("学习内容", "材料"), ("讨论", "议事")]
    others = (started(day=date(2025, 5, 9), kinds=("talk", kind)).sitting for kind in ("party_day", "party_lecture"))
    assert [guide_lines(sitting), *map(guide_lines, others)] == [lines, lines, []]


def test_a_branch_meets_up_to_the_day_on_which_it_ends(context):
    """That it ends may have been decided there."""
    branch = unit_named("东一")
    branch.ended_on, branch.ending = ago(2), Ending.DISSOLVED
    assert start_record(outlined("东一", day=ago(2)))
    with pytest.raises(RuleBroken, match="后已经不在"):
        start_record(outlined("东一", day=ago(1)))
    with pytest.raises(RuleBroken, match="后已经不在"):
        move_to_unit(started("东二", day=ago(1)), branch, by=None, at=now())


def turned_to(meeting, kind):
    """The same sitting as one of another kind; how each on its roll is marked then."""
    known = outlined(kinds=(kind,), ends_at=meeting.sitting.ends_at, chair_name="温家兴", recorder_name="冯月好")
    correct(meeting, known)
    return {line.name: mark_of(line) for line in committed(meeting).attendance}


def test_marks_survive_a_mistaken_kind_also_of_those_who_were_off_the_roll_meanwhile(context):
    meeting, marks = started("东一"), {}
    for place, line in enumerate(meeting.attendance):
        line.presence, line.arrived_minute = Presence.ONLINE, 0
        if place % 2:
            line.presence, line.arrived_minute = Presence.ABSENT, None
            line.absence, line.note, line.made_up_on = AbsenceReason.ILLNESS, "住院", today()
        marks[line.name] = mark_of(line)
    committee = turned_to(meeting, "committee_meeting")
    assert committee == {name: marks[name] for name in committee}
    assert len(committee) < len(marks)
    assert turned_to(meeting, "members_meeting") == marks


def test_another_year_takes_along_the_records_of_all_units_and_frees_their_numbers(context):
    meeting = started("东一", "东二")
    (sibling,) = sibling_records(meeting)
    sibling.number, earlier = 3, ago(400)
    correct(meeting, outlined(day=earlier))
    assert (sibling.day, sibling.number) == (earlier, None)


def test_a_written_follow_up_stays_one_item_when_the_kind_is_changed_and_changed_back(context):
    task_given("东一", day=ago(9))
    meeting = started("东一")
    meeting.sitting.items[0].text = "路已量好。"
    for kind in ("party_day", "members_meeting"):
        turned_to(meeting, kind)
    assert [(item.text, len(item.followed)) for item in meeting.sitting.items] == [("路已量好。", 1)]
    meeting.sitting.items[0].is_unfinished = True
    assert len(started("东一", day=ago(1)).sitting.items) == 1


def test_a_unit_has_one_record_of_an_event_and_none_of_a_cancelled_one(context, person):
    event, feng = published("东一"), person("feng")
    (own,), (other,) = start_record(outlined(), event=event, by=feng), start_record(outlined("东二"), event=event)
    assert (own.recorder_id, own.created_by_name) == (feng.member_id, "冯月好")
    joint, cancelled = started("西一", "东二"), published("东一")
    cancel_event(cancelled, "台风")
    for action, words in (
        (lambda: start_record(outlined(), event=event), "东一已经有这次活动"),
        (lambda: move_to_unit(loaded(other.id), unit_named("东一"), by=None, at=now()), "东一已经有这次活动"),
        (lambda: link_event(loaded(joint.id), event, by=feng, at=now()), "东二已经有这次活动"),
        (lambda: start_record(outlined(), event=cancelled), "不能开始记录"),
        (lambda: start_record(outlined(), event=Event(state=EventState.DRAFT)), "不能开始记录"),
        (lambda: start_record(outlined(starts_at=now() + timedelta(minutes=62))), "还没有开"),
        (lambda: start_record(outlined(starts_at=own.created_at, ends_at=own.created_at)), "结束时间"),
    ):
        with pytest.raises(RuleBroken, match=words):
            action()
    for distance in (timedelta(hours=1), timedelta(days=-3660)):
        refuse_outline(outlined(starts_at=own.created_at + distance), own.created_at)
