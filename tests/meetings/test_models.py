"""Small rules of sittings, items, tasks and permissions to upload."""

from datetime import date, timedelta

from tests.meetings.conftest import kinds_of
from xiqiao.core.clock import now
from xiqiao.meetings.models import AgendaItem, PhoneUpload, Sitting, Task


def test_a_sitting_is_a_talk_among_a_few_only_if_it_is_nothing_else(context):
    sittings = [Sitting(kinds=kinds_of("talk", other)) for other in ("talk", "members_meeting")]
    assert [(sitting.is_talk, sitting.is_for_some) for sitting in sittings] == [(True, True), (False, False)]


def test_an_item_is_written_with_any_of_its_texts():
    for name in ("title", "text", "points", "decision"):
        assert AgendaItem(**{name: "同意"}).is_written is (name != "title")


def test_a_task_knows_who_had_it_when_and_names_nobody_twice():
    task = Task(text="何大量路", owner_name="何三", owners_before=[("2026-06-01", "何大"), ("2026-07-01", "何二")])
    assert task.text_with_owner(task.first_owner) == "何大量路"
    assert [task.owner_on(date(2026, *day)) for day in ((5, 31), (6, 1), (7, 1))] == ["何大", "何二", "何三"]


def test_a_code_is_not_valid_when_it_has_expired_or_the_clock_was_set_back():
    issued_at, day = now(), timedelta(days=1)
    upload = PhoneUpload(issued_at=issued_at, expires_at=issued_at + day)
    assert [upload.is_valid(issued_at + days * day) for days in (-1, 0, 1)] == [False, True, False]
