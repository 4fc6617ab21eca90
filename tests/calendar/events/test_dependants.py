"""An event on which other rows depend is neither withdrawn nor deleted."""

import pytest

from tests.calendar.helpers import loaded, published
from tests.meetings.helpers import committed
from tests.support.actions import start_record, usual, void
from tests.support.days import ago
from xiqiao.calendar.events.actions import drop_events
from xiqiao.calendar.events.dependants import PLAN_TABLES, PLANNER_TABLES
from xiqiao.calendar.models import Event, EventState
from xiqiao.calendar.planning.buttons import deletion_fingerprint
from xiqiao.core.db import db
from xiqiao.core.storage.foreign_keys import keys_to
from xiqiao.meetings.records.creation import outline_of


def add_record(event):
    return committed(start_record(outline_of(event, [event.unit]), event=event)[0])


def add_void_record(event):
    void(add_record(event), "记错了")


def make_draft(event):
    """Withdraw the publication unchecked, as stored data may have it."""
    event.state = EventState.DRAFT
    event.published_at = None


@pytest.mark.parametrize("add", [add_record, add_void_record])
def test_an_event_with_a_record_is_not_offered_for_deletion(visitor, in_db, add):
    with in_db:
        key, unused_key = published(day=ago(1)).id, published(day=ago(2)).id
        add(loaded(key))
    feng, path, unused_path = visitor("feng"), f"/calendar/events/{key}", f"/calendar/events/{unused_key}"
    assert ["撤回发布" in feng.open(page) for page in (path, unused_path)] == [False, True]
    assert "取消活动" in feng.post(f"{path}/taking-back", status=409)
    feng.fill_in(unused_path, f"{unused_path}/taking-back")
    with in_db:
        make_draft(loaded(key))
    assert ["删除草稿" in feng.open(page) for page in (path, unused_path)] == [False, True]
    seen = in_db(lambda: deletion_fingerprint(loaded(key)))
    assert "已经有会议记录" in feng.post(f"{path}/removal", status=409, seen=seen)


def test_drop_events_does_not_delete_events_that_have_a_record(context):
    keys = [published(day=ago(days)).id for days in (1, 2, 3)]
    for key in keys[1:]:
        add_record(loaded(key))
    events = [loaded(key) for key in keys]
    make_draft(events[2])
    usual(drop_events)(events, "排错了")
    db.session.commit()
    states = [event and event.state for event in (db.session.get(Event, key) for key in keys)]
    assert states == [None, EventState.CANCELLED, EventState.DRAFT]


def test_deleting_an_event_cascades_to_its_planning_tables(app):
    cascading = {key.parent.table.name for key in keys_to(Event.__table__) if key.ondelete == "CASCADE"}
    assert {*PLAN_TABLES, *PLANNER_TABLES} <= cascading
