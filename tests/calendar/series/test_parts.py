"""A series with a change ahead has several parts. Ending it ends them all, and a change keeps to one."""

from datetime import date

import pytest
from sqlalchemy import select

from tests.calendar.helpers import AUGUST, at, run_jobs
from tests.support.cast import account
from tests.support.days import soon
from xiqiao.calendar.bulk.actions import undo_act
from xiqiao.calendar.days.recurrence import Repeat, RepeatRule
from xiqiao.calendar.events.series import parts_of
from xiqiao.calendar.models import OPEN_STATES, Event
from xiqiao.calendar.series.actions import change_following, end_series
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.core.exceptions import RuleBroken

NOVEMBER, FEBRUARY, MAY = date(2026, 11, 1), date(2027, 2, 1), date(2027, 5, 1)
LATE = at(AUGUST, "16:00")


@pytest.fixture
def change(draw_series):
    def make(series, since, on_day=12, until=None):
        drawn = draw_series(since=since, until=until, rhythm=RepeatRule(Repeat.MONTHLY_DAY, day=on_day))
        made = change_following(series, since, drawn, "调整", by=account("zhou"), at=LATE, today=AUGUST)
        db.session.commit()
        return made

    return make


@pytest.fixture
def parts(repeat, change):
    """From September; from February, replaced before it began; from February again; and from May."""
    first = repeat()
    replaced = change(first, FEBRUARY)
    third = change(replaced, FEBRUARY, 15)
    return [first, replaced, third, change(third, MAY, 20)]


def months(series):
    is_held = Event.series_id.in_([part.id for part in parts_of(series)]), Event.state.in_(OPEN_STATES)
    return [
        f"{nominal:%y-%m}" for nominal in db.session.scalars(select(Event.nominal).where(*is_held).order_by("nominal"))
    ]


@pytest.mark.parametrize("index", range(4))
def test_ending_any_part_ends_the_whole_series_and_can_be_undone(parts, index):
    before = months(parts[0]), [(part.until, part.planned_until) for part in parts]
    act = end_series(parts[index], NOVEMBER, "停办", by=account("zhou"), at=LATE, today=AUGUST)
    run_jobs()
    assert months(parts[0]) == ["26-09", "26-10"]
    assert {part.until for part in parts} == {date(2026, 10, 31)}
    undo_act(act, by=account("zhou"), at=LATE)
    run_jobs()
    assert (months(parts[0]), [(part.until, part.planned_until) for part in parts]) == before


def test_change_that_reaches_into_another_part_is_refused_with_the_way_out(parts, change):
    first, _, third, last = parts
    for series, since, advice in (
        (third, NOVEMBER, "2026年9月1日至2027年1月31日是另一段。这一段请从2027年2月1日起调整"),
        (last, NOVEMBER, "这一段请从2027年5月1日起调整"),
        (first, NOVEMBER, "“到哪天为止”请填2027年1月31日或更早"),
    ):
        with pytest.raises(RuleBroken, match=advice):
            change(series, since)
    end_series(first, FEBRUARY, "重排", by=account("zhou"), at=LATE, today=AUGUST)
    run_jobs()
    change(first, NOVEMBER)
    assert len(months(first)) == len(set(months(first))) > 12


def test_end_cannot_be_undone_once_a_later_change_has_taken_its_days(parts, change):
    act = end_series(parts[0], FEBRUARY, "重排", by=account("zhou"), at=LATE, today=AUGUST)
    run_jobs()
    later = change(parts[0], NOVEMBER)
    with pytest.raises(RuleBroken, match="2026年11月1日起已经另有安排"):
        undo_act(act, by=account("zhou"), at=LATE)
    db.session.rollback()
    change(later, date(2026, 12, 1), until=date(2027, 1, 31))
    undo_act(act, by=account("zhou"), at=LATE)
    run_jobs()
    assert len(months(later)) == len(set(months(later))) > 12


def test_change_takes_over_events_that_an_undone_end_brought_back_to_an_earlier_part(repeat, change):
    first = repeat()
    act = end_series(first, FEBRUARY, "停办", by=account("zhou"), at=LATE, today=AUGUST)
    run_jobs()
    later = change(first, NOVEMBER, until=date(2027, 1, 31))
    undo_act(act, by=account("zhou"), at=LATE)
    run_jobs()
    before = months(first)
    later = change(later, date(2026, 12, 1), until=date(2027, 3, 31))
    assert months(first) == before
    change(later, date(2027, 1, 1), 15)
    assert months(first)[: len(before)] == before == sorted(set(before))
    assert len(months(first)) == len(set(months(first)))


def test_pages_tell_the_parts_apart_and_say_what_an_earlier_end_cancels(repeat, change, visitor):
    first = repeat(since=soon(1), on=today())
    later = change(first, soon(200))
    url, spans = f"/calendar/series/{first.id}/change", (first.span_text, later.span_text)
    assert spans == (f"{day(soon(1))}至{day(soon(199))}", f"{day(soon(200))}起")

    lin = visitor("lin")
    assert all(span in lin.open("/calendar/series") for span in spans)
    assert f"{spans[1]}的活动另有安排，不跟着改" in lin.open(url)
    assert "是另一段" in lin.fill_in(url, reason="改", until="", status=422)
    assert "以后不再举行" not in lin.fill_in(url, reason="改", status=200)
    assert f"{day(soon(90))}以后不再举行" in lin.fill_in(url, reason="改", until=str(soon(90)), status=200)
