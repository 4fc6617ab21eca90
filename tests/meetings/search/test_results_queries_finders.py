"""Each finds exactly what they may read, and learns nothing of the rest."""

from datetime import date

import pytest
from flask import current_app

from tests.meetings.helpers import outlined, started
from tests.meetings.ready import a_vote
from tests.meetings.searching import found, written
from tests.support.actions import give_task, start_record
from tests.support.cast import member
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.demo.township import CAST
from xiqiao.meetings.models import MeetingState, Task
from xiqiao.meetings.policy import visible_meetings
from xiqiao.meetings.queries import without_void
from xiqiao.meetings.search.results import HITS_PER_PAGE, find_records, with_words
from xiqiao.meetings.tasks.actions import note_progress

#: The office, and those who read or keep the drafts of 东一.
OFFICE = {"lin", "zhou"}
READERS = {*OFFICE, "chen", "wu", "ji", "liang", "wen", "feng"}


def settled(meeting):
    meeting.state, meeting.finalised_at = MeetingState.FINAL, now()
    db.session.commit()


def finders(words: str, person) -> set[str]:
    """Return the people who find the words. Search and filter of the list must agree."""
    people = {character.login: person(character.login) for character in CAST}
    everywhere = {login for login, who in people.items() if found(who, words).rows}
    listed = {
        login
        for login, who in people.items()
        if db.session.scalars(with_words(without_void(visible_meetings(who)), who, words)).first()
    }
    assert listed == everywhere, words
    return everywhere


def test_task_note_is_found_only_by_users_who_may_open_the_task(start, person):
    meeting = start("东一")
    task = give_task(meeting, None, Task(text="把路量好", owner_name="何炳坤"))
    note_progress(task, "余下二百米", by=person("feng"), at=now())
    settled(meeting)
    assert finders("余下二百米", person) == READERS | {"hebo"}
    assert finders("把路量好", person) == READERS | {"hebo", "mai"}, "mai stands on the roll and reads the record"


def test_search_visibility_depends_on_whether_a_record_is_draft_final_or_void(start, person):
    meeting = start("东一", kinds=("life_meeting",))
    (item,) = written(meeting, "青石板")
    for item_id in (None, item.id):
        db.session.add(a_vote(meeting_id=meeting.id, item_id=item_id, dissent="太贵"))
        give_task(meeting, item_id and item, Task(text="太贵", owner_name="某人"))
    assert [len(found(person(login), "太贵").rows) for login in ("feng", "liang")] == [4, 2], (
        "without an item: criticism"
    )
    assert finders("青石板", person) == READERS
    settled(meeting)
    assert finders("青石板", person) == READERS | {"hebo", "mai"}
    meeting.state, meeting.voided_at, meeting.void_reason = MeetingState.VOID, now(), "记重了"
    assert finders("青石板", person) == set()


@pytest.mark.parametrize(
    ("unit", "is_final", "of_the_branch"),
    [("第一小组", False, {"feng", "mai"}), ("东一", True, {"feng", "mai", "wen", "hebo"}), ("东二", False, {"mai"})],
)
def test_search_finds_criticism_only_for_the_office_the_chair_and_the_branch(
    start, person, unit, is_final, of_the_branch
):
    meeting = start(unit)
    meeting.chair_id = member("麦小苗").id
    (item,) = written(meeting, "青石板", is_criticism=True)
    task = give_task(meeting, item, Task(text="青石板整改", owner_name="冯月好"))
    note_progress(task, "青石板铺好了", by=person("feng"), at=now())
    db.session.add(a_vote(meeting_id=meeting.id, item_id=item.id, dissent="青石板太贵"))
    db.session.commit()
    if is_final:
        settled(meeting)
    assert finders("青石板", person) == OFFICE | of_the_branch


@pytest.mark.both_engines
def test_passages_hidden_from_the_user_do_not_affect_search_pagination(context, person):
    here = started("东一")
    written(here, *["修路"] * HITS_PER_PAGE)
    written(started("西一"), "修路")
    written(here, "修路", is_criticism=True)
    for login, has_more in (("liang", False), ("feng", True)):
        page = found(person(login), "修路")
        assert ([hit.meeting for hit in page.rows], page.has_more) == ([here] * HITS_PER_PAGE, has_more)


@pytest.mark.both_engines
def test_search_gives_only_one_hit_for_the_shared_text_of_a_joint_sitting(context, person):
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


@pytest.mark.both_engines
def test_search_for_a_date_finds_meetings_held_on_it_or_naming_it_in_the_title(start, person):
    days = {
        "甲会": date(2025, 3, 5),
        "乙会": date(2024, 3, 5),
        "补3月5日的会": date(2024, 4, 1),
        "丙会": date(2025, 3, 15),
    }
    for unit, (title, day) in zip(("东一", "东二", "西一", "第一小组"), days.items(), strict=True):
        meeting = start(unit)
        meeting.sitting.title, meeting.sitting.day, meeting.day = title, day, day
    db.session.commit()
    cases = {
        "3月5日": "甲会 补3月5日的会 乙会",
        "2025年3月": "丙会 甲会",
        "东二 3月": "乙会",
        "丙": "丙会",
        "3月6日": "",
    }
    with current_app.test_request_context():
        for words, titles in cases.items():
            assert [hit.title for hit in find_records(person("lin"), words.split())] == titles.split(), words
