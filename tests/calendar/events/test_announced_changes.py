"""Merging of announced changes: outdated ones are left out."""

from datetime import date

from tests.calendar.helpers import at, published
from xiqiao.calendar.events.announced_changes import change_sentence, changes_for, merged_changes
from xiqiao.calendar.events.announcing import tell_change
from xiqiao.calendar.models import Change, Event, EventChange
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.dates import ONE_DAY

DAY = date(2026, 12, 5)


def event(key, starts="14:30", unit_id=1, **more):
    return Event(id=key, unit_id=unit_id, starts_at=at(DAY, starts), ends_at=at(DAY, "16:00"), **more)


def change(what, event, clock="9:00", **more):
    return EventChange(what=Change(what), event=event, at=at(DAY, clock), sentence=f"{what} {event.id}", **more)


def heard(*changes, at=None):
    return [change_sentence(*merged) for merged in merged_changes(changes, at)]


def test_newer_change_hides_the_earlier_announcements_that_it_supersedes():
    for newest, count in (("cancelled", 1), ("restored", 1), ("edited", 2)):
        changes = [change(what, event(1)) for what in (newest, "moved", "published")]
        assert heard(*changes) == [f"{newest} 1", "moved 1"][:count]


def test_simultaneous_changes_are_grouped_under_the_earliest_event():
    events = [
        event(1),
        event(2, "9:00"),
        event(3, unit_id=2),
        event(4, series_id=1),
        event(5, unit_id=2, series_id=1),
        event(6, series_id=2),
    ]
    for what, texts in (
        ("published", "# 2（一起发布的共 2 项，日程里都有）|# 3|# 4（同系列共 2 次）|# 6|# 7"),
        ("edited", "# 2（一起改的共 2 项，日程里都有）|# 3|# 4（同系列共 2 次）|# 6|# 7"),
        ("moved", "# 1|# 2|# 3|# 4（同系列共 2 次）|# 6|# 7"),
    ):
        changes = [change(what, each) for each in events]
        assert "|".join(heard(*changes, change(what, event(7), "8:00"))).replace(what, "#") == texts


def test_move_of_a_finished_event_is_announced_until_the_end_of_the_original_day():
    changes = [
        change("moved", event(key, series_id=1), old_day=day) for key, day in enumerate((None, DAY - ONE_DAY, DAY))
    ]
    for clock, texts in (("15:59", ["moved 0（同系列共 3 次）"]), ("16:00", ["moved 2"]), ("24:00", [])):
        assert heard(*changes, at=at(DAY, clock)) == texts


def test_query_for_event_changes_excludes_its_start_time_and_includes_its_end_time(person):
    event = published()
    for clock in ("8:00", "9:00", "10:00", "10:01"):
        tell_change(event, Change.EDITED, clock, by=None, at=at(date(2020, 1, 1), clock))
    changes = changes_for(viewer_of(person("hebo")), at(date(2020, 1, 1), "8:00"), at(date(2020, 1, 1), "10:00"))
    assert [change.sentence for change in changes] == ["10:00", "9:00"]
