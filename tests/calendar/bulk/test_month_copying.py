"""沿用上月安排: a month's single events as drafts in another month."""

from datetime import date

import pytest

from tests.calendar.helpers import SEPTEMBER, at, drawn_up, loaded, published
from tests.support.actions import cancel_event, plan_event
from tests.support.cast import unit
from tests.support.log import logged
from xiqiao.calendar.bulk.month_copying import copy_month
from xiqiao.calendar.events.texts import texts_of
from xiqiao.calendar.models import EventState
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import refusal_of

OCTOBER = date(2026, 10, 1)


@pytest.fixture
def copy(person):
    def make(old=SEPTEMBER, new=OCTOBER):
        copied = copy_month(unit("西一"), old, new, by=person("jie"), at=now())
        db.session.commit()
        return [loaded(event.id) for event in copied]

    return make


def test_single_events_are_copied_as_drafts_to_the_same_day_of_the_month(copy):
    old = published(
        "西一",
        date(2026, 9, 15),
        content="学习",
        ends="40:00",
        reply_until=at(SEPTEMBER),
        artworks_until=SEPTEMBER,
        co_holders=[unit("东一")],
    )
    (new,) = copy()
    assert (new.state, new.uid != old.uid) == (EventState.DRAFT, True)
    assert texts_of(new) == texts_of(old) | {
        "time": "2026年10月15日（周四）14:30至10月16日 周五 16:00",
        "reply_until": "",
        "artworks_until": "",
    }
    assert logged(about=old.unit)[-1].endswith("沿用2026年9月的安排到2026年10月，1 次")


def test_copied_event_is_moved_from_a_day_off_to_a_working_day_of_the_same_month(copy):
    for day in (31, 1, 10, 17):
        published("西一", date(2026, 3, day))
    assert [event.day.day for event in copy(date(2026, 3, 1))] == [8, 10, 19, 30], (
        "国庆, a worked Saturday, two free ones"
    )
    assert copy(date(2026, 3, 1), SEPTEMBER)[-1].day == date(2026, 9, 30)


def test_month_copy_skips_recurring_cancelled_undated_and_duplicate_events(copy, repeat):
    repeat("西一")
    published("西一", SEPTEMBER, title="日子待定的").is_provisional = True
    cancel_event(published("西一", SEPTEMBER, title="取消的"), "停办")
    for title, theme in (("草稿", "主题党日"), ("党课", "主题党日"), ("党课", "三会一课")):
        plan_event(drawn_up("西一", SEPTEMBER, title=title, theme=theme))
    published("东二", SEPTEMBER)
    published("西一", OCTOBER, title="党课")
    assert {event.title + event.theme.name for event in copy()} == {"草稿主题党日", "党课三会一课"}
    drawn_up().theme.until_year = 2026
    assert "没有启用" in refusal_of(copy, SEPTEMBER, date(2027, 1, 1))
