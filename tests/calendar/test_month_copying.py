"""沿用上月安排: a month's single events as drafts in another month."""

from datetime import date

import pytest
from sqlalchemy import select

from tests.actions import cancel_event, plan_event
from tests.calendar.conftest import AUGUST, at, loaded, unit_named
from xiqiao.audit.models import Entry
from xiqiao.calendar.date_format import time_text
from xiqiao.calendar.models import EventState, Part
from xiqiao.calendar.month_copying import copy_month
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken

SEPTEMBER, OCTOBER = date(2026, 9, 1), date(2026, 10, 1)


@pytest.fixture
def copy(person):
    def make(unit="西一", old=SEPTEMBER, new=OCTOBER):
        copied = copy_month(unit_named(unit), old, new, by=person("jie"), at=now())
        db.session.commit()
        return [loaded(event.id) for event in copied]

    return make


def test_single_events_come_as_drafts_on_the_same_day_number_with_all_that_was_said(publish, copy):
    old = publish(
        "西一",
        date(2026, 9, 15),
        content="学习",
        wants_reply=True,
        reply_until=at(SEPTEMBER),
        artworks_until=SEPTEMBER,
        co_holders=[unit_named("东一")],
        audience=["西一", "东一"],
    )
    (new,) = copy()
    assert (new.state, new.day, new.uid != old.uid, new.sequence) == (EventState.DRAFT, date(2026, 10, 15), True, 0)
    assert (new.title, new.content, new.wants_reply, time_text(new)) == (old.title, "学习", True, "14:30–16:00")
    assert (new.reply_until, new.artworks_until) == (None, None)
    assert [{unit.short_name for unit in new.units_as(part)} for part in Part] == [{"西一", "东一"}] * 2
    entry = db.session.scalars(select(Entry).order_by(Entry.seq.desc())).first()
    assert (entry.act, entry.facts) == ("month.copied", {"old": "2026年9月", "new": "2026年10月", "count": 1})


@pytest.mark.parametrize(
    ("old", "into", "new"),
    [
        (date(2026, 9, 2), OCTOBER, date(2026, 10, 8)),  # 国庆
        (date(2026, 9, 17), OCTOBER, date(2026, 10, 19)),  # a Saturday
        (date(2026, 9, 10), OCTOBER, date(2026, 10, 10)),  # a Saturday that is worked
        (date(2026, 7, 31), date(2026, 9, 1), date(2026, 9, 30)),  # no 31st
        (date(2026, 3, 31), date(2026, 10, 1), date(2026, 10, 30)),  # the 31st is a Saturday; stays in the month
    ],
)
def test_a_day_off_is_put_later_but_stays_in_its_month(publish, copy, old, into, new):
    publish("西一", old)
    assert [event.day for event in copy(old=old.replace(day=1), new=into)] == [new]


def test_series_and_what_was_cancelled_or_has_no_day_yet_are_not_copied_drafts_are(publish, copy, repeat, draw_up):
    repeat("西一", on=AUGUST)
    publish("西一", SEPTEMBER, title="日子待定的", ends_at=at(OCTOBER, "0:00")).is_provisional = True
    cancel_event(publish("西一", date(2026, 9, 15), title="取消的"), "停办")
    plan_event(draw_up("西一", date(2026, 9, 16), title="草稿"))
    assert [event.title for event in copy()] == ["草稿"]
    draw_up().theme.until_year = 2026
    with pytest.raises(RuleBroken, match="没有启用"):
        copy(new=date(2027, 1, 1))
