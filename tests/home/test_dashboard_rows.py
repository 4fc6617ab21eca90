"""Rows of the lists on the dashboard."""

from datetime import date, timedelta

import pytest

from tests.calendar.helpers import published
from xiqiao.calendar.agenda.lines import AgendaLine, Circle
from xiqiao.calendar.days.texts import short_day, time_text
from xiqiao.calendar.models import EventState, NoticeKind
from xiqiao.calendar.reminders.queries import Notice
from xiqiao.core.clock import now
from xiqiao.core.dashboard import meeting_todo
from xiqiao.core.display.formatting import moment
from xiqiao.home.dashboard_rows import change_row, event_row, next_change_text, next_event_text, split_todos

ITEMS = {"d": {"due": date(2027, 1, 5)}, "f": {"is_first": True}, "-": {}}


@pytest.fixture
def event(app):
    with app.test_request_context():
        yield published()


def line_of(event, /, **values):
    facts = {"day": event.day, "starts_at": event.starts_at, "title": "党日", "theme": event.theme, "event": event}
    return AgendaLine(event_id=event.id, **facts | values)


@pytest.mark.parametrize(
    ("items", "in_view", "folded"),
    [
        ("", "", ""),
        ("ddddd--", "ddddd", "--"),
        ("fdddd--", "fdddd", "--"),
        ("dddd--", "dddd--", ""),
        ("ddddd-", "ddddd-", ""),
    ],
)
def test_items_without_a_deadline_are_folded_only_in_a_long_list(items, in_view, folded):
    parts = split_todos([meeting_todo(kind, "", "", "", **ITEMS[kind]) for kind in items])
    assert ["".join(item.title for item in part) for part in parts] == [in_view, folded]


def test_event_row_leads_to_the_event_its_group_or_the_outreach_page(event):
    cases = {
        f"/calendar/events/{event.id}": {},
        f"/outreach?theme={event.id}": {"circle": Circle.OUTREACH},
        "circle=all": {"count": 3, "event": None},
        "circle=outreach": {"count": 3, "event": None, "circle": Circle.OUTREACH, "own_event": event},
    }
    for ending, values in cases.items():
        assert event_row(line_of(event, **values), ()).url.endswith(ending)


def test_event_row_has_the_badge_of_its_most_important_change(event):
    cases = [
        (EventState.PUBLISHED, 0, (), None),
        (EventState.PUBLISHED, 0, [event.id], ("地点已改", "warn")),
        (EventState.MOVED, 0, [event.id], ("已改期", "warn")),
        (EventState.CANCELLED, 1, [event.id], ("已取消", "neutral")),
    ]
    for event.state, cancelled_count, relocated_ids, badge in cases:
        assert event_row(line_of(event, cancelled_count=cancelled_count), relocated_ids).badge == badge


def test_change_row_gives_the_reason_the_detail_or_the_new_time(event):
    event.reason = "台风"
    cases = [
        (NoticeKind.CANCELLED, {}, "台风", "neutral"),
        (NoticeKind.CANCELLED, {"is_withdrawal": True}, "详情", "neutral"),
        (NoticeKind.CHANGED, {"has_new_place": True}, "详情", "warn"),
        (NoticeKind.CHANGED, {"is_restored": True}, "详情", "warn"),
        (NoticeKind.CHANGED, {}, f"改到{short_day(event.day)} {time_text(event)}", "warn"),
    ]
    for kind, flags, *expected in cases:
        assert list(change_row(Notice(kind, "", event, "详情", now(), **flags))[1:]) == expected


def test_next_event_is_named_with_its_day_unless_that_is_open(event):
    line = line_of(event)
    assert next_event_text([]) == ""
    assert next_event_text([line]) == f"下一次活动：{short_day(event.day)} {line.start_text()}，党日"
    assert next_event_text([line_of(event, has_open_day=True)]) == f"下一次活动：{line.start_text()}，党日"


def test_next_event_calls_its_old_time_the_planned_one(event):
    notice = Notice(NoticeKind.CHANGED, "已改期", event, "地点改了", now())
    assert next_change_text(notice) == "地点改了"
    event.state, event.told_starts_at, event.reason = EventState.MOVED, event.starts_at - timedelta(days=2), "下雨"
    event.told_ends_at = event.ends_at - timedelta(days=2)
    assert next_change_text(notice) == f"原定{moment(event.told_starts_at)}，下雨"
