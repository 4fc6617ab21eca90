"""Each finds exactly what they may read, and learns nothing of the rest."""

import pytest

from tests.actions import give_task, start_record
from tests.cast import member
from tests.meetings.conftest import loaded, outlined, started
from tests.meetings.ready import a_vote
from tests.meetings.searching import everybody, finders, found, settled, written
from tests.meetings.test_policy import whole_task
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.models import MeetingState, Task
from xiqiao.meetings.search import HITS_PER_PAGE
from xiqiao.meetings.tasks import note_progress


def test_a_note_is_found_by_those_alone_who_may_open_its_task(start, person):
    meeting = start("东一")
    task = give_task(meeting, None, Task(text="把路量好", owner_name="何炳坤"))
    note_progress(task, "余下二百米", by=person("feng"), at=now())
    settled(meeting)
    task, record = whole_task(task.id), loaded(meeting.id)
    read = {
        login
        for login, who in everybody(person).items()
        if verdict("read_task", who, task) and verdict("read_meeting", who, record)
    }
    assert finders("余下二百米", person) == read
    assert {"hebo", "feng"} <= read
    assert "mai" not in read, "she stands on the roll and reads the record"
    assert {"mai", "ji"} <= finders("把路量好", person), "where the task stands, without how far it has come"


def test_a_draft_is_found_by_its_keepers_a_final_record_by_its_roll_too_and_a_void_one_by_nobody(start, person):
    meeting = start("东一", kinds=("life_meeting",))
    (item,) = written(meeting, "青石板")
    for item_id in (None, item.id):
        db.session.add(a_vote(meeting_id=meeting.id, item_id=item_id, dissent="太贵"))
        give_task(meeting, item_id and item, Task(text="太贵", owner_name="某人"))
    assert [len(found(person(login), "太贵").rows) for login in ("feng", "liang")] == [4, 2], (
        "without an item: criticism"
    )
    everywhere = finders("青石板", person)
    assert {"feng", "wen", "liang", "lin", "zhou", "ji"} <= everywhere
    assert not {"hebo", "mai", "jie", "gu", "axi", "aan", "ashen"} & everywhere
    settled(meeting)
    assert finders("青石板", person) - everywhere == {"hebo", "mai"}
    meeting.state, meeting.voided_at, meeting.void_reason = MeetingState.VOID, now(), "记重了"
    assert finders("青石板", person) == set()


@pytest.mark.parametrize(("unit", "is_final"), [("第一小组", False), ("东一", True), ("东二", False)])
def test_criticism_and_its_tasks_are_found_by_nobody_who_may_not_read_them(start, person, unit, is_final):
    meeting = start(unit)
    meeting.chair_id = member("麦小苗").id
    (item,) = written(meeting, "青石板", is_criticism=True)
    task = give_task(meeting, item, Task(text="青石板整改", owner_name="冯月好"))
    note_progress(task, "青石板铺好了", by=person("feng"), at=now())
    db.session.add(a_vote(meeting_id=meeting.id, item_id=item.id, dissent="青石板太贵"))
    db.session.commit()
    if is_final:
        settled(meeting)
    record = loaded(meeting.id)
    may_read = {
        login
        for login, who in everybody(person).items()
        if verdict("read_meeting", who, record) and verdict("read_criticism", who, record)
    }
    everywhere = finders("青石板", person)
    assert everywhere == may_read
    assert "ji" not in everywhere, "who looks over all the town reads no criticism"
    assert ("hebo" in everywhere) is is_final


@pytest.mark.both_engines
def test_what_one_may_not_read_changes_neither_count_nor_pages_of_the_others(context, person):
    here = started("东一")
    written(here, *["修路"] * HITS_PER_PAGE)
    written(started("西一"), "修路")
    written(here, "修路", is_criticism=True)
    for login, has_more in (("liang", False), ("feng", True)):
        page = found(person(login), "修路")
        assert ([hit.meeting for hit in page.rows], page.has_more) == ([here] * HITS_PER_PAGE, has_more)


@pytest.mark.both_engines
def test_a_sitting_of_two_branches_is_one_hit_and_each_reads_it_in_their_own_record(context, person):
    first, second = start_record(outlined("东一", "东二"))
    db.session.commit()
    written(first, "青石板")
    db.session.add(Task(unit_id=second.unit_id, meeting_id=second.id, text="量路", owner_name="某人", created_at=now()))
    db.session.add(a_vote(subject="量路", meeting_id=second.id))
    db.session.commit()
    for login, words, unit, records in (
        ("lin", "青石板", "", [first]),
        ("lin", "青石板", "东二", [second]),
        ("feng", "量路", "", []),  # tasks and votes are of one record
        ("wen", "量路", "", [second] * 2),
    ):
        assert [hit.meeting for hit in found(person(login), words, unit=unit).rows] == records, (login, words)
